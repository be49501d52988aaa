#!/usr/bin/env node
// CPU time of a first visit to a page, in all servers from the gateway to the database.
//
//   tests/bench/run pages [--shape one|sqlite|mongodb|all] [--articles 4000] [--rounds 5] [--pages 400]
//                         [--encoding br] [--programs FOLDER --release FOLDER] [--no-build]
//
//   one          all-in-one, SQLite
//   sqlite       four services and the gateway, each with SQLite files; needs tests/backing/setup
//   mongodb      the same with MongoDB
//   --programs   this build, published; tests/run --all leaves it in tests/out/programs
//   --release    the programs that tests/release/setup has built, which then take turns with this build
//
// Two readers at a time read --pages pages of each kind in each round. No page is read twice, so neither the page nor
// its related articles are cached. The column nginx has the number of requests for a page of this size that nginx
// serves in the same CPU time. It makes figures of different machines and hours comparable.
import { cpu, install, median, options, pause, stop, table, uptime, yardstick } from './servers.mjs';
import { article, ask, distributed, oneProcess, publish, rest } from './platform.mjs';
import { shortenInSmokeRun } from '../smoke/mode.mjs';

const { shape, articles, rounds, pages, encoding, programs, release } = options(import.meta.url, {
  shape: 'all',
  articles: 4000,
  rounds: 5,
  pages: 400,
  encoding: 'br',
  programs: '',
  release: '',
});
const WARM_UP_ROUNDS = shortenInSmokeRun(4);
const needed = (WARM_UP_ROUNDS + rounds) * pages;
if (articles < needed) throw new Error(`These rounds need at least ${needed} articles.`);
install('nginx', 'wrk');

const shapes = {
  one: folder => oneProcess({ programs: folder }),
  sqlite: folder => distributed({ engine: false, programs: folder }),
  mongodb: folder => distributed({ programs: folder }),
};
const texts = Array.from({ length: articles }, (_, at) => article(at));
const kinds = {
  article: (site, number) => site.paths[number],
  // The home page ignores the number, but each one has its own place in the cache.
  home: (_, number) => `/?page=${number + 2}`,
  search: (_, number) => `/search?q=${texts[number].headline.split(' ').slice(0, 2).join('+')}`,
};

async function open(begin, folder) {
  const site = await begin(folder);
  const ids = await publish(site, texts, { seconds: 900 });
  await rest(site, 300);
  // The permanent link redirects without rendering the article.
  site.paths = [];
  for (let number = 0; number < needed; number++) {
    const id = ids[Math.floor((number * articles) / needed)];
    site.paths.push((await ask(site, `/articles/${id}`)).headers.location);
  }
  return site;
}

async function measure(site, kind, round) {
  const usedSeconds = () => Object.values(site.processes).reduce((sum, one) => sum + cpu(one), 0);
  const waiting = Array.from({ length: pages }, (_, at) => kinds[kind](site, round * pages + at));
  const sizes = [];
  const read = async () => {
    while (waiting.length > 0) {
      const path = waiting.pop();
      const response = await ask(site, path, { headers: { 'Accept-Encoding': encoding } });
      if (response.status !== 200) throw new Error(`${path} responds with ${response.status}`);
      // The gateway renders a few new articles ahead of their first reader.
      if (response.headers['x-cache'] !== 'hit') sizes.push(response.body.length);
    }
  };
  const before = usedSeconds();
  await Promise.all([read(), read()]);
  return { milliseconds: ((usedSeconds() - before) * 1000) / sizes.length, bytes: median(sizes) };
}

async function compare(name, begin) {
  const sites = [await open(begin, programs)];
  if (release) sites.push(await open(begin, release));
  const measureNginx = await yardstick((await ask(sites[0], '/')).body);
  const results = [];
  const nginxMicros = [];
  for (let round = 0; round < WARM_UP_ROUNDS + rounds; round++) {
    console.error(`${name}: round ${round + 1} of ${WARM_UP_ROUNDS + rounds}`);
    for (const kind of Object.keys(kinds))
      for (const site of sites) results.push({ round, kind, site, ...(await measure(site, kind, round)) });
    nginxMicros.push(await measureNginx());
  }
  stop();
  await pause(500);

  const counted = results.filter(result => result.round >= WARM_UP_ROUNDS);
  return Object.keys(kinds).map(kind => {
    const [own, earlier] = sites.map(site => counted.filter(one => one.kind === kind && one.site === site));
    const milliseconds = median(own.map(one => one.milliseconds));
    const ratio = earlier ? median(own.map((one, at) => one.milliseconds / earlier[at].milliseconds)) : '';
    const kilobytes = median(own.map(one => one.bytes)) / 1024;
    return [`${name}, ${kind}`, kilobytes, milliseconds, (milliseconds * 1000) / median(nginxMicros), ratio];
  });
}

const rows = [];
for (const [name, begin] of Object.entries(shapes))
  if (shape === 'all' || shape === name) rows.push(...(await compare(name, begin)));
console.log(`A first visit, ${encoding}, ${articles} articles, median of ${rounds} rounds; load ${uptime()}`);
table([['', 'KB', 'CPU ms', 'nginx', 'against the release'], ...rows]);
process.exit(0);
