#!/usr/bin/env node
// Cost of routine operations in a small and in a large archive, on SQLite and on MongoDB.
//
//   tests/bench/run growth [--small 100000] [--large 1000000] [--stores sqlite,mongodb] [--rounds 15]
//                          [--only PATTERN] [--data FOLDER] [--program DLL] [--no-build]
//
// Two all-in-one sites have 1,000 short articles a day, so the large archive is the older one. Each operation runs on
// both in turn. Its cost is the median CPU time of the site, its MongoDB and the command, if there is one. Exits with 1
// if an operation costs more than twice as much in the large archive.
//
// --data keeps the archives, about 10 GB, for the next run. --only is a regular expression for names of operations.
// --program is another build of Broadsheet.AllInOne.dll.
import { join, resolve } from 'node:path';
import { folder, median, options, pause, root, table, until, uptime } from '../edge/servers.mjs';
import { rest } from '../edge/platform.mjs';
import { api, articlesPerDay, patienceSeconds, seed, shutDown, startSite } from './archive.mjs';
import { changeLists, reads } from './lists.mjs';
import { jobs } from './jobs.mjs';
import { measure } from './measure.mjs';
import { enforcesGoals, shortenInSmokeRun } from '../smoke/mode.mjs';

const settings = options(import.meta.url, {
  small: 100_000,
  large: 1_000_000,
  stores: 'sqlite,mongodb',
  rounds: 15,
  only: '',
  data: '',
  program: join(root, 'deploy/AllInOne/bin/Release/net11.0/Broadsheet.AllInOne.dll'),
});
const goal = 2;
const spareRounds = 5;
const [counts, stores] = [[settings.small, settings.large], settings.stores.split(',')];
if (
  counts.some(count => !(count >= 100_000 && count < 10_000_000) || count % articlesPerDay) ||
  stores.some(store => !['sqlite', 'mongodb'].includes(store)) ||
  !(settings.rounds >= 1)
) {
  console.error('Give whole thousands from 100000 to 9999000, the stores sqlite or mongodb, and at least one round.');
  process.exit(2);
}
const data = resolve(settings.data || folder('growth'));
const isChosen = operation => new RegExp(settings.only).test(operation.name);

// The first rounds are not counted: the processes compile code, and Rendering counts each list once.
async function compare(sites, operations, { rounds, warmUp, before }) {
  const results = operations.map(() => [[], []]);
  // On a busy machine a change can reach the cache after its round, which then gives no result.
  const lacksResult = round => round < rounds + spareRounds && results.flat().some(all => all.length === 0);
  for (let round = -warmUp; (round < rounds || lacksResult(round)) && operations.length > 0; round++) {
    await before?.();
    for (const [index, operation] of operations.entries())
      for (const which of round % 2 ? [0, 1] : [1, 0]) {
        const result = await measure(sites[which], operation);
        if (round >= 0 && !result.isCached) results[index][which].push(result);
      }
  }
  return operations.map(({ name }, index) => {
    if (results[index].some(all => all.length === 0)) throw new Error(`${name} always came from the gateway's cache`);
    const [cpu, wall] = ['cpu', 'wall'].map(kind => results[index].map(all => median(all.map(one => one[kind]))));
    const ratio = cpu[1] / cpu[0];
    if (enforcesGoals && ratio > goal) process.exitCode = 1;
    return [name, ...cpu, ratio.toFixed(2) + (ratio > goal ? ' missed' : ''), ...wall];
  });
}

async function open(store, count) {
  const own = join(data, `${store}-${count}`);
  const site = await startSite(own, await seed(own, store, count, settings.program), settings.program);
  // Storage indexes the seeded articles in the background. Until then it examines them all for a filter.
  const isIndexed = async () => !JSON.parse(await api(site, '/api/articles?author=none')).next;
  await until('the index of filters', isIndexed, patienceSeconds, 20_000);
  await rest(site, patienceSeconds);
  console.log(`${store}: ${count} articles are ready`);
  return { ...site, count, program: settings.program };
}

const heading = store => [store, ...counts.map(count => `CPU ms, ${count}`), 'ratio', ...counts.map(() => 'wall ms')];
for (const store of stores) {
  const sites = [await open(store, counts[0]), await open(store, counts[1])];
  const before = async () => {
    await Promise.all(sites.map(changeLists));
    await pause(1_000);
  };
  const warmUp = shortenInSmokeRun(5);
  const rows = await compare(sites, reads.filter(isChosen), { rounds: settings.rounds, warmUp, before });
  if (rows.length > 0) table([heading(store), ...rows]);
  for (const job of jobs.filter(isChosen)) {
    const rounds = Math.min(settings.rounds, job.rounds ?? Infinity);
    table([heading(store), ...(await compare(sites, [job], { rounds, warmUp: job.warmUp ?? 1 }))]);
  }
  for (const site of sites) for (const process_ of Object.values(site.processes)) await shutDown(process_);
  console.log(`Load average: ${uptime()}\n`);
}
process.exit();
