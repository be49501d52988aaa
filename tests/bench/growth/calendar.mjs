#!/usr/bin/env node
// Cost of the calendar's month with 500 stories in a small and in a large archive, on SQLite and on MongoDB.
//
//   tests/bench/run calendar [--small 10000] [--large 100000] [--stories 500] [--stores sqlite,mongodb] [--rounds 15]
//                            [--no-build]
//
// Half of the stories are planned, and half published. Every second of those has a scheduled change. The month lies
// before the archive, which has 1,000 articles on each of its days. The cost is the median CPU time of the site and its
// MongoDB. Exits with 1 if the large archive costs more than 1.2 times as much, or more operations.
import { join } from 'node:path';
import { folder, median, options, root, table } from '../edge/servers.mjs';
import { ask, rest } from '../edge/platform.mjs';
import { signIn } from '../newsroom/session.mjs';
import { enforcesGoals, shortenInSmokeRun } from '../smoke/mode.mjs';
import { api, changeStores, patienceSeconds, postArticle, seed, shutDown, startSite } from './archive.mjs';
import { measure } from './measure.mjs';

const settings = options(import.meta.url, {
  small: 10_000,
  large: 100_000,
  stories: 500,
  stores: 'sqlite,mongodb',
  rounds: 15,
});
const goal = 1.2;
const program = join(root, 'deploy/AllInOne/bin/Release/net11.0/Broadsheet.AllInOne.dll');
const data = folder('calendar');
const month = '2001-05';
const requestsPerRound = 10;

async function fill(site) {
  for (let at = 0; at < settings.stories; at++) {
    const day = `${month}-${String((at % 31) + 1).padStart(2, '0')}`;
    if (at % 2) {
      const article = { headline: `Plan ${at}`, body: '<p>Some words of a text.</p>'.repeat(100) };
      await api(site, '/api/drafts', JSON.stringify({ article, plannedDay: day, brief: 'Ask first.' }));
      continue;
    }
    const id = await postArticle(site, { firstPublished: day + 'T12:00:00Z' });
    const change = { headline: `Later ${at}`, time: '2071-05-17T06:00:00Z' };
    if (at % 4) await api(site, `/api/articles/${id}/plans`, JSON.stringify(change));
  }
}

async function open(store, count) {
  const own = join(data, `${store}-${count}`);
  const site = await startSite(own, await seed(own, store, count, program), program);
  await fill(site);
  await rest(site, patienceSeconds);
  console.error(`${store}: ${count} articles are ready`);
  return { ...site, headers: await signIn(site) };
}

async function readMonths(site) {
  for (let count = 0; count < requestsPerRound; count++) {
    const { body } = await ask(site, `/newsroom/calendar?view=month&day=${month}-01`, { headers: site.headers });
    const entries = body.toString().split('data-entry=').length - 1;
    if (entries !== settings.stories) throw new Error(`The month has ${entries} entries.`);
  }
}

// The site's jobs add operations now and then, so the lowest count is that of the page.
async function countOperations(site) {
  const counts = [];
  for (let round = 0; round < Math.min(settings.rounds, 5); round++) {
    const before = Number(await changeStores(site, 'count-operations'));
    await readMonths(site);
    counts.push(Number(await changeStores(site, 'count-operations')) - before);
  }
  return Math.floor(Math.min(...counts) / requestsPerRound);
}

const rows = [['store', `CPU ms, ${settings.small}`, `CPU ms, ${settings.large}`, 'ratio', 'operations']];
for (const store of settings.stores.split(',')) {
  const sites = [await open(store, settings.small), await open(store, settings.large)];
  const times = [[], []];
  for (let round = -shortenInSmokeRun(10); round < settings.rounds; round++)
    for (const which of round % 2 ? [0, 1] : [1, 0]) {
      const { cpu } = await measure(sites[which], { run: readMonths });
      if (round >= 0) times[which].push(cpu / requestsPerRound);
    }
  const [small, large] = times.map(median);
  const operations = store === 'mongodb' ? [await countOperations(sites[0]), await countOperations(sites[1])] : [];
  rows.push([store, small, large, (large / small).toFixed(2), operations.join(' and ') || 'not counted']);
  if (enforcesGoals && (large / small > goal || operations[1] > operations[0])) process.exitCode = 1;
  for (const site of sites) for (const running of Object.values(site.processes)) await shutDown(running);
}
table(rows);
process.exit();
