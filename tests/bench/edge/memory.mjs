#!/usr/bin/env node
// Peak memory of all-in-one while a crawler reads every page and three photographs of 48 megapixels are uploaded at
// once. Fails if a request fails, or if the peak exceeds 1 GB.
//
//   tests/bench/run memory [--articles 2000] [--no-build]
//
// The peak is the kernel's VmHWM: all resident memory of the process, with the picture decoder and mapped files.
// No limit is set, so the garbage collector has no reason to save.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { article, ask, KEY, oneProcess, pathOf, publish } from './platform.mjs';
import { install, options, owned, pause, table } from './servers.mjs';
import { enforcesGoals } from '../smoke/mode.mjs';

const { articles } = options(import.meta.url, { articles: 2_000 });
install('libjpeg-turbo-progs');
const LIMIT_MEGABYTES = 1_000;
// Up to 80 pages a second. Without pauses, the crawler would take the processor from the uploads.
const CRAWLERS = 8;
const PAUSE_MILLISECONDS = 100;

// A progressive JPEG is the hard case, because its decoder holds the whole picture.
function createPhoto(seed) {
  const pixels = createHash('shake128', { outputLength: 8000 * 6000 * 3 }).update(`${seed}`).digest();
  for (let at = 0; at < pixels.length; at++) pixels[at] = (seed * (at % 24_000)) / 400 + (pixels[at] % 24);
  const input = Buffer.concat([Buffer.from('P6 8000 6000 255\n'), pixels]);
  return execFileSync('cjpeg', ['-progressive', '-quality', '85'], { input, maxBuffer: 1e8 });
}

const photos = [1, 2, 3].map(createPhoto);
const site = await oneProcess();
const rows = [['after', 'peak, MB', 'now without mapped files, MiB']];

function measure(step) {
  const peak = (/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${site.process.pid}/status`, 'utf8'))[1] * 1024) / 1e6;
  rows.push([step, peak, owned(site.process)]);
  return peak;
}

async function expect(status, path, request) {
  const response = await ask(site, path, request);
  if (response.status !== status) throw new Error(`${path}: ${response.status} ${response.body}`);
  return response;
}

async function upload(body) {
  const stored = await expect(201, '/api/media', { method: 'POST', headers: { Authorization: 'Bearer ' + KEY }, body });
  for (const name of ['320.jpg', '640.webp', '1280.avif'])
    await expect(200, `/media/${JSON.parse(stored.body).id}/${name}`);
}

measure('the start');
const texts = Array.from({ length: articles }, (_, number) => article(number));
const ids = await publish(site, texts, { seconds: 900 });
measure(`${articles} articles`);

let pages = 0;
const crawl = isDone =>
  Promise.all(
    Array.from({ length: CRAWLERS }, async () => {
      while (!isDone()) {
        await expect(200, await pathOf(site, ids[pages++ % ids.length]));
        await pause(PAUSE_MILLISECONDS);
      }
    }),
  );
await crawl(() => pages >= ids.length);
measure('a crawl of all pages');

const started = Date.now();
let isUploaded = false;
await Promise.all([crawl(() => isUploaded), Promise.all(photos.map(upload)).then(() => (isUploaded = true))]);
const peak = measure('three uploads during a second crawl');
table(rows);
console.log(`Uploads and renditions took ${Math.round((Date.now() - started) / 1000)} s.`);
process.exit(enforcesGoals && peak > LIMIT_MEGABYTES ? 1 : 0);
