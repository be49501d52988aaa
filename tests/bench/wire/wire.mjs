#!/usr/bin/env node
// The data folder over 90 simulated days of a polled wire with 30 days' retention, beside the same wire without one;
// the cost of an unread picture beside its download; and the wait of a picture's first reader. All-in-one.
//
//   tests/bench/run wire --photos FOLDER [--items 1] [--days 90] [--no-build]
//
//   --photos   a folder of JPEG photographs, used in turn; each item gets a file of its own
//   --items    items a day. A third run has ten times as many
import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { install, median, options } from '../edge/servers.mjs';
import { machine, root, site, sleep, table } from '../ingestion/site.mjs';

const { photos, items, days } = options(import.meta.url, { photos: '', items: 1, days: 90 });
if (!photos) throw new Error('Give a folder of photographs with --photos.');
install('sqlite3');
const files = readdirSync(photos)
  .filter(name => /\.jpe?g$/i.test(name))
  .map(name => readFileSync(join(photos, name)));
const HOOK = join(root, 'tests/bench/wire/bin/Release/net11.0/Broadsheet.Bench.Wire.dll');
// As in StartupHook.cs.
const STEP_DAYS = 5;
let written = 0;
const WORDS = Array.from({ length: 5000 }, (_, number) => hash('sha1', `word ${number}`).slice(0, 6));
const chooseWord = () => WORDS[hash('sha1', `${written++}`, 'buffer').readUInt32BE() % WORDS.length];
const write = count => Array.from({ length: count }, chooseWord).join(' ');

let listed = [];
const feed = createServer((request, response) => {
  const number = parseInt(request.url.slice(1));
  response.setHeader('Content-Type', isNaN(number) ? 'application/feed+json' : 'image/jpeg');
  response.setHeader('Connection', 'close');
  if (isNaN(number)) response.end(JSON.stringify({ version: 'https://jsonfeed.org/version/1.1', items: listed }));
  // Bytes after the end of a JPEG give it another id.
  else response.end(Buffer.concat([files[number % files.length], Buffer.from(`${number}`)]));
}).listen(0, '127.0.0.1');
await once(feed, 'listening');
const address = `http://127.0.0.1:${feed.address().port}/`;

// Allocated bytes, without SQLite's logs and the ballast, which have fixed limits.
function measure(path) {
  const stat = statSync(path, { throwIfNoEntry: false });
  if (!stat || path.endsWith('-wal') || path.endsWith('ballast')) return 0;
  const children = stat.isDirectory() ? readdirSync(path) : [];
  return children.reduce((sum, name) => sum + measure(join(path, name)), stat.blocks * 512);
}

// A request may time out while the site is busy with pictures, so it is repeated.
async function waitFor(what, isDone) {
  for (let attempt = 0; !(await isDone().catch(error => console.error(error.message))); attempt++) {
    if (attempt > 1200) throw new Error(`Waited in vain for ${what}.`);
    await sleep(400);
  }
}

async function withWire(retentionDays, work) {
  listed = [];
  const it = await site({ DOTNET_STARTUP_HOOKS: HOOK, Ingestion__Pictures__Patience: '00:10:00' });
  try {
    const body = JSON.stringify({ name: 'Wire', address, language: 'en', policy: 'review-doubtful', retentionDays });
    it.source = '/api/sources/' + (await it.api('/api/sources', { method: 'POST', body })).id;
    await work(it);
  } finally {
    await it.kill();
    rmSync(it.folder, { recursive: true });
  }
}

// Returns the stored articles.
async function deliver(it, first, count) {
  listed = Array.from({ length: count }, (_, index) => ({
    id: `item-${first + index}`,
    title: `Batch ${first}: ${write(8)}`,
    content_text: write(400),
    image: `${address}${first + index}.jpg`,
  }));
  await waitFor('the poll', async () => !(await it.api(it.source + '/poll', { method: 'POST' })).error);
  let stored;
  await waitFor('the items', async () => {
    const { articles } = await it.api(`/api/articles?order=newest&limit=${count}`);
    stored = articles.filter(article => article.headline.startsWith(`Batch ${first}:`));
    return stored.length === count;
  });
  return stored;
}

async function timeReader(it, id) {
  const started = performance.now();
  const response = await fetch(`${it.address}/media/${id}/960.webp`);
  if (!response.ok) throw new Error(`Picture ${id}: ${response.status}`);
  await response.arrayBuffer();
  return performance.now() - started;
}

async function measurePictures(it) {
  const ids = [];
  for (const number of files.keys()) {
    const [item] = await deliver(it, number, 1);
    ids.push((await it.api('/api/articles/' + item.id)).article.pictures[0].mediaId);
  }
  const costs = ids.map((id, number) => measure(join(it.data, 'media', id.slice(0, 2), id)) / files[number].length);
  const first = [];
  const second = [];
  for (const id of ids) {
    first.push(await timeReader(it, id));
    second.push(await timeReader(it, id));
  }
  const describe = values => `median ${median(values).toFixed(2)}, at most ${Math.max(...values).toFixed(2)}`;
  table([
    [`${files.length} unread pictures, times their downloads`, describe(costs)],
    ['first reader of 960.webp, ms', describe(first)],
    ['second reader, ms', describe(second)],
  ]);
}

async function measureGrowth(it, perDay, retentionDays) {
  console.log(`Items a day: ${perDay}, kept for ${retentionDays ? `${retentionDays} days` : 'ever'}`);
  for (let day = STEP_DAYS; day <= days; day += STEP_DAYS) {
    await deliver(it, (day - STEP_DAYS) * perDay, STEP_DAYS * perDay);
    it.process.kill('SIGWINCH');
    await sleep(200);
    if (retentionDays)
      await waitFor('the expiry', async () => !(await it.api(`${it.source}/expiry?days=${retentionDays}`)).expiring);
    if (day % 15 > 0) continue;
    // The last item's files go after its tombstone.
    await sleep(1000);
    for (const name of readdirSync(it.data).filter(name => name.endsWith('.db')))
      execFileSync('sqlite3', ['-cmd', '.timeout 10000', join(it.data, name), 'PRAGMA wal_checkpoint(FULL)']);
    const all = measure(it.data) / 1e6;
    const media = measure(join(it.data, 'media')) / 1e6;
    table([[`day ${day}`, `${all.toFixed(1)} MB, of which ${(all - media).toFixed(1)} MB are not pictures`]]);
  }
}

console.log(machine());
await withWire(0, measurePictures);
await withWire(0, it => measureGrowth(it, items, 0));
await withWire(30, it => measureGrowth(it, items, 30));
await withWire(30, it => measureGrowth(it, items * 10, 30));
feed.close();
