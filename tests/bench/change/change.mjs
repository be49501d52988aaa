#!/usr/bin/env node
// A contributor's waits, beside those of another commit: from the README's first command in a fresh clone to the first
// page, and from an edit in Storage and in Newsroom to the result of one class of its unit tests.
//
//   tests/bench/run change [--baseline 8891951c] [--rounds 3] [--only start|edit]
//
// Both commits are cloned, so uncommitted changes are not measured. A commit without tests/run --module is tested with
// --only unit. NuGet's cache stays filled. Each first start has a new compiler server; the edits have a warm one.
// A round takes some minutes on two cores, and so do the builds before the first edit.
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { folder, freePort, median, options, pause, root, start, stop, table, uptime } from '../edge/servers.mjs';

const { baseline, rounds, only } = options(import.meta.url, { baseline: '8891951c', rounds: 3, only: '' });
if (!['', 'start', 'edit'].includes(only)) {
  console.error('--only takes start or edit; see --help');
  process.exit(2);
}
const testClasses = { Storage: 'ArticleDecisionTests', Newsroom: 'DraftMergeTests' };
const git = (cwd, ...args) => execFileSync('git', args, { cwd, encoding: 'utf8' }).trim();

function clone(revision) {
  const commit = git(root, 'rev-parse', '--short=8', `${revision}^{commit}`);
  const path = folder('change');
  git(root, 'clone', '--quiet', '--no-checkout', root, path);
  git(path, 'checkout', '--quiet', '--detach', commit);
  // A compiler server of its own, so that neither clone profits from the other, and nobody else's is stopped. Its
  // socket gets this name in the temporary folder, so the name must differ from the clone's.
  const env = { SharedCompilationId: `${basename(path)}-compiler`, MSBUILDDISABLENODEREUSE: '1', CI: '' };
  const hasModules = readFileSync(join(path, 'tests/run'), 'utf8').includes('--module');
  return { commit, path, env, hasModules, seconds: {} };
}

function stopCompiler(checkout) {
  for (const pid of readdirSync('/proc').filter(name => /^\d+$/.test(name)))
    try {
      const commandLine = readFileSync(`/proc/${pid}/cmdline`, 'utf8');
      if (commandLine.includes(`-pipename:${checkout.env.SharedCompilationId}`)) process.kill(Number(pid));
    } catch {
      // The process has ended since it was listed.
    }
  rmSync(`${checkout.path}-compiler`, { force: true });
}

async function record(checkout, name, action) {
  const began = performance.now();
  await action();
  const seconds = (performance.now() - began) / 1_000;
  (checkout.seconds[name] ??= []).push(seconds);
  console.error(`${checkout.commit} ${name}: ${seconds.toFixed(1)} s`);
}

async function measureFirstStart(checkout) {
  git(checkout.path, 'clean', '--quiet', '-xfd');
  const url = `http://127.0.0.1:${await freePort()}`;
  const args = ['run', '--project', 'deploy/AllInOne', '--', '--urls', url];
  const site = start('dotnet', args, { cwd: checkout.path, env: checkout.env });
  await record(checkout, 'first start', async () => {
    while ((await fetch(url).catch(() => null))?.status !== 200) {
      if (site.exitCode !== null) throw new Error(`dotnet run failed in ${checkout.commit}`);
      await pause(200);
    }
  });
  stop(site);
  stopCompiler(checkout);
  await pause(1_000);
}

function runTests(checkout, module) {
  const choice = checkout.hasModules ? ['--module', module] : ['--only', 'unit'];
  const args = [...choice, '--filter', `.${module}.${testClasses[module]}.`];
  const run = spawnSync('tests/run', args, { cwd: checkout.path, env: { ...process.env, ...checkout.env } });
  if (run.status !== 0) throw new Error(`tests/run failed in ${checkout.commit}:\n${run.stdout}${run.stderr}`);
}

// A changed body compiles only its module again. A changed declaration also compiles whatever references the module.
function edit(checkout, module, { name, value }) {
  const type = `internal static class BenchmarkEdit { public static int ${name}() => ${value}; }\n`;
  writeFileSync(
    join(checkout.path, 'services', module, 'BenchmarkEdit.cs'),
    `namespace Broadsheet.${module};\n${type}`,
  );
}

async function measureEdits(checkout, module, round) {
  edit(checkout, module, { name: `Get${round}`, value: 0 });
  await record(checkout, `${module}: a declaration`, () => runTests(checkout, module));
  edit(checkout, module, { name: `Get${round}`, value: 1 });
  await record(checkout, `${module}: a method's body`, () => runTests(checkout, module));
}

const checkouts = [clone('HEAD'), clone(baseline)];
process.on('exit', () => checkouts.forEach(stopCompiler));
const inTurn = round => (round % 2 === 0 ? checkouts : checkouts.toReversed());

if (only !== 'edit')
  for (let round = 0; round < rounds; round++) for (const checkout of inTurn(round)) await measureFirstStart(checkout);
if (only !== 'start')
  for (const module of Object.keys(testClasses)) {
    for (const checkout of checkouts) runTests(checkout, module);
    for (let round = 0; round < rounds; round++)
      for (const checkout of inTurn(round)) await measureEdits(checkout, module, round);
  }

const [build, base] = checkouts;
console.log(`seconds, median of ${rounds} rounds; load ${uptime()}`);
table([
  ['', build.commit, base.commit, 'ratio'],
  ...Object.keys(build.seconds).map(name => {
    const [own, other] = checkouts.map(checkout => median(checkout.seconds[name]));
    return [name, own, other, own / other];
  }),
]);
process.exit(0);
