#!/usr/bin/env node
// Processor time of a member's cached page, beside a free page of the same length.
//
//   tests/bench/run members [--small 10000] [--large 100000] [--rounds 5] [--seconds 3] [--baseline PROGRAM]
//                           [--no-build]
//
// Two all-in-one sites have so many accounts, of which one in fifty is signed in and reads. A page of another tier
// shows the cost of asking Audience, which is done for each such request. PROGRAM is Broadsheet.AllInOne.dll of another
// build, whose free pages are measured too. Exits with 1 if a member's page costs more than 1.5 times a free one.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { install, load, median, options, table, uptime } from './servers.mjs';
import { KEY, article, ask, launch, pathOf, post, ready } from './platform.mjs';
import { startSink } from '../mail/sink.mjs';
import { enforcesGoals } from '../smoke/mode.mjs';

const defaults = { small: 10_000, large: 100_000, rounds: 5, seconds: 3, baseline: '' };
const { small, large, rounds, seconds, baseline } = options(import.meta.url, defaults);
const goal = 1.5;
install('wrk');

const codes = new Map();
const relay = await startSink(data => codes.set(/^To: (\S+)/m.exec(data)[1], /^\d{6}/m.exec(data)[0]));

async function send(site, path, type, body) {
  const headers = { Origin: site.site, Authorization: 'Bearer ' + KEY, 'Content-Type': 'application/' + type };
  const response = await ask(site, path, { method: 'POST', headers, body });
  if (response.status >= 400) throw new Error(`${path}: ${response.status}`);
  return response.headers;
}

// Returns the cookies of those who sign in.
async function addMembers(site, count) {
  const cookies = [];
  let next = 0;
  const work = async () => {
    for (let at; (at = next++) < count;) {
      const email = `reader-${at}@members.example`;
      if (at % 10_000 === 0) console.error(`${at} of ${count} accounts`);
      await send(site, '/api/members', 'json', JSON.stringify({ email }));
      if (at % 50) continue;
      const { location } = await send(site, '/_account/sign-in', 'x-www-form-urlencoded', 'email=' + email);
      const headers = await send(site, location, 'x-www-form-urlencoded', 'code=' + codes.get(email));
      cookies.push(headers['set-cookie'].find(cookie => cookie.startsWith('reader=')).split(';')[0]);
    }
  };
  await Promise.all(Array.from({ length: 48 }, work));
  return cookies;
}

async function createCases(name, count, command) {
  const settings = {
    'ConnectionStrings:Smtp': relay,
    'Mail:From': 'news@paper.example',
    'Audience:SignUpsPerHour': count,
    'Site:Tiers:0:Id': 'gold',
    'Site:Tiers:0:Name': 'Gold',
  };
  const site = await launch('deploy/AllInOne', count ? settings : {}, { core: 0, args: ['--no-samples'], command });
  await ready(site);
  const cookies = count ? await addMembers(site, count) : ['reader=' + 'x'.repeat(32)];
  const publish = async (at, restrictedTo) => pathOf(site, await post(site, { ...article(at), restrictedTo }));
  const free = await publish(0);
  // The fast path leaves a request with an unknown header to Kestrel.
  const script = join(site.own, 'cookies.lua');
  writeFileSync(
    script,
    `local cookies, requests, at = { "${cookies.join('", "')}" }, {}, 0
    function init()
      wrk.headers["Bench"] = "1"
      for n, cookie in ipairs(cookies) do wrk.headers["Cookie"] = cookie; requests[n] = wrk.format() end
    end
    function request() at = at % #requests + 1; return requests[at] end`,
  );
  const cases = [{ path: free }, { path: free, script }];
  if (count) {
    cases.push({ path: await publish(1, 'members'), script }, { path: await publish(2, 'gold'), script });
    const page = await ask(site, cases[2].path, { headers: { Cookie: cookies[0] } });
    if (!page.body.includes('Give this article')) throw new Error('A member got the teaser.');
  }
  return { name, site, cases: cases.map(one => ({ ...one, times: [] })) };
}

const sites = [await createCases(`${small} members`, small), await createCases(`${large} members`, large)];
if (baseline) sites.push(await createCases('baseline', 0, ['dotnet', baseline]));
// The first rounds are not counted, so that the processes have compiled their code.
for (let round = -2; round < rounds; round++) {
  console.error(`round ${round + 3} of ${rounds + 2}`);
  for (const { site, cases } of sites)
    for (const { path, script, times } of cases) {
      const { micros, errors } = await load(site, path, { script, seconds });
      if (errors > 0) throw new Error(`${errors} requests for ${path} failed.`);
      if (round >= 0) times.push(micros);
    }
}
table([
  ['µs per request', 'free, fast path', 'free, Kestrel', "member's page", 'asking Audience'],
  ...sites.map(({ name, cases }) => [
    name,
    ...[0, 1, 2, 3].map(at => (cases[at] ? median(cases[at].times).toFixed(1) : '')),
  ]),
]);
console.log(`Load average: ${uptime()}`);
const isMissed = sites.some(({ cases }) => cases[2] && median(cases[2].times) > goal * median(cases[1].times));
process.exit(enforcesGoals && isMissed ? 1 : 0);
