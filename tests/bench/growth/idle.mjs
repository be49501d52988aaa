#!/usr/bin/env node
// What an idle distributed site costs, and how late its embargoes end.
//
//   tests/bench/run idle [--seconds 120] [--embargoes 7] [--baseline FOLDER] [--no-build]
//
// Each of the seven programs runs once, with RabbitMQ and MongoDB. After a minute, MongoDB's operations are counted,
// the drivers' heartbeats included. Then articles are sent with embargoes, and a reader asks for each until it is
// there. FOLDER has the programs of another build, whose site runs at the same time on servers of its own. Exits with 1
// if this build makes more than a third of its operations.
import { median, options, pause, resident, table, until, uptime } from '../edge/servers.mjs';
import { article, ask, pathOf, post } from '../edge/platform.mjs';
import { builtPrograms, startServices } from '../edge/services.mjs';
import { changeStores } from './archive.mjs';
import { enforcesGoals, shortenInSmokeRun } from '../smoke/mode.mjs';

const { seconds, embargoes, baseline } = options(import.meta.url, { seconds: 120, embargoes: 7, baseline: '' });

async function open(name, programs) {
  const { gateway, servers, mongodb } = await startServices(programs);
  await pathOf(gateway, await post(gateway, article(0)));
  console.error(`${name} is ready`);
  return { name, gateway, servers, mongo: { url: mongodb.address } };
}

async function countOperationsPerMinute(site) {
  const before = Number(await changeStores(site, 'count-operations'));
  const began = performance.now();
  await pause(seconds * 1_000);
  const after = Number(await changeStores(site, 'count-operations'));
  return ((after - before) * 60_000) / (performance.now() - began);
}

// The embargoes end at uneven times, so that none keeps step with a timer of the site.
async function measureDelay({ gateway }, at) {
  const end = Date.now() + 3_000 + at * 4_370;
  const id = await post(gateway, { ...article(at + 1), embargo: new Date(end).toISOString() });
  await pause(end - Date.now());
  await until('the end of an embargo', async () => (await ask(gateway, `/articles/${id}`)).status === 302, 60, 10);
  return Date.now() - end;
}

async function measure(site) {
  await pause(shortenInSmokeRun(60) * 1_000);
  const operations = await countOperationsPerMinute(site);
  const memory = site.servers.reduce((sum, server) => sum + resident(server.process), 0);
  const delays = await Promise.all(Array.from({ length: embargoes }, (_, at) => measureDelay(site, at)));
  return { name: site.name, operations, memory, delays };
}

const sites = [await open('this build', builtPrograms)];
if (baseline) sites.push(await open('baseline', baseline));
const results = await Promise.all(sites.map(measure));
table([
  ['', 'operations a minute', 'resident MiB', 'embargo late by ms, median', 'most'],
  ...results.map(({ name, operations, memory, delays }) => [
    name,
    operations,
    memory,
    median(delays),
    Math.max(...delays),
  ]),
]);
console.log(`Load average: ${uptime()}`);
process.exit(enforcesGoals && baseline && results[0].operations > results[1].operations / 3 ? 1 : 0);
