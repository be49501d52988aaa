#!/usr/bin/env node
// Runs each benchmark at a tiny size, to check that it still reaches its end. The figures mean nothing.
//
//   tests/bench/run smoke [NAME…] [--no-build] [-h|--help]
//   tests/bench/run smoke --list|--check
//
//   NAME      run only these benchmarks
//   --list    print the names and commands, which are in tests/bench/smoke/benchmarks.mjs
//   --check   only check that this table has every benchmark
//
// The benchmarks run one after another, each with a time limit, and write to tests/out/bench/NAME.log. They get
// BENCH_SMOKE=1, which shortens warm-ups and turns off goals for time and memory. Exits with 1 if one has failed.
//
// A benchmark that lacks something is reported as not run. With CI=true that is a failure, unless it lacks corpora.
//
//   BROADSHEET_TEST_BACKING   a folder that tests/backing/setup has filled
//   BROADSHEET_TEST_RELEASE   a folder that tests/release/setup has filled
//   BROADSHEET_TEST_CHROMIUM  the browser's path, unless it is Debian's
//   BROADSHEET_CORPORA        the folder with the public corpora
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { benchmarks } from './benchmarks.mjs';
import { listTableErrors } from './coverage.mjs';
import { needs, places } from './needs.mjs';

const defaultMinutes = 15;
const buildMinutes = 30;
const cleanUpSeconds = 10;
const logLinesShown = 20;
const logFolder = 'tests/out/bench';
const root = join(import.meta.dirname, '../../..');
const build = join(root, 'deploy/AllInOne/bin/Release/net11.0');
const interruption = new AbortController();

function exitWithErrors(code, messages) {
  for (const message of messages) console.error(`smoke: ${message}`);
  process.exit(code);
}

function printHelp() {
  const header = readFileSync(import.meta.filename, 'utf8').split('\nimport ')[0];
  console.log(header.replace(/^#!.*\n/, '').replace(/^\/\/ ?/gm, ''));
}

function printTable(names) {
  for (const name of names) console.log([name, ...benchmarks[name].commands].join('\n  '));
}

// Returns whether the process group still exists.
function signalGroup(leader, signal) {
  try {
    return process.kill(-leader.pid, signal);
  } catch {
    return false;
  }
}

// SIGTERM comes first, so that a benchmark can stop those of its servers that have left the group.
async function stopGroup(leader) {
  const deadline = Date.now() + cleanUpSeconds * 1_000;
  signalGroup(leader, 'SIGTERM');
  while (signalGroup(leader, 0) && Date.now() < deadline) await pause(100);
  signalGroup(leader, 'SIGKILL');
}

// Returns the reason for a failure, or null.
async function runCommands({ commands, minutes = defaultMinutes }, logPath) {
  const work = mkdtempSync(join(tmpdir(), 'smoke-'));
  const log = openSync(logPath, 'w');
  const variables = { BENCH_SMOKE: '1', WORK: work, BUILD: build, SITE: join(build, 'Broadsheet.AllInOne.dll') };
  const child = spawn('bash', ['-euxc', commands.join('\n')], {
    detached: true,
    stdio: ['ignore', log, log],
    env: { ...process.env, ...places, ...variables, TMPDIR: work },
  });
  const timeLimit = AbortSignal.timeout(minutes * 60_000);
  try {
    const [code, signal] = await once(child, 'exit', { signal: AbortSignal.any([timeLimit, interruption.signal]) });
    return code === 0 ? null : `ended with ${code ?? signal}`;
  } catch (error) {
    if (timeLimit.aborted) return `did not end within ${minutes} minutes`;
    return interruption.signal.aborted ? 'was interrupted' : error.message;
  } finally {
    await stopGroup(child);
    closeSync(log);
    rmSync(work, { recursive: true, force: true, maxRetries: 5 });
  }
}

async function runBenchmark(name) {
  const benchmark = benchmarks[name];
  const unmet = (benchmark.needs ?? []).map(need => needs[need]).filter(need => !need.isMet());
  if (unmet.length > 0) {
    const isFailure = process.env.CI === 'true' && !unmet.some(need => need.isAbsentInCi);
    return { name, outcome: isFailure ? 'failed' : 'not run', detail: unmet.map(need => need.advice).join('; ') };
  }
  const logPath = join(logFolder, `${name.replace('/', '-')}.log`);
  const began = Date.now();
  const failure = await runCommands(benchmark, logPath);
  const duration = `${Math.round((Date.now() - began) / 1_000)} s`;
  if (!failure) return { name, outcome: 'passed', detail: duration };
  const lines = readFileSync(logPath, 'utf8').trimEnd().split('\n');
  for (const line of lines.slice(-logLinesShown)) console.log(`    ${line}`);
  return { name, outcome: 'failed', detail: `${failure} (${duration}); see ${logPath}` };
}

function buildSolution() {
  console.log('Building Broadsheet.slnx');
  const args = ['build', 'Broadsheet.slnx', '-c', 'Release', '-v', 'quiet'];
  const { status } = spawnSync('dotnet', args, { stdio: 'inherit', timeout: buildMinutes * 60_000 });
  if (status !== 0) exitWithErrors(1, ['The build has failed, so no benchmark has run.']);
}

function printSummary(results) {
  const select = outcome => results.filter(result => result.outcome === outcome);
  console.log();
  for (const { name, outcome, detail } of [...select('not run'), ...select('failed')])
    console.log(`${outcome}: ${name} ${detail}`);
  console.log(['passed', 'failed', 'not run'].map(outcome => `${select(outcome).length} ${outcome}`).join(', '));
}

async function runAll(names) {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => interruption.abort());
  mkdirSync(logFolder, { recursive: true });
  const results = [];
  for (const [index, name] of names.entries()) {
    if (interruption.signal.aborted) {
      results.push({ name, outcome: 'not run', detail: 'came after the interruption' });
      continue;
    }
    console.log(`[${index + 1}/${names.length}] ${name}`);
    const result = await runBenchmark(name);
    console.log(`  ${result.outcome}: ${result.detail}`);
    results.push(result);
  }
  printSummary(results);
  if (interruption.signal.aborted || results.some(result => result.outcome === 'failed')) process.exitCode = 1;
}

process.chdir(root);
const args = process.argv.slice(2);
if (args.includes('-h') || args.includes('--help')) {
  printHelp();
  process.exit(0);
}
const chosen = args.filter(arg => !['--no-build', '--list', '--check'].includes(arg));
const unknown = chosen.find(name => !Object.hasOwn(benchmarks, name));
if (unknown !== undefined) exitWithErrors(2, [`${unknown} is no benchmark or option; see --list and --help.`]);
const tableErrors = listTableErrors(benchmarks);
if (tableErrors.length > 0) exitWithErrors(1, tableErrors);

const names = chosen.length > 0 ? chosen : Object.keys(benchmarks);
if (args.includes('--list')) {
  printTable(names);
} else if (!args.includes('--check')) {
  if (!args.includes('--no-build')) buildSolution();
  await runAll(names);
}
