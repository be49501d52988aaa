#!/usr/bin/env node
// CPU time of an uncached page, in all servers from the gateway to the read model.
//
//   tests/bench/run pages [--shape one|sqlite|mongodb|all] [--articles 400] [--rounds 5] [--homes 200] [--readers 16]
//                         [--encoding gzip] [--no-build]
//
//   one       all-in-one, SQLite
//   sqlite    four services and the gateway; the read model is a SQLite file
//   mongodb   the same with MongoDB
//
// Articles are read by two readers at a time, and by --readers, as after a change that affects many pages. Before each
// reading an event on the broker makes the gateway drop its pages. Only responses that the gateway reports as a miss
// count. Needs a broker: see tests/backing/setup --help.
//
// The last column is the number of requests for a page of this size that nginx serves in the same CPU time. It makes
// figures of different machines and hours comparable.
import { cpu, install, median, options, pause, stop, table, uptime, yardstick } from './servers.mjs';
import { announcer, article, ask, distributed, oneProcess, pathOf, publish, rest } from './platform.mjs';
import { shortenInSmokeRun } from '../smoke/mode.mjs';

const { shape, articles, rounds, homes, readers, encoding } = options(import.meta.url, {
  shape: 'all',
  articles: 400,
  rounds: 5,
  homes: 200,
  readers: 16,
  encoding: 'gzip',
});
const headers = { 'Accept-Encoding': encoding };
install('nginx', 'wrk');

async function measure(name, platform) {
  const ids = await publish(
    platform,
    Array.from({ length: articles }, (_, at) => article(at)),
  );
  const paths = [];
  for (const id of ids) paths.push(await pathOf(platform, id));
  await rest(platform);
  const reference = await yardstick(
      (await ask(platform, paths[0], { headers: { 'Accept-Encoding': 'identity' } })).body,
    ),
    drop = await announcer(platform.rabbitmq);
  const used = () =>
    Object.fromEntries(Object.entries(platform.processes).map(([part, process_]) => [part, cpu(process_)]));
  let bytes = 0;
  const read = async path => {
    const answer = await ask(platform, path, { headers });
    if (answer.status !== 200) throw new Error(`${path} answers ${answer.status}`);
    bytes = answer.body.length;
    return answer.headers['x-cache'] === 'miss';
  };
  const count = async work => {
    const before = used(),
      misses = await work(),
      after = used();
    return Object.fromEntries(Object.keys(before).map(part => [part, ((after[part] - before[part]) * 1_000) / misses]));
  };
  // Reads every article once. Each reader requests one page at a time.
  const all = async readers => {
    let misses = 0;
    drop(['mirrors']);
    while (!(await read(paths[0]))) await pause(1);
    const waiting = paths.slice(1),
      reader = async () => {
        while (waiting.length > 0) if (await read(waiting.pop())) misses++;
      };
    await Promise.all(Array.from({ length: readers }, reader));
    return misses + 1;
  };
  const kinds = {
    article: () => all(2),
    [`article, ${readers} readers`]: () => all(readers),
    home: async () => {
      for (let at = 0; at < homes; at++) {
        drop(['home']);
        while (!(await read('/')));
      }
      return homes;
    },
    // Each uncached home page needs an event that evicts it. This measures the events alone, to subtract them.
    event: async () => {
      for (let at = 0; at < homes; at++) {
        drop(['nothing']);
        await read('/');
        await read('/');
      }
      return homes;
    },
  };
  const rows = [];
  for (const [kind, work] of Object.entries(kinds)) {
    // Warm up. After only four times, the compiler still took a tenth of the gateway's time.
    for (let at = 0; at < shortenInSmokeRun(12); at++) await work();
    await rest(platform);
    const costs = [],
      requests = [];
    for (let round = 0; round < rounds; round++) {
      costs.push(await count(work));
      requests.push(await reference());
      await rest(platform);
    }
    const of = part => median(costs.map(one => one[part] ?? 0)),
      sums = costs.map(one => Object.values(one).reduce((sum, part) => sum + part, 0)).sort((a, b) => a - b);
    rows.push([
      `${name}, ${kind}`,
      bytes / 1024,
      of('one process'),
      of('gateway'),
      of('rendering'),
      of('engine'),
      of('search'),
      of('storage') + of('ingestion'),
      median(sums),
      `${sums[0].toFixed(2)} to ${sums.at(-1).toFixed(2)}`,
      (median(sums) * 1_000) / median(requests),
    ]);
  }
  const [home, event] = rows.slice(-2);
  rows.push([
    `${name}, home without its event`,
    home[1],
    ...home.slice(2, 9).map((milliseconds, at) => milliseconds - event[at + 2]),
    '',
    home[10] - event[10],
  ]);
  stop();
  await pause(500);
  return rows;
}

const shapes = {
  one: () => oneProcess({ broker: true }),
  sqlite: () => distributed({ engine: false }),
  mongodb: () => distributed(),
};
const rows = [];
for (const [name, begin] of Object.entries(shapes))
  if (shape === 'all' || shape === name) rows.push(...(await measure(name, await begin())));
console.log(
  `CPU milliseconds for a page that is not kept, ${encoding}, ${articles} articles, median of ${rounds} rounds; load ${uptime()}`,
);
table([['', 'KB', 'one process', 'gateway', 'rendering', 'engine', 'search', 'others', 'sum', '', 'nginx'], ...rows]);
process.exit(0);
