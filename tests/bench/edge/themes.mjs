#!/usr/bin/env node
// CPU time of uncached and cached pages in each shipped theme, beside release 0.4, all-in-one.
//
//   tests/bench/run themes --release FOLDER --programs FOLDER [--articles 400] [--rounds 5] [--no-build]
//
//   --release    the programs that tests/release/setup FOLDER 8410a463 has built
//   --programs   this build, published likewise; tests/run --all leaves it in tests/out/programs
//
// Both sites have the samples with their pictures, and the generated articles. They take turns in each round. An event
// on the broker drops the pages before they are read, and its cost is subtracted. Needs a broker: see
// tests/backing/setup --help.
import { join, resolve } from 'node:path';
import { cpu, install, load, median, options, table, until, uptime } from './servers.mjs';
import { announcer, article, ask, backing, KEY, launch, pathOf, publish, ready, rest } from './platform.mjs';
import { shortenInSmokeRun } from '../smoke/mode.mjs';

const { release, programs, articles, rounds } = options(import.meta.url, {
  release: '',
  programs: 'tests/out/programs',
  articles: 400,
  rounds: 5,
});
if (!release) throw new Error('Give --release; see --help.');
install('wrk');
const PAGES = 200;
const WARM_UP_ROUNDS = shortenInSmokeRun(4);

async function open(folder) {
  const { rabbitmq } = await backing('rabbitmq');
  const command = [join(resolve(folder), 'Broadsheet.AllInOne')];
  const server = await launch('deploy/AllInOne', { 'ConnectionStrings:RabbitMQ': rabbitmq.address }, { command });
  await ready(server);
  const site = { ...server, processes: { site: server.process }, drop: await announcer(rabbitmq), paths: [] };
  const texts = Array.from({ length: articles }, (_, at) => article(at));
  for (const id of (await publish(site, texts)).slice(-PAGES)) site.paths.push(await pathOf(site, id));
  // The samples' pictures are scaled in the background.
  await rest(site, 300);
  return site;
}

async function isMiss(site, path) {
  const response = await ask(site, path, { headers: { 'Accept-Encoding': 'gzip' } });
  if (response.status !== 200) throw new Error(`${path} responds with ${response.status}`);
  return response.headers['x-cache'] === 'miss';
}

async function measure(site, read) {
  const before = cpu(site.process);
  for (const path of site.paths) await read(path);
  return ((cpu(site.process) - before) * 1000) / site.paths.length;
}

async function runRound({ site, theme }) {
  const headers = { Authorization: 'Bearer ' + KEY };
  if (theme) await ask(site, `/api/site/themes/${theme}/activate`, { method: 'POST', headers });
  const render = path => until('an uncached page', () => isMiss(site, path), 60, 1);
  site.drop(['mirrors']);
  const text = await measure(site, render);
  const home = await measure(site, () => {
    site.drop(['home']);
    return render('/');
  });
  const event = await measure(site, () => {
    site.drop(['nothing']);
    return isMiss(site, '/');
  });
  const before = cpu(site.process);
  const { rate } = await load(site, '/', { seconds: 1 });
  return [text, home - event, ((cpu(site.process) - before) * 1e6) / rate];
}

const [earlier, current] = await Promise.all([open(release), open(programs)]);
const cases = [{ site: earlier }, ...['broadsheet', 'channel', 'journal'].map(theme => ({ site: current, theme }))];
const results = cases.map(() => []);
for (let round = -WARM_UP_ROUNDS; round < rounds; round++) {
  console.error(`Round ${round + WARM_UP_ROUNDS + 1} of ${rounds + WARM_UP_ROUNDS}`);
  // The current build serves three cases in each round, so the release gets as much time to warm up.
  if (round < 0) for (let extra = 0; extra < 2; extra++) await runRound(cases[0]);
  for (const [at, one] of cases.entries()) {
    const costs = await runRound(one);
    if (round >= 0) results[at].push(costs);
  }
}
const medians = results.map(all => all[0].map((_, kind) => median(all.map(costs => costs[kind]))));
console.log(`${articles} articles, median of ${rounds} rounds; load ${uptime()}`);
table([
  ['', 'article ms', 'ratio', 'home ms', 'ratio', 'cached µs', 'ratio'],
  ...medians.map((costs, at) => [
    cases[at].theme ?? 'release',
    ...costs.flatMap((cost, kind) => [cost, cost / medians[0][kind]]),
  ]),
]);
process.exit(0);
