#!/usr/bin/env node
// Mails a second of a newsletter, beside a bare MailKit loop with the same message, signing, connections and sink.
//
//   tests/bench/run mail [--small 10000] [--large 100000] [--baseline PROGRAM] [--no-build]
//
// An all-in-one site imports a list, restarts, and mails an article of 600 words to a sink on loopback. Meanwhile a
// reader requests a cached page 100 times a second. Exits with 1 if a rate is below half the loop's. Afterwards an
// administrator finds an address and opens Newsletters. PROGRAM is Broadsheet.AllInOne.dll of another build.
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { cpu, folder, options, pause, resident, root, start, table, until, uptime } from '../edge/servers.mjs';
import { article, launch, percentile, publish, ready } from '../edge/platform.mjs';
import { measure as measureCpu } from '../growth/measure.mjs';
import { post, signIn } from '../newsroom/session.mjs';
import { importReaders } from './readers.mjs';
import { startSink } from './sink.mjs';
import { enforcesGoals, shortenInSmokeRun } from '../smoke/mode.mjs';

const { small, large, baseline } = options(import.meta.url, { small: 10_000, large: 100_000, baseline: '' });
const connections = 4,
  quietSeconds = shortenInSmokeRun(20),
  patienceSeconds = 1800;
const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
const dkimKey = privateKey.export({ type: 'pkcs8', format: 'der' }).toString('base64');

const costs = [];
let got;
const relay = await startSink(data => {
  got.first ??= performance.now();
  Object.assign(got, { count: got.count + 1, last: performance.now(), sample: data });
});
const getRate = () => ((got.count - 1) * 1000) / (got.last - got.first);

// The reader has a thread of its own, so that the sink's work is not in its times.
async function measureReader(url, during) {
  const worker = new Worker(new URL('reader.mjs', import.meta.url), { workerData: url });
  await during();
  worker.postMessage('stop');
  const [times] = await once(worker, 'message');
  await worker.terminate();
  return percentile(times, 0.99);
}

async function measurePage(site, request) {
  const times = [];
  const operation = { run: async () => (await request()).text() };
  for (let round = 0; round < 40; round++) times.push((await measureCpu({ processes: [site.process] }, operation)).cpu);
  return percentile(times.slice(20), 0.5);
}

async function measure(count, other) {
  const how = { args: ['--no-samples'], command: other && ['dotnet', other] };
  const settings = {
    'ConnectionStrings:Smtp': relay,
    'Mail:From': 'news@paper.example',
    'Mail:DkimKey': dkimKey,
    'Audience:Connections': connections,
    'Site:Newsletters:0:Id': 'bench',
    'Site:Newsletters:0:Name': 'Bench',
  };
  let site = await launch('deploy/AllInOne', settings, how);
  await ready(site);
  const cookie = await signIn(site);
  const [id] = await publish(site, [article(1, { words: 600 })]);
  await importReaders(site, count, cookie);
  // The memory of the import must not count.
  site.process.kill();
  await once(site.process, 'exit');
  site = await launch('deploy/AllInOne', settings, { ...how, own: site.own, port: site.port });
  await ready(site);
  await measureReader(site.site, () => pause(quietSeconds * 1000));
  const quiet = await measureReader(site.site, () => pause(quietSeconds * 1000));

  got = { count: 0 };
  let memory = 0;
  const cpuBefore = cpu(site.process);
  await post(site, '/newsroom/newsletters/send', new URLSearchParams({ article: id, newsletter: 'bench' }), cookie);
  const isSent = () => {
    memory = Math.max(memory, resident(site.process));
    return got.count >= count;
  };
  const busy = await measureReader(site.site, () => until('all mails', isSent, patienceSeconds, 1000));
  const cpuPerMail = ((cpu(site.process) - cpuBefore) * 1000) / count;
  const url = '/newsroom/newsletters';
  const search = new URLSearchParams({ q: `${count - 1}@readers.example` });
  const finding = await measurePage(site, () => post(site, url + '/readers', search, cookie));
  const opening = await measurePage(site, () => fetch(site.site + url, { headers: cookie }));
  costs.push([`${count}${other ? ', baseline' : ''}`, getRate(), cpuPerMail, memory, finding, opening]);
  if (other) return site.process.kill();
  const [rate, sample] = [getRate(), join(folder('mail'), 'sample.eml')];
  writeFileSync(sample, got.sample.slice(0, -'.\r\n'.length), 'latin1');

  got = { count: 0 };
  const program = join(root, 'tests/bench/mail/bin/Release/net11.0/Broadsheet.Bench.Mail.dll');
  const loop = start('dotnet', [program, sample, new URL(relay).port, count, connections, dkimKey].map(String));
  const beside = await measureReader(site.site, () => once(loop, 'exit'));
  if (got.count !== count) throw new Error(`The loop sent ${got.count} of ${count} mails.`);
  site.process.kill();
  if (enforcesGoals && rate < getRate() / 2) process.exitCode = 1;
  return [count, rate, getRate(), rate / getRate(), memory, quiet, busy, beside];
}

const rates = [];
for (const count of [small, large]) {
  rates.push(await measure(count));
  if (baseline) await measure(count, baseline);
}
table([
  ['readers', 'mails/s', 'bare loop', 'ratio', 'peak MiB', 'p99 ms: idle', 'sending', 'beside the loop'],
  ...rates,
]);
table([['readers', 'mails/s', 'CPU ms a mail', 'peak MiB', 'CPU ms: find an address', 'open Newsletters'], ...costs]);
console.log('Load average: ' + uptime());
process.exit();
