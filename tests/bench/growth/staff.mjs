#!/usr/bin/env node
// Cost of the staff's daily lists on MongoDB, beside the same on SQLite.
//
//   tests/bench/run staff [--small 1000] [--large 10000] [--rounds 100] [--baseline PROGRAM] [--no-build]
//
// Two all-in-one sites have so many articles and members, 50 drafts, and 60 waiting comments of different members on
// different articles. They take turns. The cost is the median CPU time of a site and its MongoDB. PROGRAM is
// Broadsheet.AllInOne.dll of another build, which is measured too. Exits with 1 if a list costs this build more than
// three times as much on MongoDB.
import { join } from 'node:path';
import { folder, median, options, stop, table, uptime } from '../edge/servers.mjs';
import { article, ask, publish, rest } from '../edge/platform.mjs';
import { builtPrograms } from '../edge/services.mjs';
import { signIn } from '../newsroom/session.mjs';
import { api, patienceSeconds, shortArticle, startMongo, startSite } from './archive.mjs';
import { measure } from './measure.mjs';
import { createComment, createMember, createReader, getMemberId, hash, restore } from './rows.mjs';
import { enforcesGoals } from '../smoke/mode.mjs';

const defaults = { small: 1_000, large: 10_000, rounds: 100, baseline: '' };
const { small, large, rounds, baseline } = options(import.meta.url, defaults);
const goal = 3;
const pageSize = 50;
const settings = { 'Site:Tiers:0:Id': 'gold', 'Site:Tiers:0:Name': 'Gold' };
const lists = [
  { name: 'desk', path: '/newsroom', row: 'href="/newsroom/articles/' },
  { name: 'comment queue', path: '/newsroom/comments', row: 'New commenter' },
  { name: 'members', path: '/newsroom/members', row: '@members.example' },
];

async function open(store, count, program) {
  const own = folder('staff');
  const site = await startSite(own, store === 'mongodb' ? await startMongo(own) : null, program, settings);
  await api(site, '/api/comments/settings', '{"enabled": true}', { method: 'PATCH' });
  const archive = Array.from({ length: count }, (_, at) => shortArticle(at));
  const ids = await publish(site, archive, { seconds: patienceSeconds });
  await restore(site, 'audience-members', count, createMember);
  await restore(site, 'audience-readers', count, createReader);
  await restore(site, 'audience-comments', 60, at =>
    createComment(hash(`${at}`, 24), ids[at], getMemberId(at), at, true),
  );
  for (let at = 0; at < pageSize; at++) {
    const { headline, section, body } = article(at);
    await api(site, '/api/drafts', JSON.stringify({ article: { headline, section, body } }));
  }
  return { ...site, cookie: await signIn(site) };
}

async function openList(site, { path, row }) {
  const { status, body } = await ask(site, path, { headers: site.cookie });
  const rows = body.toString().split(row).length - 1;
  if (rows < pageSize) throw new Error(`${path}: status ${status} with ${rows} rows`);
}

async function compare(count, program) {
  const sites = [await open('sqlite', count, program), await open('mongodb', count, program)];
  for (const site of sites) await rest(site, patienceSeconds);
  const costs = lists.map(() => [[], []]);
  // The first half is not counted, so that both processes have compiled the pages.
  for (let round = -rounds; round < rounds; round++)
    for (const [index, list] of lists.entries())
      for (const [store, site] of sites.entries()) {
        const { cpu } = await measure(site, { run: () => openList(site, list) });
        if (round >= 0) costs[index][store].push(cpu);
      }
  stop();
  return costs.map(stores => stores.map(median));
}

const builds = { 'this build': join(builtPrograms, 'Broadsheet.AllInOne.dll') };
if (baseline) builds.baseline = baseline;
for (const count of new Set([small, large]))
  for (const [name, program] of Object.entries(builds)) {
    const medians = await compare(count, program);
    table([
      [`${count}, ${name}`, 'CPU ms, SQLite', 'MongoDB', 'ratio'],
      ...medians.map(([sqlite, mongo], index) => [lists[index].name, sqlite, mongo, mongo / sqlite]),
    ]);
    const isMissed = medians.some(([sqlite, mongo]) => mongo > goal * sqlite);
    if (enforcesGoals && name !== 'baseline' && isMissed) process.exitCode = 1;
  }
console.log(`Load average: ${uptime()}`);
process.exit();
