#!/usr/bin/env node
// The newsroom's editor: the size of its script, and the CPU time of a key beside a bare contenteditable.
//
//   tests/bench/run editor [--words 10000,100000] [--keys 100] [--rounds 3] [--chromium PATH] [--no-build]
//
// Both get the same text in paragraphs of 50 words and the same type, and take turns. Ten keys a second are typed into
// the middle paragraph. CPU time is that of the page's main thread, from the first key until the server has the last
// one. Key to paint is from keydown to the first task after the next frame; it is wall time and needs an idle machine.
// Ends with 1 if the script has over 150 KB, or a key in 10,000 words costs over twice as much as in the bare element.
import { brotliCompressSync } from 'node:zlib';
import { KEY, oneProcess, percentile } from '../edge/platform.mjs';
import { median, options, pause, table, uptime } from '../edge/servers.mjs';
import { loadPlaywright } from '../site/playwright.mjs';

/* global document, getComputedStyle, getSelection, requestAnimationFrame, window */

const defaults = { words: '10000,100000', keys: 100, rounds: 3, chromium: '/usr/bin/chromium-headless-shell' };
const { words, keys, rounds, chromium } = options(import.meta.url, defaults);
const goals = { kilobytes: 150, ratio: 2, words: 10_000 };
const wordsInParagraph = 50;
const keyIntervalMs = 100;
const sentence = 'the night ferry to the outer islands runs again after a winter of storms and repairs ';

function createBody(count) {
  const known = sentence.trim().split(' ');
  const paragraph = at => Array.from({ length: wordsInParagraph }, (_, next) => known[(at + next * 3) % known.length]);
  return Array.from({ length: count / wordsInParagraph }, (_, at) => `<p>${paragraph(at).join(' ')}</p>`).join('\n');
}

async function signIn(context, site) {
  const invitation = await context.request.post('/api/people/invitations', {
    headers: { Authorization: `Bearer ${KEY}` },
    data: { email: 'bench@example.org', role: 'editor' },
  });
  const token = (await invitation.json()).url.split('token=')[1];
  const form = { token, name: 'Bench', password: 'a password of the benchmark' };
  await context.request.post('/newsroom/join', { headers: { Origin: site }, form });
}

/** Types into the middle paragraph. `settle` waits for what the keys have started. */
async function measure(page, paragraphs, settle) {
  await page.bringToFront();
  await page.evaluate(selector => {
    const all = document.querySelectorAll(selector);
    const middle = all[all.length >> 1];
    middle.closest('[contenteditable=true]').focus();
    getSelection().collapse(middle.lastChild, middle.lastChild.length);
    middle.scrollIntoView({ block: 'center' });
    window.paints = [];
    window.onkeydown = ({ timeStamp }) =>
      requestAnimationFrame(() => setTimeout(() => window.paints.push(performance.now() - timeStamp)));
  }, paragraphs);
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const readCpuMs = async () =>
    (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'ThreadTime').value * 1_000;
  await pause(1_000);
  const [before, began] = [await readCpuMs(), performance.now()];
  for (let key = 0; key < keys; key++) {
    await page.keyboard.type(sentence[key % sentence.length]);
    await pause(began + (key + 1) * keyIntervalMs - performance.now());
  }
  await settle();
  const cpu = ((await readCpuMs()) - before) / keys;
  await session.detach();
  return { cpu, paints: await page.evaluate(() => window.paints) };
}

async function compare(context, site, count) {
  const body = createBody(count);
  const data = { article: { headline: 'Ferry runs again', language: 'en', body } };
  const { id } = await (await context.request.post('/newsroom/api/drafts', { headers: { Origin: site }, data })).json();
  const editor = await context.newPage();
  await editor.goto(`/newsroom/drafts/${id}`);
  // With another font, or with the focus ring that the editor lacks, the bare element would be slower than it need be.
  const style = await editor.locator('.text-body').evaluate(text =>
    ['font-family', 'font-size', 'font-variant-ligatures', 'line-height', 'white-space', 'width']
      .map(name => `${name}: ${getComputedStyle(text).getPropertyValue(name)};`)
      .join(' '),
  );
  const bare = await context.newPage();
  await bare.setContent(`<!doctype html><html lang="en"><style>div { ${style} margin: auto; outline: none }</style>
    <div contenteditable="true">${body.replaceAll('\n', '')}</div>`);
  const readLength = async () =>
    (await (await context.request.get(`/newsroom/api/drafts/${id}`)).json()).article.body.length;
  const waitUntilSaved = () => editor.waitForSelector('#status[data-status=saved]', { state: 'attached' });
  const results = { editor: [], bare: [] };
  for (let round = 0; round < rounds; round++) {
    results.editor.push(await measure(editor, '.text-body > p', waitUntilSaved));
    results.bare.push(await measure(bare, 'p', () => pause(400)));
  }
  const saved = (await readLength()) - body.length;
  if (saved !== keys * rounds) throw new Error(`${keys * rounds} keys were typed, but ${saved} were saved.`);
  const scripts = await editor.evaluate(() => [...document.scripts].flatMap(script => script.src || []));
  await Promise.all([editor.close(), bare.close()]);
  return { ...results, scripts };
}

const { site } = await oneProcess();
const browser = await loadPlaywright().chromium.launch({
  executablePath: chromium,
  args: ['--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1', '--disable-background-networking'],
});
const context = await browser.newContext({ baseURL: site, viewport: { width: 1360, height: 850 } });
await signIn(context, site);
const rows = [['words', 'CPU ms a key', 'bare', 'ratio', 'key to paint, p50 / p95', 'bare']];
let [isMet, kilobytes] = [true, 0];
for (const count of words.split(',').map(Number)) {
  const { editor, bare, scripts } = await compare(context, site, count);
  const [own, least] = [editor, bare].map(results => median(results.map(({ cpu }) => cpu)));
  const describePaints = results =>
    [0.5, 0.95]
      .map(part =>
        percentile(
          results.flatMap(({ paints }) => paints),
          part,
        ).toFixed(0),
      )
      .join(' / ');
  const ratio = own / least;
  rows.push([count, ...[own, least, ratio].map(value => value.toFixed(2)), ...[editor, bare].map(describePaints)]);
  const files = await Promise.all(scripts.map(async url => (await context.request.get(url)).body()));
  kilobytes = files.reduce((sum, file) => sum + brotliCompressSync(file).length, 0) / 1_000;
  isMet &&= kilobytes <= goals.kilobytes && (count !== goals.words || ratio <= goals.ratio);
}
await browser.close();
console.log(`Script of the editor's page: ${kilobytes.toFixed(1)} KB as brotli 11`);
console.log(`${rounds} rounds of ${keys} keys; load ${uptime()}`);
table(rows.map(row => row.map(String)));
process.exit(isMet ? 0 : 1);
