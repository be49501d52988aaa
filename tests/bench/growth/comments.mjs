#!/usr/bin/env node
// Cost of a thread's page and of the moderation queue, with few and with many comments in the site.
//
//   tests/bench/run comments [--small 100000] [--large 1000000] [--stores sqlite,mongodb] [--rounds 31] [--no-build]
//
// Two all-in-one sites have one article with 200 published and 60 waiting comments. All their other comments belong to
// other articles and members. The cost of an operation is the median CPU time of the site and its MongoDB. An uncached
// article is the reference. Exits with 1 if an operation costs more than 1.5 times as much at the large size.
import { join } from 'node:path';
import { folder, median, options, pause, root, stop, table, uptime } from '../edge/servers.mjs';
import { ask, rest } from '../edge/platform.mjs';
import { signIn } from '../newsroom/session.mjs';
import { api, changeStores, patienceSeconds, postArticle, shutDown, startMongo, startSite } from './archive.mjs';
import { measure } from './measure.mjs';
import { createComment, hash, restore } from './rows.mjs';
import { enforcesGoals, shortenInSmokeRun } from '../smoke/mode.mjs';

const defaults = { small: 100_000, large: 1_000_000, stores: 'sqlite,mongodb', rounds: 31 };
const { small, large, stores, rounds } = options(import.meta.url, defaults);
const program = join(root, 'deploy/AllInOne/bin/Release/net11.0/Broadsheet.AllInOne.dll');
const settings = { 'Site:Accounts': true };
const goal = 1.5;
const warmUpRounds = shortenInSmokeRun(30);
const originals = 1_000;
// CommentCopier puts the number of each copy in its place.
const mark = 'ffffff';

async function open(store, count) {
  const own = folder('comments');
  const mongo = store === 'mongodb' ? await startMongo(own) : null;
  const first = await startSite(own, mongo, program, settings);
  await api(first, '/api/comments/settings', '{"enabled": true}', { method: 'PATCH' });
  const article = await postArticle(first);
  const others = Array.from({ length: originals }, (_, at) =>
    createComment(mark + hash(`other ${at}`, 18), mark + hash(`${at % 20}`, 10), mark + hash(`${at % 50}`, 18), at),
  );
  const thread = Array.from({ length: 260 }, (_, at) =>
    createComment('a' + hash(`own ${at}`, 23), article, 'a' + hash(`${at % 20}`, 23), at, at >= 200),
  );
  const all = [...others, ...thread];
  await restore(first, 'audience-comments', all.length, at => all[at]);
  await api(first, `/api/comments/threads/${article}`, '{"mode": "Open"}', { method: 'PUT' });
  await rest(first, patienceSeconds);
  await shutDown(first.process);
  const began = performance.now();
  await changeStores(first, 'copy-comments', [`${count / originals}`]);
  console.error(`${store}: ${count} comments in ${Math.round((performance.now() - began) / 1000)} s`);
  const site = await startSite(own, mongo, program, settings);
  const { headers } = await ask(site, `/articles/${article}`);
  return { ...site, article, path: headers.location, cookie: await signIn(site) };
}

async function openPage(site, path, expected) {
  const { body, headers } = await ask(site, path, { headers: site.cookie });
  if (!body.includes(expected) || headers['x-cache'] === 'hit')
    throw new Error(`${path} was cached or lacks "${expected}".`);
}

// Without a change that readers see, so that every round renders the same pages.
async function evictPages(site) {
  site.round = (site.round ?? 0) + 1;
  await api(site, '/api/comments/settings', JSON.stringify({ heldWords: [`word${site.round}`] }), { method: 'PATCH' });
  await pause(250);
}

const operations = [
  { name: 'uncached article (reference)', prepare: evictPages, run: site => openPage(site, site.path, '/_comments/') },
  { name: 'uncached thread', run: site => openPage(site, `/_comments/${site.article}`, 'Comments (200)') },
  { name: 'queue', run: site => openPage(site, '/newsroom/comments', 'New commenter') },
  { name: 'newest comments', run: site => openPage(site, '/newsroom/comments?view=all', 'A reader') },
  {
    name: 'comments of an article',
    run: site => openPage(site, `/newsroom/comments?view=all&article=${site.article}`, 'A reader'),
  },
  {
    name: 'comments of a member',
    run: site => openPage(site, `/newsroom/comments?view=all&author=a${hash('1', 23)}`, 'A reader'),
  },
];

for (const store of stores.split(',')) {
  const sites = await Promise.all([small, large].map(count => open(store, count)));
  for (const site of sites) await rest(site, patienceSeconds);
  const times = operations.map(() => [[], []]);
  for (let round = -warmUpRounds; round < rounds; round++)
    for (const [index, operation] of operations.entries())
      for (const [size, site] of sites.entries()) {
        const { cpu } = await measure(site, operation);
        if (round >= 0) times[index][size].push(cpu);
      }
  stop();
  const medians = times.map(sizes => sizes.map(median));
  table([
    [store, `CPU ms, ${small}`, `CPU ms, ${large}`, 'ratio'],
    ...medians.map(([few, many], index) => [operations[index].name, few, many, many / few]),
  ]);
  if (enforcesGoals && medians.some(([few, many]) => many > goal * few)) process.exitCode = 1;
}
console.log(`Load average: ${uptime()}`);
process.exit();
