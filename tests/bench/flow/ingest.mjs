#!/usr/bin/env node
// Articles per second from the request until they are searchable and visible, with CPU time and memory of each process.
//
//   tests/bench/run ingest [--shape one|distributed|both] [--articles 20000] [--batch 250] [--senders 1] [--ahead 4000]
//                          [--corpora FOLDER] [--cores 0,1] [--profile SECONDS] [--release FOLDER] [--no-build]
//
//   --release  the programs that tests/release/setup has built; their all-in-one site is measured as a reference
//
// Everything runs on the given cores, the sender included. The articles are made from the Reuters newswire, see
// reuters.mjs. The sender waits while more than --ahead articles are not visible yet. The time ends with the last
// receipt. Then search must find every article, and random pages must load. Memory is printed ten times, with and
// without mapped files, and the disk space of each store at the end. nginx's CPU time per request, before and after,
// shows how fast the machine was.
//
// --corpora is $BROADSHEET_CORPORA by default. The distributed mode needs tests/backing/setup's folder in
// $BROADSHEET_TEST_BACKING.
import { mkdirSync, readFileSync, readdirSync } from 'node:fs';
import { execFileSync, spawn } from 'node:child_process';
import { join, resolve } from 'node:path';
import {
  folder,
  freePort,
  install,
  median,
  options,
  owned,
  pause,
  resident,
  root,
  start,
  stop,
  table,
  until,
  uptime,
  yardstick,
} from '../edge/servers.mjs';
import { builtPrograms } from '../edge/services.mjs';
import { reuters } from './reuters.mjs';

const { shape, articles, batch, senders, ahead, corpora, cores, profile, warm, release } = options(import.meta.url, {
  shape: 'both',
  articles: 20_000,
  batch: 250,
  senders: 1,
  ahead: 4_000,
  corpora: process.env.BROADSHEET_CORPORA ?? '',
  cores: '0,1',
  profile: 0,
  warm: 2_000,
  release: '',
});
const KEY = 'key-of-the-bench-0123456789abcdef';
const collection = reuters(corpora);
install('nginx', 'wrk');

// Processor time of a process and all its descendants, in seconds.
function cpuOfTree(id) {
  const stats = new Map();
  for (const pid of readdirSync('/proc').filter(name => /^\d+$/.test(name)))
    try {
      const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
        .replace(/^.*\) /, '')
        .split(' ');
      stats.set(Number(pid), { parent: Number(fields[1]), ticks: Number(fields[11]) + Number(fields[12]) });
    } catch {}
  const sum = pid =>
    (stats.get(pid)?.ticks ?? 0) +
    [...stats].filter(([, one]) => one.parent === pid).reduce((all, [child]) => all + sum(child), 0);
  return sum(id) / 100;
}

const program = (project, port, own, settings) => {
  const name = project.split('/').at(-1);
  return start(
    'dotnet',
    [
      join(root, project, `bin/Release/net11.0/Broadsheet.${name[0].toUpperCase()}${name.slice(1)}.dll`),
      '--urls',
      `http://127.0.0.1:${port}`,
      '--Data',
      join(own, name),
      `--Ingestion:ApiKey=${KEY}`,
      '--Ingestion:Samples=',
      ...settings,
    ],
    { core: cores, cwd: own, quiet: !process.env.BENCH_VERBOSE },
  );
};
const ready = port => fetch(`http://127.0.0.1:${port}/health/ready`).then(answer => answer.ok);

async function oneProcess(programs) {
  const own = folder('ingest-one'),
    port = await freePort();
  const site = start(
    'dotnet',
    [
      resolve(programs, 'Broadsheet.AllInOne.dll'),
      '--no-samples',
      '--urls',
      `http://127.0.0.1:${port}`,
      '--Data',
      join(own, 'data'),
      `--Site:Address=http://127.0.0.1:${port}`,
      `--Ingestion:ApiKey=${KEY}`,
    ],
    { core: cores, cwd: own, quiet: !process.env.BENCH_VERBOSE },
  );
  await until('the site', () => ready(port));
  return { port, processes: { 'one process': site }, data: join(own, 'data') };
}

async function distributed() {
  const own = folder('ingest-many'),
    backing = process.env.BROADSHEET_TEST_BACKING,
    processes = {};
  if (!backing) throw new Error('BROADSHEET_TEST_BACKING is not set; tests/backing/setup FOLDER makes it.');
  const ports = {};
  // The broker also uses the three ports after its own.
  for (const name of ['mongodb', 'ingestion', 'storage', 'search', 'rendering', 'gateway'])
    ports[name] = await freePort();
  ports.rabbitmq = 20_000 + Math.floor(Math.random() * 10_000);
  for (const kind of ['rabbitmq', 'mongodb']) {
    mkdirSync(join(own, kind));
    processes[kind] = start(join(root, 'tests/backing/run'), [backing, join(own, kind), kind, String(ports[kind])], {
      core: cores,
      cwd: own,
    });
  }
  const { connect } = await import('node:net');
  const answers = port =>
    new Promise((done, failed) => {
      const socket = connect(port, '127.0.0.1', () => {
        socket.destroy();
        done(true);
      });
      socket.on('error', failed);
    });
  for (const kind of ['rabbitmq', 'mongodb']) await until(kind, () => answers(ports[kind]), 120);
  const settings = [
    `--ConnectionStrings:RabbitMQ=amqp://guest:guest@127.0.0.1:${ports.rabbitmq}`,
    `--ConnectionStrings:MongoDB=mongodb://127.0.0.1:${ports.mongodb}/?directConnection=true`,
    `--Site:Address=http://127.0.0.1:${ports.gateway}`,
    '--Services:Token=service-token-of-the-benches-0123456789',
    ...['ingestion', 'storage', 'search', 'rendering'].map(
      name => `--Services:${name}=http://127.0.0.1:${ports[name]}`,
    ),
  ];
  for (const name of ['ingestion', 'storage', 'search', 'rendering', 'gateway'])
    processes[name] = program(
      name === 'gateway' ? name : 'services/' + name[0].toUpperCase() + name.slice(1),
      ports[name],
      own,
      settings,
    );
  for (const name of ['ingestion', 'storage', 'search', 'rendering', 'gateway'])
    await until(name, () => ready(ports[name]), 120);
  return { port: ports.gateway, processes, data: own };
}

const api = async (port, path, request = {}) => {
  const answer = await fetch(`http://127.0.0.1:${port}${path}`, {
    ...request,
    headers: { Authorization: 'Bearer ' + KEY, ...request.headers },
  });
  if (!answer.ok) throw new Error(`${path}: ${answer.status} ${await answer.text()}`);
  return answer;
};
const receipts = async (port, id) => (await api(port, `/api/articles/${id}`)).json();
const isDone = it => it.visible && it.indexed && it.waiting === 0;

async function post(port, from, count) {
  const lines = Array.from({ length: count }, (_, at) => collection.article(from + at)).join('\n');
  const answer = await api(port, '/api/articles', {
    method: 'POST',
    headers: { 'Content-Type': 'application/x-ndjson' },
    body: lines,
  });
  return (await answer.text())
    .trim()
    .split('\n')
    .map(line => {
      const { id, status, detail } = JSON.parse(line);
      if (status !== 202) throw new Error(detail);
      return id;
    });
}

// Each sender waits until the article that it sent --ahead articles ago is visible.
async function send(port, from, count, each) {
  const ids = [];
  let next = 0;
  const sender = async () => {
    while (next < count) {
      const at = next;
      next += batch;
      ids.push(...(await post(port, from + at, Math.min(batch, count - at))));
      each?.(ids.length);
      const before = ids.at(-ahead - 1);
      if (before) await until('what was sent before', async () => isDone(await receipts(port, before)), 300);
    }
  };
  await Promise.all(Array.from({ length: senders }, sender));
  return ids;
}

async function allDone(port, ids) {
  const sample =
    ids.length <= 5_000
      ? ids
      : ids.filter((_, at) => at % Math.ceil(ids.length / 4_000) === 0 || at >= ids.length - 1_000);
  await until('the last article', async () => isDone(await receipts(port, ids.at(-1))), 300);
  let last = 0;
  for (const id of sample) {
    let its;
    await until(id, async () => isDone((its = await receipts(port, id))), 300);
    last = Math.max(last, Date.parse(its.visible), Date.parse(its.indexed));
  }
  return last;
}

async function measure(name, make) {
  const { port, processes, data } = await make();
  const warmed = await send(port, 0, warm);
  await allDone(port, warmed);
  const page = await (await api(port, '/articles/' + warmed[0])).text(),
    nginx = await yardstick(page),
    micros = [];
  const measured = async () => {
    await pause(2_000);
    for (let at = 0; at < 3; at++) micros.push(await nginx());
  };
  await measured();
  const usage = () => ({
    ...Object.fromEntries(Object.entries(processes).map(([part, process_]) => [part, cpuOfTree(process_.pid)])),
    'this program': process.cpuUsage().user / 1e6 + process.cpuUsage().system / 1e6,
  });
  const memory = () =>
    Object.fromEntries(
      Object.entries(processes)
        .filter(([part]) => !['rabbitmq', 'mongodb'].includes(part))
        .flatMap(([part, process_]) => [
          [part, resident(process_)],
          [part + ', of it its own', owned(process_)],
        ]),
    );
  const before = usage(),
    began = Date.now(),
    memories = [];
  if (profile > 0)
    for (const [part, process_] of Object.entries(processes).filter(
      ([part]) => !['rabbitmq', 'mongodb'].includes(part),
    ))
      spawn(
        'dotnet-trace',
        [
          'collect',
          '-p',
          String(process_.pid),
          '--profile',
          'dotnet-sampled-thread-time',
          '--duration',
          `00:00:00:${String(profile).padStart(2, '0')}`,
          '-o',
          `/tmp/ingest-${part.replace(' ', '-')}.nettrace`,
        ],
        { stdio: 'ignore' },
      );
  let next = 0;
  const ids = await send(port, warm, articles, sent => {
    if (sent >= next) {
      memories.push([sent, memory()]);
      next += articles / 10;
      console.log(`  ${name}: ${sent} sent after ${((Date.now() - began) / 1000).toFixed(0)} s`);
    }
  });
  const waited = Date.now();
  await until('the last article', async () => isDone(await receipts(port, ids.at(-1))), 600);
  const after = usage(),
    seconds = ((await allDone(port, ids)) - began) / 1000;
  const found = (await (await api(port, '/api/search?q=')).json()).total;
  if (found !== warm + articles) console.log(`  search has ${found} articles instead of ${warm + articles}`);
  for (let at = 0; at < 50; at++) await api(port, '/articles/' + ids[Math.floor(Math.random() * ids.length)]);
  const load = uptime();
  await measured();
  const disk = readdirSync(data).map(name => [
    name,
    Number(execFileSync('du', ['-sm', join(data, name)], { encoding: 'utf8' }).split('\t')[0]),
  ]);
  stop(...Object.values(processes));
  console.log(
    `\n${name}: ${articles} articles in ${seconds.toFixed(1)} s (posted in ${((waited - began) / 1000).toFixed(1)} s): ${(articles / seconds).toFixed(0)} a second; load ${load}; nginx takes ${median(micros).toFixed(1)} µs for a request (before and after: ${micros.map(one => one.toFixed(1)).join(', ')})`,
  );
  table([
    ['', 'CPU s', 'ms per article', 'share of two cores'],
    ...Object.keys(before).map(part => [
      part,
      after[part] - before[part],
      ((after[part] - before[part]) * 1000) / articles,
      (((after[part] - before[part]) / seconds / 2) * 100).toFixed(0) + ' %',
    ]),
    [
      'all',
      ...(all => [all, (all * 1000) / articles, ((all / seconds / 2) * 100).toFixed(0) + ' %'])(
        Object.keys(before).reduce((sum, part) => sum + after[part] - before[part], 0),
      ),
    ],
  ]);
  table([
    ['resident MB after', ...memories.map(([sent]) => String(sent))],
    ...Object.keys(memories[0][1]).map(part => [part, ...memories.map(([, its]) => Math.round(its[part]).toString())]),
  ]);
  table([['MB on disk', ''], ...disk.filter(([, size]) => size > 1).map(([name, size]) => [name, String(size)])]);
}

if (shape !== 'distributed') await measure('One process', () => oneProcess(builtPrograms));
if (release) await measure('One process of the release', () => oneProcess(release));
if (shape !== 'one') await measure('Distributed', distributed);
process.exit(0);
