#!/usr/bin/env node
// A new reader's visit of five pages on a phone with slow 4G, in each shipped theme, beside the last release.
//
//   tests/bench/run visit --release FOLDER [--programs FOLDER] [--rounds 5] [--chromium PATH] [--no-build]
//
//   --release    the programs that tests/release/setup has built
//
// Both sites have the samples. Chromium adds 150 ms to each request and receives 1.6 Mbit/s, as Lighthouse assumes for
// slow 4G. Each round has a new profile. The service worker is blocked, because its requests would not be slowed.
import { ask, commandOf, KEY, launch, ready, rest } from '../edge/platform.mjs';
import { median, options, pause, table, uptime } from '../edge/servers.mjs';
import { loadPlaywright } from './playwright.mjs';

const { release, programs, rounds, chromium } = options(import.meta.url, {
  release: '',
  programs: '',
  rounds: 5,
  chromium: '/usr/bin/chromium-headless-shell',
});
if (!release) throw new Error('Give --release; see --help.');
const SLOW_4G = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 94_000 };
const PHONE = { viewport: { width: 390, height: 844 }, deviceScaleFactor: 2, serviceWorkers: 'block' };

async function open(folder) {
  const server = await launch('deploy/AllInOne', {}, { command: commandOf('deploy/AllInOne', folder) });
  await ready(server);
  const site = { ...server, processes: { site: server.process } };
  await rest(site, 300);
  // The visit begins at an article, as most do.
  const found = JSON.parse((await ask(site, '/api/search?q=ferry')).body);
  const [first, second, third] = found.hits.map(hit => hit.path);
  return { ...site, paths: [first, '/', second, '/news', third] };
}

function readPaint() {
  const read = type => {
    const observer = new PerformanceObserver(() => {});
    observer.observe({ type, buffered: true });
    return observer.takeRecords();
  };
  const resources = performance.getEntriesByType('resource').filter(entry => entry.name.endsWith('.css'));
  const files = [...performance.getEntriesByType('navigation'), ...resources];
  return {
    largestPaint: read('largest-contentful-paint').at(-1).startTime,
    shift: read('layout-shift').reduce((sum, entry) => sum + entry.value, 0),
    bytes: files.reduce((sum, entry) => sum + entry.transferSize, 0),
    isUnstyled: resources.some(entry => entry.responseEnd > read('paint')[0].startTime),
  };
}

async function visit(browser, site) {
  const context = await browser.newContext(PHONE);
  const page = await context.newPage();
  await (await context.newCDPSession(page)).send('Network.emulateNetworkConditions', SLOW_4G);
  const pages = [];
  for (const path of site.paths) {
    await page.goto(site.site + path);
    await pause(300);
    pages.push(await page.evaluate(readPaint));
  }
  await context.close();
  if (pages.some(one => one.isUnstyled)) throw new Error('A page was painted before its stylesheet had arrived.');
  const sum = (list, name) => list.reduce((total, one) => total + one[name], 0);
  const following = pages.slice(1);
  return [
    sum(pages, 'bytes') / 1024,
    pages[0].largestPaint,
    sum(following, 'largestPaint') / following.length,
    sum(pages, 'shift'),
  ];
}

const sites = { release: await open(release), build: await open(programs) };
const browser = await loadPlaywright().chromium.launch({ executablePath: chromium });
const rows = [['', 'KB of HTML and CSS', 'first LCP, ms', 'following LCP, ms', 'layout shift']];
for (const theme of ['broadsheet', 'channel', 'journal'])
  for (const [name, site] of Object.entries(sites)) {
    console.error(`${theme}: ${name}`);
    const headers = { Authorization: 'Bearer ' + KEY };
    await ask(site, `/api/site/themes/${theme}/activate`, { method: 'POST', headers });
    await rest(site);
    // This visit makes the pictures' sizes, and fills the gateway's cache.
    await visit(browser, site);
    const visits = [];
    for (let round = 0; round < rounds; round++) visits.push(await visit(browser, site));
    rows.push([`${theme}, ${name}`, ...visits[0].map((_, at) => median(visits.map(figures => figures[at])))]);
  }
await browser.close();
console.log(`Five pages on slow 4G, median of ${rounds} rounds; load ${uptime()}`);
table(rows);
process.exit(0);
