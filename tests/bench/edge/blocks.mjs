#!/usr/bin/env node
// CPU time of an uncached home page with twelve blocks, and of one with a banner and a chart, beside the automatic one.
//
//   tests/bench/run blocks [--articles 400] [--rounds 3] [--pages 200] [--no-build]
//
// SQLite and MongoDB are measured again with ten times the articles. The time is that of all the site's processes and of the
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

const wards = Array.from({ length: 12 }, (_, at) => `<tr><td>Ward ${at}<td>${900 + at}<td>${700 - at}`).join('');
const results = {
  ...article(0),
  guid: 'results',
  headline: 'The results',
  body: `<table data-chart="bars"><tr><th>Ward<th>Harker<th>Quist${wards}</table>`,
};

async function listFronts(site) {
  const headers = { Authorization: 'Bearer ' + KEY };
  const response = await fetch(`${site.site}/api/articles?text=Harker`, { headers });
  const [{ id }] = (await response.json()).articles;
  return [
    { slots: [], blocks: [] },
    { slots: [], blocks: sources },
    { slots: [{ articleId: id, shape: 'banner' }], blocks: [{ source: 'chosen', articleIds: [id], table: 1 }] },
  ];
}

async function arrange(site, draft) {
  const headers = { Authorization: 'Bearer ' + KEY, 'Content-Type': 'application/json' };
  const send = async (method, path, body) => {
    const url = `${site.site}/api/site/fronts/home${path}`;
    const response = await fetch(url, { method, headers, body: JSON.stringify(body) });
    if (!response.ok) throw new Error(await response.text());
    headers['If-Match'] = response.headers.get('ETag');
    return response.json();
  };
  await send('GET', '');
  await send('PUT', '/draft', draft);
  const { shownBlocks } = await send('POST', '/launches', {});
  const isShort = shownBlocks.some((block, at) => block.count < (draft.blocks[at].table ? 1 : 4));
  if (isShort) throw new Error('A block is not full. Use more articles.');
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
  const fronts = await listFronts(site);
  const costs = fronts.map(() => []);
  for (let round = -WARM_UP_ROUNDS; round < rounds; round++) {
    const event = await measure(site, 'nothing');
    for (const [at, draft] of fronts.entries()) {
      await arrange(site, draft);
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
    await publish(site, [results, ...texts]);
    await rest(site, 300);
    const [automatic, blocks, banner] = await compare(site);
    rows.push([store, length, automatic, blocks, blocks / automatic, banner, banner / automatic]);
  }
}
console.log(`Median of ${rounds} rounds; load ${uptime()}`);
table([['store', 'articles', 'automatic ms', 'blocks ms', 'ratio', 'banner ms', 'ratio'], ...rows]);
process.exit(0);
