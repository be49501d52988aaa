#!/usr/bin/env node
// Time until all subscribers of a feed have a new article, and the latency of pages meanwhile.
//
//   tests/bench/run subscribers [--subscribers 1000] [--articles 5] [--rate 200] [--slow 0] [--no-build]
//
//   --rate   pages per second that are read throughout
//   --slow   further subscribers that never respond
import { createServer } from 'node:http';
import { freePort, options, pause, table, until } from '../edge/servers.mjs';
import { KEY, launch, ready } from '../edge/platform.mjs';

const { subscribers, articles, rate, slow } = options(import.meta.url, {
  subscribers: 1_000,
  articles: 5,
  rate: 200,
  slow: 0,
});
const port = await freePort(),
  received = new Map();
let confirmed = 0;
createServer((request, response) => {
  const address = new URL(request.url, 'http://subscriber'),
    challenge = address.searchParams.get('hub.challenge');
  if (request.method === 'GET') {
    confirmed++;
    return response.end(challenge);
  }
  if (address.pathname.startsWith('/silent')) return;
  let text = '';
  request
    .setEncoding('utf8')
    .on('data', part => (text += part))
    .on('end', () => {
      for (const [, number] of text.matchAll(/<title>Story (\d+)</g)) {
        const times = received.get(+number) ?? received.set(+number, new Map()).get(+number);
        if (!times.has(address.pathname)) times.set(address.pathname, performance.now());
      }
      response.end();
    });
}).listen(port, '127.0.0.1');

const server = await launch(
  'deploy/AllInOne',
  { 'Ingestion:Fetch:AllowedNetworks:0': '127.0.0.0/8' },
  { args: ['--no-samples'] },
);
await ready(server);
const post = number =>
  fetch(server.site + '/api/articles', {
    method: 'POST',
    headers: { Authorization: `Bearer ${KEY}`, 'Content-Type': 'application/json' },
    body: JSON.stringify({
      guid: `story-${number}`,
      headline: `Story ${number}`,
      section: 'News',
      language: 'en',
      body: `<p>Text of story ${number}.</p>`,
    }),
  });
await post(0);
const feed = server.site + '/feed.xml';
await until('the first article in the feed', () =>
  fetch(feed)
    .then(answer => answer.text())
    .then(text => text.includes('Story 0')),
);
const callbacks = Array.from(
  { length: subscribers + slow },
  (_, number) => `http://127.0.0.1:${port}/${number < subscribers ? 'subscriber' : 'silent'}-${number}`,
);
for (const callback of callbacks)
  await until('a place for the subscription', () =>
    fetch(server.site + '/websub', {
      method: 'POST',
      body: new URLSearchParams({ 'hub.mode': 'subscribe', 'hub.topic': feed, 'hub.callback': callback }),
    }).then(answer => answer.status === 202),
  );
await until('all confirmations', () => confirmed === callbacks.length, 120);
await pause(2_000);

let reading = true;
const latencies = { alone: [], delivering: [] };
let phase = 'alone';
const readers = (async () => {
  while (reading) {
    const started = performance.now(),
      into = latencies[phase];
    fetch(server.site + '/')
      .then(answer => answer.arrayBuffer())
      .then(() => into.push(performance.now() - started));
    await pause(1_000 / rate);
  }
})();
await pause(5_000);
phase = 'delivering';
const rows = [['article', 'subscribers', 'half of them after s', 'all of them after s']];
for (let number = 1; number <= articles; number++) {
  const started = performance.now();
  await post(number);
  await until(`story ${number} at all subscribers`, () => received.get(number)?.size === subscribers, 120);
  const seconds = [...received.get(number).values()].map(time => (time - started) / 1_000).sort((a, b) => a - b);
  rows.push([number, subscribers, seconds[subscribers >> 1].toFixed(2), seconds.at(-1).toFixed(2)]);
}
reading = false;
await readers;
table(rows);
const p99 = times => times.sort((a, b) => a - b)[Math.floor(times.length * 0.99)].toFixed(1);
table([
  ['pages', 'read', 'p99 ms'],
  ...Object.entries(latencies).map(([name, times]) => [name, times.length, p99(times)]),
]);
process.exit(0);
