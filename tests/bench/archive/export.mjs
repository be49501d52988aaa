#!/usr/bin/env node
// The export of a site as WXR beside a backup of the same site as one tar file: time, linearity and memory.
//
//   tests/bench/run export [--posts 10000,100000] [--no-build]
//
// Each size is imported into an empty all-in-one site, which is restarted before each download. The time runs from the
// request to the last byte. Memory is the most that the process had resident, without mapped files. The articles have
// no pictures or comments.
//
// The exit code is 1 if the largest export needs 20 % more memory than the smallest, if one of its articles takes more
// than 1.5 times as long, or if an article is missing.
import { createReadStream, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { options, table } from '../edge/servers.mjs';
import { key, machine, site, sleep } from '../ingestion/site.mjs';
import { writePosts } from './posts.mjs';
import { enforcesGoals, shortenInSmokeRun } from '../smoke/mode.mjs';

const chosen = options(import.meta.url, { posts: '10000,100000' });
const downloads = { export: '/api/export/wxr.tar', backup: '/api/backup/archive.tar' };
const faults = [];

async function fill(it, count) {
  const path = join(it.folder, 'posts.xml');
  writePosts(path, 'wordpress', count);
  const request = { method: 'POST', body: createReadStream(path), duplex: 'half' };
  const { id } = await it.api('/api/imports?download=false', request);
  for (const started = Date.now(); Date.now() - started < 3_600_000; await sleep(500)) {
    const job = await it.api(`/api/imports/${id}`);
    if (job.state === 'failed') throw new Error(job.error);
    const search = await it.api(`/api/search?q=${encodeURIComponent(`"report ${count}"`)}`);
    if (job.state === 'done' && search.total > 0) return;
  }
  throw new Error('The import did not end within an hour.');
}

// After a start, Search and Rendering read all that has changed since two minutes before their last check. That work
// must not count as the export's.
async function settle(it) {
  await sleep(shortenInSmokeRun(125) * 1_000);
  await it.kill();
  await it.start(900);
  await sleep(shortenInSmokeRun(15) * 1_000);
}

function readOwnMemory(it) {
  const status = readFileSync(`/proc/${it.process.pid}/status`, 'utf8');
  return status.match(/RssAnon:\s+(\d+)/)[1] / 1024;
}

async function measure(it, path) {
  await it.kill();
  await it.start();
  await sleep(shortenInSmokeRun(15) * 1_000);
  const idle = readOwnMemory(it);
  let most = idle;
  const sampling = setInterval(() => (most = Math.max(most, readOwnMemory(it))), 50);
  try {
    const started = Date.now();
    const headers = { Authorization: `Bearer ${key}` };
    const response = await fetch(it.address + path, { headers, signal: AbortSignal.timeout(3_600_000) });
    if (!response.ok) throw new Error(`${path}: ${response.status} ${await response.text()}`);
    let bytes = 0;
    for await (const chunk of response.body) bytes += chunk.length;
    return { megabytes: bytes / 1e6, seconds: (Date.now() - started) / 1000, idle, most };
  } finally {
    clearInterval(sampling);
  }
}

const runs = [];
for (const count of chosen.posts.split(',').map(Number)) {
  const it = await site();
  try {
    await fill(it, count);
    await settle(it);
    for (const [name, path] of Object.entries(downloads)) {
      const run = { name, count, ...(await measure(it, path)) };
      console.log(`${name}, ${count} articles: ${run.seconds} s`);
      runs.push(run);
    }
    const { published } = await it.api('/api/export/status');
    if (published !== count) faults.push(`${published} of ${count} articles were exported`);
  } finally {
    await it.kill();
    rmSync(it.folder, { recursive: true });
  }
}

const exports = runs.filter(run => run.name === 'export');
const smallest = exports[0];
const largest = exports.at(-1);
if (enforcesGoals) {
  if (largest.most > 1.2 * smallest.most) faults.push('memory grows with the archive');
  if (largest.seconds / largest.count > (1.5 * smallest.seconds) / smallest.count) faults.push('time is not linear');
}
console.log(machine());
table([
  ['articles', 'file MB', 's', 'a second', 'most MB', 'MB above idle'],
  ...runs.map(run => [
    `${run.name}, ${run.count}`,
    run.megabytes,
    run.seconds,
    run.count / run.seconds,
    Math.round(run.most),
    Math.round(run.most - run.idle),
  ]),
]);
for (const fault of faults) console.log(`MISSED: ${fault}`);
process.exitCode = faults.length > 0 ? 1 : 0;
