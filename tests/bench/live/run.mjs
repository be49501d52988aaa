#!/usr/bin/env node
// Memory of an open page at the gateway; the time until all open pages are notified of a new version, and until they
// have a new post of a live blog; the CPU time for the page of a live blog with 1,000 posts.
//
//   node tests/bench/live/run.mjs [--configuration Release] [--pages 1000,10000] [-h|--help]
//
// Starts the built all-in-one program in a fresh folder, opens connections to /live, and posts a new version of an
// article that all of them show, then twenty posts. Memory per page is the growth of the process's resident set,
// divided by the connections. The cost of a page is the CPU time of the whole process for each of 500 uncached
// pages.
import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { request } from 'node:http';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const args = process.argv.slice(2);
if (args.includes('-h') || args.includes('--help')) {
  console.log(
    readFileSync(fileURLToPath(import.meta.url), 'utf8')
      .split('\n')
      .slice(1, 10)
      .map(line => line.replace(/^\/\/ ?/, ''))
      .join('\n'),
  );
  process.exit(0);
}
const option = (name, otherwise) => (args.includes(name) ? args[args.indexOf(name) + 1] : otherwise);
const root = join(dirname(fileURLToPath(import.meta.url)), '../../..');
const KEY = 'key-of-the-bench-0123456789abcdef';
const port = await new Promise(done => {
  const server = createServer().listen(0, '127.0.0.1', () => {
    const { port } = server.address();
    server.close(() => done(port));
  });
});
const folder = mkdtempSync(join(tmpdir(), 'broadsheet-live-'));
const site = `http://127.0.0.1:${port}`;
const program = spawn(
  'dotnet',
  [
    join(root, 'deploy/AllInOne/bin', option('--configuration', 'Release'), 'net11.0/Broadsheet.AllInOne.dll'),
    '--no-samples',
  ],
  {
    cwd: folder,
    stdio: 'ignore',
    env: {
      ...process.env,
      ASPNETCORE_URLS: site,
      Data: join(folder, 'data'),
      Ingestion__ApiKey: KEY,
      Site__Address: site,
      Gateway__LiveConnections: '100000',
      Gateway__LiveConnectionsPerClient: '100000',
    },
  },
);
const pause = milliseconds => new Promise(done => setTimeout(done, milliseconds));
const resident = () => +/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${program.pid}/status`, 'utf8'))[1];

let version = 0;
const post = async () => {
  const answer = await fetch(site + '/api/articles', {
    method: 'POST',
    headers: { Authorization: 'Bearer ' + KEY, 'Content-Type': 'application/json' },
    body: JSON.stringify({
      guid: 'bench',
      kind: 'Live',
      headline: 'Version ' + ++version,
      section: 'News',
      language: 'en',
      body: '<p>x</p>',
      firstPublished: '2026-05-03T08:00:00Z',
      updated: new Date(Date.UTC(2026, 4, 3, 8, version)).toISOString(),
    }),
  });
  return (await answer.json()).id;
};
let posts = 0;
const addPost = async id => {
  const words = Array.from({ length: 60 }, () => Math.random().toString(36).slice(2, 8)).join(' ');
  const answer = await fetch(`${site}/api/articles/${id}/posts`, {
    method: 'POST',
    headers: { Authorization: 'Bearer ' + KEY, 'Content-Type': 'application/json' },
    body: JSON.stringify({
      guid: String(++posts),
      headline: `Post ${posts}.`,
      body: `<p>${words}</p>`,
      isKeyEvent: posts % 20 === 0,
    }),
  });
  if (!answer.ok) throw new Error(await answer.text());
  return (await answer.json()).id;
};
const percentile = (times, part) => times.sort((a, b) => a - b)[Math.floor(times.length * part)].toFixed(0);
// Milliseconds of processor time; the kernel counts in hundredths of a second (proc(5)).
const processorTime = () =>
  readFileSync(`/proc/${program.pid}/stat`, 'utf8')
    .split(') ')[1]
    .split(' ')
    .slice(11, 13)
    .reduce((sum, ticks) => sum + ticks * 10, 0);
const size = path =>
  new Promise((done, fail) =>
    request(site + path, { headers: { 'Accept-Encoding': 'br' } }, answer => {
      let length = 0;
      answer
        .on('data', part => {
          length += part.length;
        })
        .on('end', () => done(length));
    })
      .on('error', fail)
      .end(),
  );
const open = id =>
  new Promise((done, fail) => {
    const socket = connect(port, '127.0.0.1', () =>
      socket.write(
        `GET /live?topics=article:${id},urgent HTTP/1.1\r\nHost: 127.0.0.1:${port}\r\nAccept: text/event-stream\r\n\r\n`,
      ),
    );
    const page = { socket, text: '', onText: () => {} };
    socket.setEncoding('utf8');
    socket.on('data', text => {
      page.text += text;
      page.onText();
      if (page.text.includes('retry:')) done(page);
    });
    socket.on('error', fail);
  });

process.once('SIGTERM', () => {
  program.kill('SIGKILL');
  process.exit(1);
});
try {
  while (
    !(await fetch(site + '/health/ready').then(
      answer => answer.ok,
      () => false,
    ))
  )
    await pause(100);
  for (let warm = 0; warm < 20; warm++) await post();
  const id = await post();
  console.log('pages    memory before   after       per page   last learned after');
  for (const count of option('--pages', '1000,10000').split(',').map(Number)) {
    await pause(3000);
    const before = resident(),
      pages = [];
    while (pages.length < count)
      pages.push(...(await Promise.all(Array.from({ length: Math.min(100, count - pages.length) }, () => open(id)))));
    await pause(3000);
    const after = resident();
    pages.forEach(page => {
      page.text = '';
    });
    const next = version + 1,
      started = performance.now();
    const learned = Promise.all(
      pages.map(
        page =>
          new Promise(done => {
            page.onText = () => page.text.includes(`"headline":"Version ${next}"`) && done();
          }),
      ),
    );
    await post();
    await learned;
    const last = performance.now() - started;
    console.log(
      `${String(count).padEnd(8)} ${(before / 1024).toFixed(1).padStart(8)} MiB ${(after / 1024).toFixed(1).padStart(10)} MiB ${((after - before) / count).toFixed(1).padStart(8)} KiB ${last.toFixed(0).padStart(10)} ms`,
    );
    const times = [];
    for (let post = 0; post < 20; post++) {
      const next = posts + 1,
        pressed = performance.now();
      pages.forEach(page => {
        page.text = '';
      });
      const shown = Promise.all(
        pages.map(
          page =>
            new Promise(done => {
              page.onText = () => {
                if (!page.text.includes(`Post ${next}.`)) return;
                page.onText = () => {};
                times.push(performance.now() - pressed);
                done();
              };
            }),
        ),
      );
      await addPost(id);
      await shown;
    }
    console.log(
      `         a new post is there after ${percentile(times, 0.5)} ms (median), ${percentile(times, 0.95)} ms (p95), ${percentile(times, 1 - 1e-9)} ms (last)`,
    );
    pages.forEach(page => page.socket.destroy());
  }
  const ids = [];
  while (posts < 1000) ids.push(await addPost(id));
  const path = new URL((await fetch(`${site}/articles/${id}`)).url).pathname;
  await pause(3000);
  for (const post of ids.slice(0, 100)) await size(`${path}/${post}`);
  const spent = processorTime(),
    measured = ids.slice(100, 600);
  for (const post of measured) await size(`${path}/${post}`);
  console.log(
    `live blog of ${posts} posts: ${((await size(path)) / 1000).toFixed(1)} KB in Brotli, ${((processorTime() - spent) / measured.length).toFixed(1)} ms of processor time a page`,
  );
} finally {
  program.kill('SIGKILL');
  await pause(200);
  rmSync(folder, { recursive: true, force: true });
}
