#!/usr/bin/env node
// The import of a WordPress and of a Ghost archive beside that of the same posts as NDJSON: rate, linearity and memory.
//
//   tests/bench/run archive [--posts 10000,100000] [--formats ndjson,wordpress,ghost] [--kill] [--no-build]
//
// Each file goes to an empty all-in-one site. The time runs from the first byte of the upload until search finds every
// post and the last one has its page. NDJSON is sent as "broadsheet import" does, in requests of 500 lines. Memory is
// the most that the process had resident, less what it had when idle. With --kill, each export goes once more to a site
// that is killed halfway; a post is edited after the restart, and the file is then sent a second time.
//
// The exit code is 1 if an export has less than half the rate of NDJSON or needs 300 MB above idle, if a post of the
// largest size takes more than 1.5 times as long as one of the smallest, or if a post is missing or doubled.
import { createReadStream, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { options, table } from '../edge/servers.mjs';
import { key, machine, site, sleep } from '../ingestion/site.mjs';
import { writePosts } from './posts.mjs';
import { enforcesGoals, shortenInSmokeRun } from '../smoke/mode.mjs';

const chosen = options(import.meta.url, { posts: '10000,100000', formats: 'ndjson,wordpress,ghost', kill: false });
const [sizes, formats] = [chosen.posts.split(',').map(Number), chosen.formats.split(',')];
const faults = [];

async function waitFor(what, ask) {
  for (const started = Date.now(); Date.now() - started < 3_600_000; await sleep(200)) {
    const answer = await ask();
    if (answer) return answer;
  }
  throw new Error(`Not seen within an hour: ${what}`);
}

async function sendLines(it, path) {
  let lines = [];
  const send = async () => {
    const headers = { Authorization: `Bearer ${key}`, 'Content-Type': 'application/x-ndjson' };
    const answer = await fetch(`${it.address}/api/articles`, { method: 'POST', headers, body: lines.join('\n') });
    const text = await answer.text();
    if (text.match(/"status":202/g)?.length !== lines.length) throw new Error(text.slice(0, 500));
    lines = [];
  };
  for await (const line of createInterface(createReadStream(path))) if (lines.push(line) === 500) await send();
  if (lines.length > 0) await send();
}

const upload = async (it, path) =>
  (await it.api('/api/imports?download=false', { method: 'POST', body: createReadStream(path), duplex: 'half' })).id;

const waitForJob = (it, id, isMet = job => job.state === 'done') =>
  waitFor('the import', async () => {
    const job = await it.api(`/api/imports/${id}`);
    if (job.state === 'failed') throw new Error(job.error);
    return isMet(job) && job;
  });

// The newest post is the last of the file.
async function waitForReaders(it, count) {
  const last = await waitFor('the last post', async () => {
    const { total, hits } = await it.api(`/api/search?q=${encodeURIComponent(`"report ${count}"`)}`);
    return total > 0 && hits[0];
  });
  await waitFor('its page', async () => (await it.api(`/api/articles/${last.id}`)).visible);
}

async function listIds(it) {
  const ids = [];
  for (let after = ''; after !== null; ) {
    const page = await it.api(`/api/articles?limit=500${after}`);
    ids.push(...page.articles.map(article => article.id));
    after = page.next ? `&after=${page.next}` : null;
  }
  return ids;
}

/** Runs something with an empty site and a file of posts. */
async function withSite(format, count, act) {
  const it = await site();
  try {
    const path = join(it.folder, format);
    writePosts(path, format, count);
    const result = await act(it, path);
    const stored = (await listIds(it)).length;
    if (stored !== count) faults.push(`${format}: ${stored} articles from ${count} posts`);
    return result;
  } finally {
    await it.kill();
    rmSync(it.folder, { recursive: true });
  }
}

const measure = (format, count) =>
  withSite(format, count, async (it, path) => {
    await sleep(shortenInSmokeRun(5) * 1_000);
    // Without mapped files, which the system takes back when it needs the room.
    const own = () => readFileSync(`/proc/${it.process.pid}/status`, 'utf8').match(/RssAnon:\s+(\d+)/)[1] / 1024;
    const [idle, idleOwn, started] = [it.memory().now, own(), Date.now()];
    let mostOwn = idleOwn;
    const sampling = setInterval(() => (mostOwn = Math.max(mostOwn, own())), 100);
    try {
      const job = format === 'ndjson' ? await sendLines(it, path) : await waitForJob(it, await upload(it, path));
      await waitForReaders(it, count);
      return {
        format,
        count,
        megabytes: statSync(path).size / 1e6,
        seconds: (Date.now() - started) / 1000,
        reading: job ? (new Date(job.started) - started) / 1000 : '',
        memory: it.memory().most - idle,
        ownMemory: Math.round(mostOwn - idleOwn),
      };
    } finally {
      clearInterval(sampling);
    }
  });

const interrupt = (format, count) =>
  withSite(format, count, async (it, path) => {
    const id = await upload(it, path);
    const { counts, state } = await waitForJob(it, id, job => job.counts.added >= count / 2);
    await it.kill();
    await it.start();
    const edited = await waitFor('an article', async () => (await it.api('/api/articles?limit=1')).articles[0]?.id);
    await it.api(`/api/articles/${edited}`, { method: 'PATCH', body: JSON.stringify({ headline: 'Edited' }) });
    await waitForJob(it, id);
    const again = (await waitForJob(it, await upload(it, path))).counts;
    const isKept = (await it.api(`/api/articles/${edited}`)).article.headline === 'Edited';
    if (!isKept || again.added + again.updated > 0) faults.push(`${format}: the second import changed the site`);
    console.log(
      `${format}: killed at ${counts.added} of ${count} posts (${state}). Sent again: ${again.added} added, ` +
        `${again.skipped} left alone, the edit ${isKept ? 'stays' : 'IS LOST'}.`,
    );
  });

const runs = [];
for (const count of sizes)
  for (const format of formats) {
    const run = await measure(format, count);
    console.log(`${format}, ${count} posts: ${Math.round(run.seconds)} s, ${run.memory} MB above idle`);
    runs.push(run);
  }
const rate = run => (run ? run.count / run.seconds : NaN);
const rows = runs.map(run => {
  const share = rate(run) / rate(runs.find(other => other.format === 'ndjson' && other.count === run.count));
  const growth = rate(runs.find(other => other.format === run.format)) / rate(run);
  const name = `${run.format}, ${run.count}`;
  if (enforcesGoals && run.format !== 'ndjson') {
    if (share < 0.5) faults.push(`${name}: less than half the rate of NDJSON`);
    if (growth > 1.5) faults.push(`${name}: not linear`);
    if (run.memory >= 300) faults.push(`${name}: ${run.memory} MB above idle`);
  }
  return [name, run.megabytes, run.seconds, run.reading, rate(run), share, growth, run.memory, run.ownMemory];
});
console.log(machine());
table([
  ['posts', 'file MB', 's', 'reading s', 'a second', 'of NDJSON', 'time a post', 'MB above idle', 'without files'],
  ...rows,
]);
if (chosen.kill) for (const format of formats) if (format !== 'ndjson') await interrupt(format, sizes[0]);
for (const fault of faults) console.log(`MISSED: ${fault}`);
process.exitCode = faults.length > 0 ? 1 : 0;
