#!/usr/bin/env node
// Time from a finished upload to a playable video, beside the same ffmpeg command alone; the site's memory with a file
// ten times as large; the latency of readers' pages with and without a conversion; and the time for a short clip with
// and without work on the archive. All-in-one.
//
//   tests/bench/run video [--seconds 120] [--rounds 1] [--pages 200] [--no-build]
//
//   --seconds   length of the 1080p clip, which is MPEG-2 at 15 Mbit/s with PCM sound, as a studio exports it
//   --pages     pages that are read with a conversion, and as many without
//
// The large file has the clip's length ten times, in a codec that is only copied, so that the run stays short.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createReadStream, readdirSync, readFileSync, readlinkSync, realpathSync, statSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { article, ask, KEY, oneProcess, pathOf, percentile, publish, rest } from '../edge/platform.mjs';
import { folder, install, median, options, owned, pause, table, until, uptime } from '../edge/servers.mjs';

const { seconds, rounds, pages } = options(import.meta.url, { seconds: 120, rounds: 1, pages: 200 });
install('ffmpeg');
const cwd = folder('video');
const headers = { Authorization: 'Bearer ' + KEY };
const PATIENCE_SECONDS = 3_600;

async function ffmpeg(args) {
  const child = spawn('ffmpeg', args, { cwd, stdio: 'ignore', timeout: PATIENCE_SECONDS * 1000 });
  const [code] = await once(child, 'exit');
  if (code !== 0) throw new Error(`ffmpeg ${args.join(' ')} has ended with ${code}`);
}

async function upload(site, name) {
  const sending = request(site.site + '/api/recordings', { method: 'POST', headers });
  createReadStream(join(cwd, name)).pipe(sending);
  const [response] = await once(sending, 'response');
  const recording = await json(response);
  if (response.statusCode !== 201) throw new Error(recording.detail);
  return recording;
}

// The arguments of the encoder that the site runs in its data folder; null if there is none.
function findCommand(site) {
  for (const pid of readdirSync('/proc').filter(name => /^\d+$/.test(name))) {
    try {
      const args = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0').slice(0, -1);
      const isOwn = readlinkSync(`/proc/${pid}/cwd`).startsWith(realpathSync(join(site.own, 'data/transcoder')));
      if (isOwn && args[0].endsWith('ffmpeg') && args.includes('libx264')) return args.slice(1);
    } catch {
      // The process has ended, or the conversion has not begun.
    }
  }
  return null;
}

const isPlayable = async (site, { url }) => (await ask(site, url, { method: 'HEAD' })).status === 200;
const isIdle = async site =>
  JSON.parse((await ask(site, '/api/recordings/conversions', { headers })).body).pending === 0;
const remove = (site, { id }) => ask(site, `/api/recordings/${id}`, { method: 'DELETE', headers });

async function time(work) {
  const started = performance.now();
  await work();
  return performance.now() - started;
}

// Each path is read twice: first it is rendered, then it comes from the cache.
async function readPages(site, paths) {
  const times = [[], []];
  for (const path of paths) {
    for (const list of times) list.push(await time(() => ask(site, path)));
    await pause(20);
  }
  return times.flatMap(list => [percentile(list, 0.5), percentile(list, 0.99)]);
}

async function measureConversion(site) {
  const recording = await upload(site, 'source');
  let command;
  const ours = await time(async () => {
    await until('ffmpeg', () => (command = findCommand(site)), 60, 250);
    await until('the video', () => isPlayable(site, recording), PATIENCE_SECONDS, 250);
  });
  // That ends the work on the light copy.
  await remove(site, recording);
  await until('the end of ffmpeg', () => !findCommand(site));
  return [ours / 1000, (await time(() => ffmpeg(command))) / 1000];
}

async function measureMemory(site, name) {
  let peak = 0;
  const watch = setInterval(() => (peak = Math.max(peak, owned(site.process))), 50);
  const recording = await upload(site, name);
  await until('the video', () => isPlayable(site, recording), PATIENCE_SECONDS, 250);
  clearInterval(watch);
  await remove(site, recording);
  await until('no conversion', () => isIdle(site));
  return [statSync(join(cwd, name)).size / 1e6, peak];
}

async function measureClip(site) {
  const clip = await upload(site, 'clip.avi');
  const milliseconds = await time(() => until('the clip', () => isPlayable(site, clip), PATIENCE_SECONDS, 50));
  await remove(site, clip);
  return milliseconds / 1000;
}

// The long file arrives as a backup of an earlier release has it, so that it counts as archive work.
async function measureClipBesideArchive(site) {
  const recording = { id: 'a'.repeat(32), type: 'video/mp4', size: statSync(join(cwd, 'source')).size };
  let index = 0;
  for await (const chunk of createReadStream(join(cwd, 'source'), { highWaterMark: 1 << 20 })) {
    const record = { id: `${recording.id}/${index}`, recording, index: index++, content: chunk.toString('base64') };
    await ask(site, '/api/backup/recordings', { method: 'POST', headers, body: JSON.stringify(record) });
  }
  await ask(site, '/api/recordings/conversions', { method: 'POST', headers });
  await until('ffmpeg', () => findCommand(site), 60, 250);
  const seconds = await measureClip(site);
  if (!findCommand(site)) throw new Error('The archive was converted before the clip. Give more --seconds.');
  await remove(site, recording);
  return seconds;
}

console.error('Making the files');
const inputs = length =>
  `-f lavfi -i testsrc2=size=1920x1080:rate=25:duration=${length} -f lavfi -i sine=duration=${length}`;
await ffmpeg(`${inputs(seconds)} -c:v mpeg2video -b:v 15M -c:a pcm_s16le -f mov source`.split(' '));
await ffmpeg(`${inputs(10)} -c:v libx264 -preset ultrafast -b:v 7M -c:a aac part.mov`.split(' '));
await ffmpeg(`-stream_loop ${Math.ceil(seconds / 10) - 1} -i part.mov -c copy usual.mov`.split(' '));
await ffmpeg(`${inputs(5)} -s 640x360 clip.avi`.split(' '));
await ffmpeg('-stream_loop 9 -i usual.mov -c copy large.mov'.split(' '));

const site = await oneProcess();
const paths = [];
const articles = Array.from({ length: 3 * pages }, (_, at) => article(at));
for (const id of await publish(site, articles)) paths.push(await pathOf(site, id));
await readPages(site, paths.slice(0, pages));
await rest(site);

console.error('Reading pages');
const idle = await readPages(site, paths.slice(pages, 2 * pages));
const running = await upload(site, 'source');
await until('ffmpeg', () => findCommand(site), 60, 250);
const busy = await readPages(site, paths.slice(2 * pages));
if (!findCommand(site)) throw new Error('The conversion ended before the last page. Give more --seconds.');
await remove(site, running);
await until('the end of ffmpeg', () => !findCommand(site));

const times = [];
for (let round = 1; round <= rounds; round++) {
  console.error(`Converting, round ${round} of ${rounds}`);
  times.push(await measureConversion(site));
}
console.error('Measuring memory');
const memory = [await measureMemory(site, 'usual.mov'), await measureMemory(site, 'large.mov')];
console.error('Interrupting the archive');
const clips = [await measureClip(site), await measureClipBesideArchive(site)];

const [ours, alone] = [0, 1].map(column => median(times.map(row => row[column])));
console.log(`${seconds} s of 1080p, median of ${rounds} rounds; load ${uptime()}`);
table([
  ['', 'upload to playable s', 'ffmpeg alone s', 'ratio'],
  ['conversion', ours, alone, ours / alone],
]);
table([['', 'idle s', 'during archive work s'], ['clip of 5 s, upload to playable', ...clips]]);
table([['', 'file MB', 'peak memory of the site MiB'], ['usual', ...memory[0]], ['large', ...memory[1]]]);
table([
  ['page ms', 'uncached median', 'uncached 99 %', 'cached median', 'cached 99 %'],
  ['idle', ...idle],
  ['converting', ...busy],
]);
process.exit(0);
