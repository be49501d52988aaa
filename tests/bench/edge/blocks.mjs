#!/usr/bin/env node
// CPU time of an uncached home page with twelve blocks, beside the automatic one, on SQLite and on MongoDB.
//
//   tests/bench/run blocks [--articles 400] [--rounds 3] [--pages 200] [--no-build]
//
// Each store is measured again with ten times the articles. The time is that of all the site's processes and of the
// database. An event on the broker drops the page before each request, and its cost is subtracted. Needs a broker and
// MongoDB: see tests/backing/setup --help.
import { cpu, median, options, table, until, uptime } from './servers.mjs';
import { announcer, article, ask, distributed, KEY, oneProcess, publish, rest } from './platform.mjs';
import { shortenInSmokeRun } from '../smoke/mode.mjs';

const { articles, rounds, pages } = options(import.meta.url, { articles: 400, rounds: 3, pages: 200 });
const WARM_UP_ROUNDS = shortenInSmokeRun(3);

const sources = [
  ...[0, 1, 2, 3, 4, 5].map(at => ({ source: 'section', name: article(at).section })),
  ...[0, 1].map(at => ({ source: 'topic', name: article(at).topics[0] })),
  ...[2, 3].map(at => ({ source: 'author', name: article(at).bylines[0] })),
  { source: 'kind', name: 'analysis' },
  { source: 'latest' },
];

async function arrange(site, blocks) {
  const headers = { Authorization: 'Bearer ' + KEY, 'Content-Type': 'application/json' };
  const send = async (method, path, body) => {
    const url = `${site.site}/api/site/fronts/home${path}`;
    const response = await fetch(url, { method, headers, body: JSON.stringify(body) });
    if (!response.ok) throw new Error(await response.text());
    headers['If-Match'] = response.headers.get('ETag');
    return response.json();
  };
  await send('GET', '');
  await send('PUT', '/draft', { blocks });
  const { shownBlocks } = await send('POST', '/launches', {});
  if (shownBlocks.some(block => block.count < 4)) throw new Error('A block is not full. Use more articles.');
}

async function measure(site, tag) {
  const used = () => Object.values(site.processes).reduce((sum, one) => sum + cpu(one), 0);
  const isDone = async () => {
    const response = await ask(site, '/', { headers: { 'Accept-Encoding': 'gzip' } });
    if (response.status !== 200) throw new Error(`The home page responds with ${response.status}`);
    return tag !== 'home' || response.headers['x-cache'] === 'miss';
  };
  const before = used();
  for (let page = 0; page < pages; page++) {
    site.drop([tag]);
    await until('an uncached page', isDone, 60, 1);
  }
  return ((used() - before) * 1000) / pages;
}

async function compare(site) {
  const costs = [[], []];
  for (let round = -WARM_UP_ROUNDS; round < rounds; round++) {
    const event = await measure(site, 'nothing');
    for (const [at, blocks] of [[], sources].entries()) {
      await arrange(site, blocks);
      const cost = (await measure(site, 'home')) - event;
      if (round >= 0) costs[at].push(cost);
    }
  }
  return costs.map(median);
}

const rows = [];
for (const [store, open] of Object.entries({ SQLite: () => oneProcess({ broker: true }), MongoDB: distributed })) {
  const site = await open();
  site.drop = await announcer(site.rabbitmq);
  for (const length of [articles, 10 * articles]) {
    console.error(`${store}, ${length} articles`);
    const texts = Array.from({ length }, (_, at) => ({ ...article(at), kind: at % 11 ? undefined : 'Analysis' }));
    await publish(site, texts);
    await rest(site, 300);
    const [automatic, blocks] = await compare(site);
    rows.push([store, length, automatic, blocks, blocks / automatic]);
  }
}
console.log(`Median of ${rounds} rounds; load ${uptime()}`);
table([['store', 'articles', 'automatic ms', 'blocks ms', 'ratio'], ...rows]);
process.exit(0);
