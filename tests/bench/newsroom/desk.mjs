#!/usr/bin/env node
// Time of the desk's first page in a small and in a large archive.
//
//   tests/bench/run desk [--small 10000] [--large 100000] [--rounds 300] [--no-build]
//
// Two all-in-one sites get short articles through the API, and the same 50 drafts and 50 scheduled articles. The
// scheduled ones are spread through the archive, so that only an index finds them quickly. A signed-in editor then
// requests each view from both sites in turn. Exits with 1 if a median in the large archive is more than twice that in
// the small one.
import { median, options, table, until, uptime } from '../edge/servers.mjs';
import { KEY, article, ask, oneProcess, percentile, rest } from '../edge/platform.mjs';
import { enforcesGoals } from '../smoke/mode.mjs';

const { small, large, rounds } = options(import.meta.url, { small: 10_000, large: 100_000, rounds: 300 });
const pageSize = 50,
  goal = 2,
  patienceSeconds = 600;

async function send(site, path, body, type = 'application/json') {
  const headers = { Authorization: 'Bearer ' + KEY, 'Content-Type': type, Origin: site.site };
  const response = await ask(site, path, { method: 'POST', headers, body });
  if (response.status >= 400) throw new Error(`${path}: ${response.status} ${response.body.toString().slice(0, 300)}`);
  return response;
}

async function signIn(site) {
  const invitation = await send(site, '/api/people/invitations', '{"email": "desk@example.org", "role": "editor"}');
  const token = new URL(JSON.parse(invitation.body).url).searchParams.get('token');
  const form = new URLSearchParams({ token, name: 'Day Desk', password: 'a password of the benchmark' });
  const joined = await send(site, '/newsroom/join', form.toString(), 'application/x-www-form-urlencoded');
  return joined.headers['set-cookie'].map(cookie => cookie.split(';')[0]).join('; ');
}

async function createSite(count) {
  const site = await oneProcess();
  const step = Math.ceil(count / pageSize);
  const tiny = at => ({ ...article(at, { words: 1 }), standfirst: undefined, topics: undefined, body: `Text ${at}.` });
  for (let part = 0; part < pageSize; part++) {
    const scheduled = { ...tiny(pageSize * step + part), embargo: '2099-01-01T06:00:00Z' };
    const lines = [scheduled, ...Array.from({ length: step }, (_, at) => tiny(part * step + at))];
    await send(site, '/api/articles', lines.map(line => JSON.stringify(line)).join('\n'), 'application/x-ndjson');
    const isIndexed = async () => JSON.parse((await ask(site, '/api/search?q=')).body).total >= (part + 1) * step;
    await until('search to find all articles', isIndexed, patienceSeconds, 500);
    const { headline, section, body } = article(part);
    await send(site, '/api/drafts', JSON.stringify({ article: { headline, section, body } }));
  }
  await rest(site, patienceSeconds);
  console.log(`${pageSize * step} articles are stored`);
  return { ...site, cookie: await signIn(site) };
}

async function time(site, path) {
  const began = performance.now();
  const response = await ask(site, path, { headers: { Cookie: site.cookie } });
  const took = performance.now() - began;
  const rows = response.body.toString().split('href="/newsroom/articles/').length - 1;
  if (rows !== pageSize) throw new Error(`${path}: status ${response.status} with ${rows} articles`);
  return took;
}

const sites = [await createSite(small), await createSite(large)];
const rows = [];
for (const path of ['/newsroom', '/newsroom?view=published', '/newsroom?view=scheduled']) {
  const times = [[], []];
  // The first half is not counted, so that both processes have compiled the page.
  for (let round = -rounds; round < rounds; round++)
    for (const which of round % 2 ? [0, 1] : [1, 0]) {
      const took = await time(sites[which], path);
      if (round >= 0) times[which].push(took);
    }
  const ratio = median(times[1]) / median(times[0]);
  if (enforcesGoals && ratio > goal) process.exitCode = 1;
  const [inSmall, inLarge] = times.map(all => `${median(all).toFixed(1)} / ${percentile(all, 0.95).toFixed(1)} ms`);
  rows.push([path, inSmall, inLarge, ratio.toFixed(2)]);
}
table([['page', `${small} articles, p50 / p95`, `${large} articles`, 'ratio of p50'], ...rows]);
console.log(`Load average: ${uptime()}`);
process.exit();
