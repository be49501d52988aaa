#!/usr/bin/env node
// The CPU time of publishing a draft, and how long an editor waits for it while a crawler reads uncached pages.
//
//   tests/bench/run publish [--drafts 100] [--rounds 5] [--articles 2000] [--crawlers 128] [--baseline FOLDER]
//                           [--no-build]
//
// The site is all-in-one. FOLDER has the programs of another build, whose site takes turns with this one. The first
// round is left out, and the table has medians.
import { join } from 'node:path';
import { cpu, median, options, pause, stop, table, uptime } from '../edge/servers.mjs';
import { article, ask, launch, publish, ready, rest } from '../edge/platform.mjs';
import { builtPrograms } from '../edge/services.mjs';
import { post, signIn } from './session.mjs';

const { drafts, rounds, articles, crawlers, baseline } = options(import.meta.url, {
  drafts: 100,
  rounds: 5,
  articles: 2000,
  crawlers: 128,
  baseline: '',
});

async function open(name, programs) {
  const command = ['dotnet', join(programs, 'Broadsheet.AllInOne.dll')];
  const gateway = await launch('all-in-one', {}, { command, args: ['--no-samples'] });
  await ready(gateway);
  const headers = { ...(await signIn(gateway)), 'Content-Type': 'application/json' };
  const site = { name, gateway, processes: [gateway.process], headers, sent: articles, read: 0, rounds: [] };
  const archive = Array.from({ length: articles }, (_, at) => article(at));
  await publish({ ...site, site: gateway.site }, archive);
  return site;
}

async function createDrafts(site, count) {
  const ids = [];
  while (ids.length < count) {
    const { headline, body, language } = article(site.sent++);
    const draft = JSON.stringify({ article: { headline, body, language } });
    ids.push((await (await post(site.gateway, '/newsroom/api/drafts', draft, site.headers)).json()).id);
  }
  await rest(site);
  return ids;
}

async function publishDrafts(site, ids) {
  const waits = [];
  for (const id of ids) {
    const start = performance.now();
    const report = await (await post(site.gateway, `/newsroom/api/drafts/${id}/publish`, '{}', site.headers)).json();
    if (report.outcome !== 'published') throw new Error(`The outcome is ${report.outcome}.`);
    waits.push(performance.now() - start);
  }
  return median(waits);
}

// Each query is a cache entry of its own.
async function crawl(site, state) {
  const words = article(0).headline.split(' ');
  while (state.isCrawling) {
    const at = site.read++;
    const { status } = await ask(site.gateway, `/search?q=${words[at % words.length]}+OR+${at}`);
    if (status === 200) state.pages++;
    else await pause(1000);
  }
}

async function measure(site) {
  const quiet = await createDrafts(site, drafts);
  const before = cpu(site.gateway.process);
  const atRest = await publishDrafts(site, quiet);
  await rest(site);
  const cost = ((cpu(site.gateway.process) - before) * 1000) / drafts;

  const busy = await createDrafts(site, Math.ceil(drafts / 10));
  const state = { isCrawling: true, pages: 0 };
  const start = performance.now();
  const crawling = Array.from({ length: crawlers }, () => crawl(site, state));
  await pause(2000);
  const crowded = await publishDrafts(site, busy);
  state.isCrawling = false;
  await Promise.all(crawling);
  return [cost, atRest, crowded, (state.pages * 1000) / (performance.now() - start)];
}

const sites = [await open('this build', builtPrograms)];
if (baseline) sites.push(await open('baseline', baseline));
for (let round = 0; round <= rounds; round++)
  for (const site of sites) {
    site.rounds.push(await measure(site));
    console.error(`${site.name}, round ${round}: ${site.rounds.at(-1).map(Math.round).join(' ')}`);
  }
const rows = [['', 'CPU ms a publication', 'wait at rest, ms', 'beside the crawler', "crawler's pages a second"]];
for (const site of sites) {
  const counted = site.rounds.slice(1);
  rows.push([site.name, ...counted[0].map((_, column) => median(counted.map(round => round[column])))]);
  await stop(...site.processes);
}
table(rows);
console.log(`Load average: ${uptime()}`);
process.exit(0);
