// Seeds and starts an all-in-one site with a large archive. One day of articles goes through the API; Bench.Growth then
// copies their rows to earlier days.
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { freePort, root, start, until } from '../edge/servers.mjs';
import { KEY, article, ask, launch, publish, rest } from '../edge/platform.mjs';

export const articlesPerDay = 1_000;
export const patienceSeconds = 1_800;
const storeTool = join(root, 'tests/bench/growth/bin/Release/net11.0/Broadsheet.Bench.Growth.dll');

export const shortArticle = (at, guid) => ({
  ...article(at, { words: 1, guid }),
  standfirst: undefined,
  firstPublished: undefined,
  updated: undefined,
  body: `<p>Text ${guid ?? at}.</p>`,
});

// Sends a request with the API key, and fails unless it succeeds.
export async function api(site, path, body, options = {}) {
  const { method = body ? 'POST' : 'GET', type = 'application/json', key = KEY } = options;
  const headers = { Authorization: 'Bearer ' + key, 'Content-Type': type };
  const response = await ask(site, path, { method, headers, body });
  if (response.status >= 300) throw new Error(`${path}: ${response.status} ${response.body.toString().slice(0, 300)}`);
  return response.body.toString();
}

export const untilVisible = (site, id) =>
  until(
    `article ${id} to be visible`,
    async () => JSON.parse(await api(site, `/api/articles/${id}`)).visible,
    patienceSeconds,
  );

// Publishes one more article in the lists of the first, and waits for its page.
export async function postArticle(site, fields = {}) {
  const guid = randomUUID();
  const sent = JSON.stringify({ ...shortArticle(0, guid), headline: 'News ' + guid, ...fields });
  const { id } = JSON.parse(await api(site, '/api/articles', sent));
  await untilVisible(site, id);
  return id;
}

// Runs a .NET program and returns its output.
export async function runProgram(program, args, { showsOutput = false } = {}) {
  const running = promisify(execFile)('dotnet', [program, ...args]);
  const end = () => running.child.kill('SIGKILL');
  process.once('exit', end);
  if (showsOutput) running.child.stdout.pipe(process.stdout);
  return (await running.finally(() => process.off('exit', end))).stdout;
}

// Runs a command of Bench.Growth on a site's databases.
export const changeStores = (site, command, args = [], options = {}) =>
  runProgram(storeTool, [command, site.mongo?.url ?? join(site.own, 'data'), ...args], options);

export async function shutDown(process_) {
  process_.kill('SIGTERM');
  await once(process_, 'exit');
}

// A server for each site, so that its CPU time belongs to that site.
export async function startMongo(own) {
  const cache = process.env.BROADSHEET_TEST_CACHE ?? '/var/tmp/broadsheet-tests';
  const program = join(process.env.BROADSHEET_TEST_BACKING ?? join(cache, 'backing'), 'bin/mongod');
  if (!existsSync(program))
    throw new Error('There is no MongoDB: run tests/backing/setup FOLDER and set BROADSHEET_TEST_BACKING=FOLDER.');
  const [port, data] = [await freePort(), join(own, 'mongodb')];
  mkdirSync(data, { recursive: true });
  const settings = `--port ${port} --bind_ip 127.0.0.1 --nounixsocket --wiredTigerCacheSizeGB 2`.split(' ');
  const quiet = ['--setParameter', 'diagnosticDataCollectionEnabled=false'];
  const process_ = start(program, ['--dbpath', data, ...settings, ...quiet]);
  const listens = () => once(connect(port, '127.0.0.1').end(), 'connect').then(() => true);
  await until('MongoDB', listens, patienceSeconds);
  return { process: process_, url: `mongodb://127.0.0.1:${port}/?directConnection=true` };
}

export async function startSite(own, mongo, program, moreSettings = {}) {
  const settings = {
    ...moreSettings,
    // The site expires no receipts itself, so that the benchmark has some left.
    'Ingestion:ReceiptRetention': '3650.00:00:00',
    // For the first count of a list on a busy machine.
    'Gateway:RenderTimeLimit': '00:05:00',
  };
  if (mongo) settings['ConnectionStrings:MongoDB'] = mongo.url;
  const site = await launch('deploy/AllInOne', settings, { own, args: ['--no-samples'], command: ['dotnet', program] });
  const hasEnded = () => site.process.exitCode !== null || site.process.signalCode !== null;
  const isReady = async () => (await ask(site, '/health/ready')).status === 200;
  await until('the site to start', async () => hasEnded() || (await isReady()), patienceSeconds, 250);
  if (hasEnded()) throw new Error(`The site in ${own} did not start. BENCH_LOG=1 shows its log.`);
  return { ...site, mongo, processes: { site: site.process, ...(mongo ? { mongo: mongo.process } : {}) } };
}

// Seeds the folder unless an earlier run has. Returns its MongoDB, if it has one.
export async function seed(own, store, count, program) {
  const done = join(own, 'seeded');
  if (!existsSync(done)) rmSync(own, { recursive: true, force: true });
  mkdirSync(own, { recursive: true });
  const mongo = store === 'mongodb' ? await startMongo(own) : null;
  if (existsSync(done)) return mongo;
  const site = await startSite(own, mongo, program);
  const day = Array.from({ length: articlesPerDay }, (_, at) => shortArticle(at));
  const ids = await publish(site, day, { seconds: patienceSeconds });
  // One in a hundred is corrected, and one in five hundred killed.
  const note = '{"kind": "Correction", "text": "An earlier version had a wrong date."}';
  for (const [at, id] of ids.entries())
    if (at % 100 === 1) await api(site, `/api/articles/${id}/notes`, note);
    else if (at % 500 === 2) await api(site, `/api/articles/${id}/kill`, '{"reason": "Outdated"}');
  for (const id of ids) await untilVisible(site, id);
  await rest(site, patienceSeconds);
  await shutDown(site.process);
  await changeStores(site, 'seed', [String(count / articlesPerDay)], { showsOutput: true });
  writeFileSync(done, '');
  return mongo;
}
