#!/usr/bin/env node
// Time from the start of the all-in-one process to its first page, and its memory ten seconds later.
//
//   tests/bench/run start [--articles 10000] [--rounds 5] [--data FOLDER] [--no-build]
//
// The program is published as docs/deployment/install.md says. The articles are sent once into a data folder, which
// --data keeps for the next run. Then the process is started on it and killed, --rounds times. A start reads the
// articles of the last two minutes again, so the benchmark waits until none are that new.
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { cpu, folder, median, options, pause, resident, stop, table, until, uptime } from './servers.mjs';
import { article, launch, publish, published, ready } from './platform.mjs';

const { articles, rounds, data } = options(import.meta.url, { articles: 10_000, rounds: 5, data: '' });
const own = data || folder('start'),
  full = join(own, `articles-${articles}`),
  command = [published('deploy/AllInOne', join(folder('start-program'), 'program'))];
if (!existsSync(full)) {
  mkdirSync(own, { recursive: true });
  const first = await launch('deploy/AllInOne', {}, { own, command, args: ['--no-samples'] });
  await ready(first);
  const began = Date.now();
  await publish(
    first,
    Array.from({ length: articles }, (_, at) => article(at)),
  );
  console.log(
    `${articles} articles taken in, in ${((Date.now() - began) / 1_000).toFixed(0)} s; waiting for two minutes, so that they are not news any more`,
  );
  await pause(3_000);
  stop(first.process);
  await pause(130_000);
  // A start reads the articles of the last minutes again. After this one, no article is that new.
  const second = await launch('deploy/AllInOne', {}, { own, command, args: ['--no-samples'] });
  await ready(second);
  stop(second.process);
  await pause(1_000);
  mkdirSync(full);
}

const rows = [];
for (let round = 0; round < rounds; round++) {
  const server = await launch('deploy/AllInOne', {}, { own, command, args: ['--no-samples'] }),
    began = performance.now();
  let took = 0;
  await until(
    'the first page',
    async () => {
      const page = await fetch(server.site + '/').catch(() => null);
      if (page?.status === 200) took = performance.now() - began;
      return took > 0;
    },
    60,
    5,
  );
  const used = cpu(server.process);
  await pause(10_000);
  rows.push([took, used * 1_000, resident(server.process)]);
  stop(server.process);
  await pause(500);
}
console.log(`${articles} articles stored, ${rounds} rounds; load ${uptime()}`);
table([
  ['', 'median', 'least', 'most'],
  ...[
    ['ms to the first page', 0],
    ['CPU ms until then', 1],
    ['resident MB after 10 s', 2],
  ].map(([name, at]) => {
    const its = rows.map(row => row[at]);
    return [name, median(its), Math.min(...its), Math.max(...its)];
  }),
]);
process.exit(0);
