#!/usr/bin/env node
// Time of a 404 on a site without redirects, and on one with many.
//
//   tests/bench/run redirects [--rules 10000] [--patterns 1000] [--rounds 2000] [--no-build]
//
// The patterns are among the rules. Half of them begin with a folder, and half with a group, which no index of prefixes
// would help. Both sites get the same unknown URLs in turn. Exits with 1 if the median with redirects is more than
// twice that without.
import { median, options, table, until, uptime } from './servers.mjs';
import { KEY, ask, oneProcess, percentile, rest } from './platform.mjs';
import { enforcesGoals } from '../smoke/mode.mjs';

const { rules, patterns, rounds } = options(import.meta.url, { rules: 10_000, patterns: 1_000, rounds: 2_000 });
const goal = 2;

const toRow = (_, at) =>
  at >= patterns
    ? `/2019/05/story-${at},/latest`
    : at % 2
      ? `^/folder-${at}/(.*)$,https://old.example/$1`
      : `^/(\\d+)/([^/]+)/series-${at}/?$,https://old.example/$2`;

async function createSite(count) {
  const site = await oneProcess();
  const request = { method: 'POST', headers: { Authorization: 'Bearer ' + KEY } };
  const body = Array.from({ length: count }, toRow).join('\n');
  // A large file is stored in several requests.
  for (let remaining = count; remaining > 0; ) {
    const report = JSON.parse((await ask(site, '/api/site/redirects/csv', { ...request, body })).body);
    if (report.rejected?.length !== 0) throw new Error(JSON.stringify(report).slice(0, 300));
    ({ remaining } = report);
  }
  if (count > 0)
    for (const path of ['/folder-1/a', '/2019/a/series-0', `/2019/05/story-${count - 1}`])
      await until(`the redirect of ${path}`, async () => (await ask(site, path)).status === 301);
  await rest(site);
  return site;
}

const sites = [await createSite(0), await createSite(rules)];
const times = [[], []];
// The first half is not counted, so that both processes have compiled their code.
for (let round = -rounds; round < rounds; round++)
  for (const which of round % 2 ? [0, 1] : [1, 0]) {
    const began = performance.now();
    const { status } = await ask(sites[which], `/2019/05/no-such-story-${round}`);
    if (status !== 404) throw new Error(`An unknown URL got status ${status}`);
    if (round >= 0) times[which].push(performance.now() - began);
  }
const ratio = median(times[1]) / median(times[0]);
if (enforcesGoals && ratio > goal) process.exitCode = 1;
table([
  ['no redirects, p50 / p95', `${rules} redirects, ${patterns} patterns`, 'ratio of p50'],
  [...times.map(all => `${median(all).toFixed(2)} / ${percentile(all, 0.95).toFixed(2)} ms`), ratio.toFixed(2)],
]);
console.log(`Load average: ${uptime()}`);
process.exit();
