#!/usr/bin/env node
// Cost of the pages and requests that depend on members, readers, sendings and the media library, at two sizes.
//
//   tests/bench/run records [--small 1000] [--large 10000] [--stores sqlite,mongodb] [--rounds 9]
//                           [--baseline PROGRAM] [--no-build]
//
// Two all-in-one sites have so many members and library entries, and a tenth as many sendings and donations. They get
// them as a restore would send them. The cost of an operation is the median CPU time of the site and its MongoDB.
// PROGRAM is Broadsheet.AllInOne.dll of another build, which is measured too. Exits with 1 if an operation costs this
// build more than twice as much at the large size.
import { join } from 'node:path';
import { folder, median, options, pause, root, stop, table, uptime } from '../edge/servers.mjs';
import { article, ask, rest } from '../edge/platform.mjs';
import { post, signIn } from '../newsroom/session.mjs';
import { api, patienceSeconds, postArticle, startMongo, startSite } from './archive.mjs';
import { createPicture } from './jobs.mjs';
import { measure } from './measure.mjs';
import { createMember, createReader, getEmail, getName, getTime, hash, restore } from './rows.mjs';
import { enforcesGoals, shortenInSmokeRun } from '../smoke/mode.mjs';

const defaults = { small: 1_000, large: 10_000, stores: 'sqlite,mongodb', rounds: 9, baseline: '' };
const { small, large, stores, rounds, baseline } = options(import.meta.url, defaults);
const goal = 2;
const warmUpRounds = shortenInSmokeRun(3);
const settings = {
  'Site:Tiers:0:Id': 'gold',
  'Site:Tiers:0:Name': 'Gold',
  'Site:Newsletters:0:Id': 'daily',
  'Site:Newsletters:0:Name': 'Daily',
};

const getArticleId = at => hash(`article ${at}`, 12);

const createDonation = at => ({ id: `pi_${at}`, kept: { amount: 500, currency: 'EUR' }, time: getTime(at) });

const createSending = at => ({
  id: hash(`sending ${at}`),
  kind: 'Article',
  newsletter: 'daily',
  language: 'en',
  articles: getArticleId(at),
  due: getTime(at),
  state: 'Done',
  isBegun: true,
  isPurged: true,
  counts: { accepted: 1, waiting: 0, refused: 0, unknown: 0 },
});

function createEntry(at) {
  const id = hash(`picture ${at}`);
  const caption = article(at, { words: 1 }).headline;
  return {
    id,
    caption,
    searchText: caption,
    added: getTime(at),
    position: getTime(at).replace(/\D/g, '') + id,
    mentions: [{ articleId: getArticleId(at), text: caption }],
    mentionedIn: getArticleId(at),
  };
}

async function open(store, count, program) {
  const own = folder('records');
  const mongo = store === 'mongodb' ? await startMongo(own) : null;
  const site = await startSite(own, mongo, program, settings);
  const { id } = JSON.parse(await api(site, '/api/media', createPicture(), { type: 'image/png' }));
  await api(site, `/api/media/${id}`, '{"caption": "A zeppelin"}', { method: 'PATCH' });
  const began = performance.now();
  await restore(site, 'audience-members', count, createMember);
  await restore(site, 'audience-readers', count, createReader);
  await restore(site, 'audience-donations', count / 10, createDonation);
  await restore(site, 'audience-sendings', count / 10, createSending);
  await restore(site, 'mediaEntries', count, createEntry);
  console.error(`${store}: restored ${count} of each in ${Math.round((performance.now() - began) / 1000)} s`);
  return { ...site, cookie: await signIn(site) };
}

function expectText(text, expected) {
  if (!text.includes(expected)) throw new Error(`The response lacks "${expected}": ${text.slice(0, 300)}`);
}

async function openPage(site, path, expected) {
  const { body } = await ask(site, path, { headers: site.cookie });
  expectText(body.toString(), expected);
}

async function searchMembers(site) {
  const response = await post(site, '/newsroom/members', new URLSearchParams({ q: getName(123) }), site.cookie);
  expectText(await response.text(), getEmail(123));
}

async function killArticle(site) {
  site.killed = await postArticle(site);
  await api(site, `/api/articles/${site.killed}/kill`, '{"reason": "Court order"}');
  await pause(300);
}

const operations = [
  { name: 'open Members', run: site => openPage(site, '/newsroom/members', '@members.example') },
  { name: 'search Members', run: searchMembers },
  { name: 'open Newsletters', run: site => openPage(site, '/newsroom/newsletters', 'Daily') },
  { name: 'search the library', run: async site => expectText(await api(site, '/api/media?q=eppel'), 'zeppelin') },
  { name: 'kill report', prepare: killArticle, run: site => api(site, `/api/articles/${site.killed}/kill`) },
  { name: 'erasure', settleMilliseconds: 100, run: site => api(site, `/api/articles/${site.killed}/erase`, '{}') },
];

// Returns for each operation its median at both sizes.
async function measureBuild(store, program) {
  const sites = await Promise.all([small, large].map(count => open(store, count, program)));
  for (const site of sites) await rest(site, patienceSeconds);
  const times = operations.map(() => [[], []]);
  for (let round = -warmUpRounds; round < rounds; round++)
    for (const [index, operation] of operations.entries())
      for (const [size, site] of sites.entries()) {
        const { cpu } = await measure(site, operation);
        if (round >= 0) times[index][size].push(cpu);
      }
  stop();
  return times.map(sizes => sizes.map(median));
}

const builds = { 'this build': join(root, 'deploy/AllInOne/bin/Release/net11.0/Broadsheet.AllInOne.dll') };
if (baseline) builds.baseline = baseline;
for (const store of stores.split(','))
  for (const [name, program] of Object.entries(builds)) {
    const medians = await measureBuild(store, program);
    table([
      [`${store}, ${name}`, `CPU ms, ${small}`, `CPU ms, ${large}`, 'ratio'],
      ...medians.map(([few, many], index) => [operations[index].name, few, many, many / few]),
    ]);
    const isMissed = medians.some(([few, many]) => many > goal * few);
    if (enforcesGoals && name !== 'baseline' && isMissed) process.exitCode = 1;
  }
console.log(`Load average: ${uptime()}`);
process.exit();
