#!/usr/bin/env node
// How promptly many stories with the same embargo appear, and what an article costs on its way in.
//
//   tests/bench/run embargo [--shape one|distributed|both] [--stories 200] [--rounds 5] [--baseline FOLDER]
//                           [--singles 100] [--no-build]
//
// Each round sends the stories under one embargo, and reads from their receipts when the first and the last became
// visible. It then measures the CPU time of the site's programs for five times as many articles as NDJSON, and for
// --singles single ones. FOLDER has the programs of another build, whose site takes turns with this one. The first
// round is left out, and the table has medians.
import { join } from 'node:path';
import { cpu, median, options, pause, stop, table, until, uptime } from '../edge/servers.mjs';
import { KEY, article, ask, launch, pathOf, post, ready, rest } from '../edge/platform.mjs';
import { builtPrograms, startServices } from '../edge/services.mjs';

const { shape, stories, rounds, singles, baseline } = options(import.meta.url, {
  shape: 'both',
  stories: 200,
  rounds: 5,
  singles: 100,
  baseline: '',
});
const headers = { Authorization: `Bearer ${KEY}` };

async function open(mode, build, programs) {
  const name = `${mode}, ${build}`;
  if (mode === 'distributed') {
    const { gateway, servers, rabbitmq, mongodb } = await startServices(programs);
    const processes = servers.map(server => server.process);
    return { name, gateway, processes, others: [rabbitmq.process, mongodb.process], sent: 0, rounds: [] };
  }
  const command = ['dotnet', join(programs, 'Broadsheet.AllInOne.dll')];
  const gateway = await launch('all-in-one', {}, { command, args: ['--no-samples'] });
  await ready(gateway);
  return { name, gateway, processes: [gateway.process], others: [], sent: 0, rounds: [] };
}

async function sendLines(site, count, fields = {}) {
  const lines = Array.from({ length: count }, () => JSON.stringify({ ...article(site.sent++), ...fields }));
  const response = await ask(site.gateway, '/api/articles', {
    method: 'POST',
    headers: { ...headers, 'Content-Type': 'application/x-ndjson' },
    body: lines.join('\n'),
  });
  return response.body
    .toString()
    .trim()
    .split('\n')
    .map(line => JSON.parse(line).id);
}

async function readVisibleTime(site, id) {
  let visible;
  const hasTime = async () => {
    visible = JSON.parse((await ask(site.gateway, `/api/articles/${id}`, { headers })).body).visible;
    return Boolean(visible);
  };
  await until(`the receipt of ${id}`, hasTime, 300, 500);
  return Date.parse(visible);
}

async function measureEmbargo(site) {
  const end = Date.now() + 5_000 + stories * 20;
  const ids = await sendLines(site, stories, { embargo: new Date(end).toISOString() });
  await pause(end - Date.now());
  await readVisibleTime(site, ids.at(-1));
  await rest(site);
  const delays = [];
  for (const id of ids) delays.push((await readVisibleTime(site, id)) - end);
  return [Math.min(...delays), Math.max(...delays)];
}

async function measureCost(site, count, send) {
  const used = () => site.processes.reduce((sum, one) => sum + cpu(one), 0);
  await rest(site);
  const before = used();
  await send();
  await rest(site, 300);
  return ((used() - before) * 1_000) / count;
}

async function measure(site) {
  const delays = await measureEmbargo(site);
  const bulk = await measureCost(site, 5 * stories, async () => {
    await readVisibleTime(site, (await sendLines(site, 5 * stories)).at(-1));
  });
  const single = await measureCost(site, singles, async () => {
    for (let at = 0; at < singles; at++) await pathOf(site.gateway, await post(site.gateway, article(site.sent++)));
  });
  return [...delays, bulk, single];
}

const rows = [['', 'first story, ms', 'last story, ms', 'CPU ms an article, NDJSON', 'single']];
for (const mode of shape === 'both' ? ['one', 'distributed'] : [shape]) {
  const sites = [await open(mode, 'this build', builtPrograms)];
  if (baseline) sites.push(await open(mode, 'baseline', baseline));
  for (let round = 0; round <= rounds; round++)
    for (const site of sites) {
      site.rounds.push(await measure(site));
      console.error(`${site.name}, round ${round}: ${site.rounds.at(-1).map(Math.round).join(' ')}`);
    }
  for (const site of sites) {
    const counted = site.rounds.slice(1);
    rows.push([site.name, ...counted[0].map((_, column) => median(counted.map(round => round[column])))]);
    await stop(...site.processes, ...site.others.filter(Boolean));
  }
}
table(rows);
console.log(`Load average: ${uptime()}`);
process.exit(0);
