#!/usr/bin/env node
// Time from the start of the all-in-one process to its first page, and its memory ten seconds later.
//
//   tests/bench/run start [--articles 10000] [--rounds 5] [--data FOLDER] [--programs FOLDER] [--release FOLDER]
//                         [--no-build]
//
//   --programs   this build; by default it is published as docs/deployment/install.md says
//   --release    the programs that tests/release/setup has built, which then take turns with this build
//
// The articles are sent once into a data folder, which --data keeps for the next run. Then the process is started on it
// and killed, --rounds times. A start reads the articles of the last two minutes again, so the benchmark waits until
// none are that new.
import { existsSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { cpu, folder, median, options, pause, resident, stop, table, until, uptime } from './servers.mjs';
import { article, launch, publish, published, ready } from './platform.mjs';
import { shortenInSmokeRun } from '../smoke/mode.mjs';

const defaults = { articles: 10_000, rounds: 5, data: '', programs: '', release: '' };
const { articles, rounds, data, programs, release } = options(import.meta.url, defaults);
const sitesFolder = data || folder('start');
const findProgram = place => join(resolve(place), 'Broadsheet.AllInOne');

function describeSite(name, program) {
  const own = join(sitesFolder, name);
  const start = () => launch('deploy/AllInOne', {}, { own, command: [program], args: ['--no-samples'] });
  return { name, own, start, marker: join(own, `articles-${articles}`), rows: [] };
}

async function fill(site) {
  mkdirSync(site.own, { recursive: true });
  const server = await site.start();
  await ready(server);
  await publish(
    server,
    Array.from({ length: articles }, (_, at) => article(at)),
  );
  await pause(3_000);
  stop(server.process);
}

// A start reads the articles of the last minutes again. After this one, no article is that new.
async function settle(site) {
  const server = await site.start();
  await ready(server);
  stop(server.process);
  await pause(1_000);
  mkdirSync(site.marker);
}

async function measure(site) {
  const server = await site.start();
  const began = performance.now();
  const hasPage = async () => (await fetch(server.site + '/').catch(() => null))?.status === 200;
  await until('the first page', hasPage, 60, 5);
  const tookMs = performance.now() - began;
  const usedMs = cpu(server.process) * 1_000;
  await pause(10_000);
  site.rows.push([tookMs, usedMs, resident(server.process)]);
  stop(server.process);
  await pause(500);
}

const build = programs ? findProgram(programs) : published('deploy/AllInOne', join(folder('start-program'), 'program'));
const sites = [describeSite('build', build)];
if (release) sites.push(describeSite('release', findProgram(release)));

const emptySites = sites.filter(site => !existsSync(site.marker));
for (const site of emptySites) await fill(site);
if (emptySites.length > 0) {
  console.log(`${articles} articles are stored; waiting for two minutes, so that they are not news any more`);
  await pause(shortenInSmokeRun(130) * 1_000);
}
for (const site of emptySites) await settle(site);
for (let round = 0; round < rounds; round++) for (const site of sites) await measure(site);

console.log(`${articles} articles stored, ${rounds} rounds; load ${uptime()}`);
const figures = ['ms to the first page', 'CPU ms until then', 'resident MB after 10 s'];
table([
  ['', 'median', 'least', 'most'],
  ...figures.flatMap((figure, at) =>
    sites.map(site => {
      const values = site.rows.map(row => row[at]);
      return [`${figure}: ${site.name}`, median(values), Math.min(...values), Math.max(...values)];
    }),
  ),
]);
process.exit(0);
