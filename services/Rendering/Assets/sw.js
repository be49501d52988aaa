// Service worker for offline reading. It saves the last fifty pages with their pictures and files. While the server
// answers, every page comes from the server; a saved copy is shown only without an answer. Articles that the reader has
// saved are each in a cache of their own. When the site cannot be reached, it links to the same page on the mirrors.
'use strict';
const PAGES = 'pages-1',
  FILES = 'files-1',
  // Stylesheets, which pictures must not push out while a saved page needs them.
  STYLES = 'styles-1',
  // The list of mirrors, and the offline pages with their scripts. Pictures cannot push them out.
  FALLBACK = 'fallback-1',
  MIRRORS = '/_mirrors.json',
  // The time at which all saved articles were last fetched.
  SAVED_CHECK = '/_saved.json',
  MIRROR_SECTION = '<section data-mirrors',
  MOST_PAGES = 50,
  MOST_FILES = 250,
  PATIENCE = 3000,
  MINUTE = 6e4,
  DAY = 864e5;
// By URL: requests that outlasted the patience, and responses for the reload that follows. Both are only in memory,
// because they may be a member's pages.
const pending = new Map(),
  ready = new Map();
const offline = language => `/offline.${language}.html`;
// The newsroom, the operators' pages and the API show what is not public. A saved thread would keep removed comments.
const isPrivate = url => /^\/(newsroom|ops|api|_comments)(\/|$)/i.test(new URL(url).pathname);

self.addEventListener('install', event => event.waitUntil(self.skipWaiting()));
self.addEventListener('activate', event =>
  event.waitUntil(
    (async () => {
      for (const name of await caches.keys())
        if (![PAGES, FILES, STYLES, FALLBACK, 'push'].includes(name) && !name.startsWith('saved '))
          await caches.delete(name);
      await self.clients.claim();
    })(),
  ),
);

self.addEventListener('fetch', event => {
  const request = event.request,
    url = new URL(request.url);
  if (request.method !== 'GET' || url.origin !== location.origin || isPrivate(url)) return;
  if (request.mode === 'navigate') event.respondWith(page(event));
  else if (isFile(request.destination, url)) event.respondWith(file(event));
});
self.addEventListener('message', event =>
  event.waitUntil(
    Promise.allSettled(
      (event.data.keep || []).map(async (address, place) => {
        const url = new URL(address);
        if (url.origin !== location.origin || isPrivate(url) || place > MOST_FILES) return;
        const answer = await fetch(url, { cache: place ? 'force-cache' : 'no-cache' });
        if (place === 0) await keep(url.href, answer);
        else if (isHtml(answer)) return;
        else if (isFile(null, url) || /^image\//.test(answer.headers.get('Content-Type')))
          await storeFile(url.href, answer);
      }),
    ),
  ),
);
// An open page has learnt of a change of its article, or the reader looks at the list of saved ones.
self.addEventListener('message', event => {
  const { changed, refreshesSaved } = event.data;
  if (changed) event.waitUntil(dropPages(changed).then(() => refreshSaved(changed)));
  if (refreshesSaved) event.waitUntil(refreshSaved().then(() => event.ports[0].postMessage('done')));
});
self.addEventListener('message', event => event.ports[0] && event.waitUntil(resume(event.data, event.ports[0])));

// The payload is declarative Web Push, which Safari shows without this worker.
self.addEventListener('push', event => {
  const { notification, mirrors } = event.data.json();
  const { title, navigate, ...options } = notification;
  if (mirrors) event.waitUntil(storeNewerMirrors(mirrors));
  event.waitUntil(self.registration.showNotification(title, { ...options, data: navigate }));
});

// A browser may replace or lose its subscription. The form keeps its last request in a cache for this case.
self.addEventListener('pushsubscriptionchange', event => event.waitUntil(subscribeAgain(event.oldSubscription)));

async function subscribeAgain(old) {
  const url = '/_account/push';
  const cache = await caches.open('push');
  const body = new URLSearchParams(await (await cache.match(url))?.text());
  const applicationServerKey = body.get('key') ?? old?.options.applicationServerKey;
  if (!applicationServerKey) return;
  const subscription = await self.registration.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey });
  const { endpoint, keys } = subscription.toJSON();
  const fields = { previous: old?.endpoint ?? body.get('endpoint'), endpoint, ...keys };
  for (const [name, value] of Object.entries(fields)) body.set(name, value);
  if ((await fetch(url, { method: 'POST', body })).ok) await cache.put(url, new Response(body));
}

self.addEventListener('notificationclick', event => {
  event.notification.close();
  event.waitUntil(self.clients.openWindow(event.notification.data));
});

const isFile = (destination, url) =>
  /^(image|font|script|style)$/.test(destination) || url.pathname.startsWith('/assets/');

const isHtml = answer => !!answer.headers.get('Content-Type')?.startsWith('text/html');
const find = (address, cacheName) => caches.match(address, { ignoreVary: true, cacheName });

// Earlier releases send both marks too, so a kill is recognised during an upgrade and from a CDN's cache. A CDN may
// replace the headers or the error page: one mark is enough.
async function isOwn(answer) {
  if (answer.headers.get('Content-Security-Policy')?.includes("font-src 'self'; manifest-src 'self'; connect-src"))
    return true;
  return isHtml(answer) && (await answer.clone().text()).includes('data-gone=');
}

async function isBlock(answer) {
  // A mirror that was switched off.
  if (answer.status === 421) return true;
  // A proxy asks for a password, or Cloudflare checks for robots.
  if (answer.status === 401 || answer.headers.has('cf-mitigated')) return false;
  if ((answer.ok && !isHtml(answer)) || (await isOwn(answer))) return false;
  if (answer.status >= 400) return true;
  // A redirect hides its headers, and a page may be that of another program on this host. A block hits the list too.
  if (!answer.ok && !(await readMirrors())?.origins.length) return false;
  return !(await fetchMirrors().catch(() => false));
}

// Resolves without an answer if the connection fails.
async function ask(event) {
  try {
    const answer = await fetch(event.request);
    if (isHtml(answer) || !answer.ok) event.waitUntil(keep(event.request.url, answer.clone()));
    return { answer, isForeign: await isBlock(answer) };
  } catch {
    return {};
  }
}

async function page(event) {
  const { url } = event.request;
  const address = url.split('#')[0];
  const late = ready.get(address);
  ready.delete(address);
  if (late?.until > Date.now()) return late.answer ?? fetch(event.request);

  const asking = ask(event);
  event.waitUntil(asking);
  let outcome = await Promise.race([asking, new Promise(done => setTimeout(done, PATIENCE))]);
  if (outcome?.answer && !outcome.isForeign) return outcome.answer;

  // Storage may be broken, which must not cost a slow line its page.
  const { kept, list, section, links } = await findFallback(address).catch(() => ({}));
  if (!kept && !(section && links.length)) {
    outcome = await asking;
    if (outcome.answer || !list) return outcome.answer ?? Response.error();
  }
  if (kept) event.waitUntil(tell(event.resultingClientId, Date.parse(kept.headers.get('Date')) || Date.now()));
  if (!section) return kept ?? list;
  if (outcome) pending.delete(address);
  else pending.set(address, asking);

  const state = encodeURIComponent(JSON.stringify({ url: address, links, isForeign: !!outcome?.isForeign }));
  const filled = `${MIRROR_SECTION}="${state}"${section.slice(MIRROR_SECTION.length)}`;
  const html = kept ? (await kept.text()) + filled : (await list.text()).replace(section, () => filled);
  const headers = new Headers((kept ?? list).headers);
  headers.delete('Content-Length');
  headers.delete('Content-Encoding');
  // Even looking up a mirror's name would show it to the reader's provider.
  headers.set('X-DNS-Prefetch-Control', 'off');
  return new Response(html, { headers });
}

// A stand-in page waits for the late answer, or its reader accepts a foreign one. Its reload then gets that answer:
// a new request would be just as slow.
async function resume({ waitFor, accept }, port) {
  const asking = pending.get(waitFor);
  pending.delete(waitFor);
  const { answer, isForeign } = (await asking) ?? {};
  if (isForeign) return port.postMessage('foreign');
  if (!answer && !accept) return;
  ready.set(accept ?? waitFor, { answer, until: Date.now() + 1e4 });
  port.postMessage('reload');
}

async function findFallback(address) {
  const { pathname } = new URL(address);
  const kept = (await find(address, PAGES)) ?? (await find(address)) ?? (await findArticle(idIn(pathname)));
  const list = await findOfflinePage(kept ? languageOf(await kept.clone().text()) : pathname.split('/')[1]);
  const section = list && cutMirrorSection(await list.clone().text());
  const origins = (await readMirrors())?.origins ?? [];
  const links = origins.filter(origin => origin !== location.origin).map(origin => origin + publicPath(pathname));
  return { kept, list, section, links };
}

// The offline page of an earlier release has none.
function cutMirrorSection(html) {
  const start = html.indexOf(MIRROR_SECTION);
  if (start >= 0) return html.slice(start, html.indexOf('</script>', start)) + '</script>';
}

// Others may run a mirror, so they get the home page in place of a private path, however it is spelled.
function publicPath(path) {
  try {
    const first = decodeURIComponent(path).toLowerCase().split('/').find(Boolean);
    if (['newsroom', 'ops', 'api', '_comments', '_account'].includes(first)) return '/';
    return '/' + path.split('/').filter(Boolean).join('/');
  } catch {
    return '/';
  }
}

// The list of saved pages: in the given language, else in that of the page that was read last, else in any.
async function findOfflinePage(language) {
  const findIn = async language => (await find(offline(language), FALLBACK)) ?? find(offline(language));
  let list = await findIn(language);
  for (const request of (await (await caches.open(PAGES)).keys()).reverse())
    list ??= await findIn(languageOf(await (await find(request, PAGES))?.text()));
  for (const { url } of await (await caches.open(FALLBACK)).keys())
    if (url.endsWith('.html')) list ??= await find(url, FALLBACK);
  return list;
}

// An old list may name a domain that has a new owner.
async function readMirrors() {
  const list = await find(MIRRORS, FALLBACK)
    .then(kept => kept?.json())
    .catch(() => null);
  if (Date.now() - list?.received < 90 * DAY) return list;
}

async function storeMirrors({ origins, time }) {
  const urls = origins.map(origin => new URL(origin)).filter(url => ['https:', 'http:'].includes(url.protocol));
  const list = { origins: urls.map(url => url.origin), time, received: Date.now() };
  await (await caches.open(FALLBACK)).put(MIRRORS, new Response(JSON.stringify(list)));
}

async function storeNewerMirrors(list) {
  if (!(Date.parse((await readMirrors())?.time) > Date.parse(list.time))) await storeMirrors(list);
}

// Tells whether the site itself answered. An earlier release or a starting one has no list, and the old list stays.
async function fetchMirrors() {
  const answer = await fetch(MIRRORS, { cache: 'no-store', redirect: 'manual' });
  if (!answer.ok || isHtml(answer)) return isOwn(answer);
  const list = await answer.json();
  await storeMirrors(list).catch(() => {});
  return Array.isArray(list.origins);
}

async function refreshMirrors() {
  if (!(Math.abs(Date.now() - (await readMirrors())?.received) < 10 * MINUTE)) await fetchMirrors();
}

// Fetched again after a day, because the page contains the site's current design.
async function refreshOfflinePage(language) {
  const there = await find(offline(language), FALLBACK);
  if (Date.now() - Date.parse(there?.headers.get('Date')) < DAY && cutMirrorSection(await there.text())) return;
  const list = await fetch(offline(language));
  if (!list.ok || !(await isOwn(list))) return;
  const cache = await caches.open(FALLBACK);
  for (const path of listScripts(await list.clone().text())) {
    const script = await fetch(path);
    if (!script.ok || isHtml(script)) return;
    await cache.put(path, script);
  }
  await cache.put(offline(language), list);

  const pages = await Promise.all((await cache.matchAll()).filter(isHtml).map(page => page.text()));
  const used = pages.flatMap(listScripts);
  for (const { url } of await cache.keys())
    if (url.endsWith('.js') && !used.includes(new URL(url).pathname)) await cache.delete(url);
}

// A worker has no HTML parser.
const listScripts = html => html.split('"').filter(value => value.startsWith('/assets/') && value.endsWith('.js'));

async function keep(address, answer) {
  if (!(await isOwn(answer))) return;
  const id = idIn(new URL(address).pathname);
  if (isGone(answer)) {
    await (await caches.open(PAGES)).delete(address);
    return id && refreshSaved(id);
  }
  if (answer.status !== 200 || !isHtml(answer)) return;
  const language = languageOf(await answer.clone().text());
  // Searches, restricted articles and redirects are not worth saving, or must not be saved.
  const isStored = !answer.redirected && !/no-store/.test(answer.headers.get('Cache-Control'));
  if (isStored) await store(PAGES, MOST_PAGES, address, answer);
  // A copy under a former URL, or from before a restriction, says what no longer holds.
  if (id && new URL(address).pathname.endsWith(id)) await dropPages(id, isStored ? address.split('#')[0] : '');
  await Promise.allSettled([
    refreshMirrors(),
    language && refreshOfflinePage(language),
    id && refreshSaved(id),
    refreshSavedDaily(),
  ]);
}

// The id of the article in a path, or in the name of a saved article's cache.
const idIn = text => /[ -]([a-z0-9]{16})(\/|$)/.exec(text)?.[1];
const isGone = answer => [404, 410, 451].includes(answer.status);
const listShelves = async id =>
  (await caches.keys()).filter(name => name.startsWith('saved ') && (!id || idIn(name) === id));

async function listArticles(cache) {
  const requests = await cache.keys();
  return requests.map(({ url }) => ({ url, id: idIn(new URL(url).pathname) })).filter(({ id }) => id);
}

// A saved article may have another URL by now than the link that leads to it.
async function findArticle(id) {
  const [name] = id ? await listShelves(id) : [];
  const [copy] = name ? await listArticles(await caches.open(name)) : [];
  return copy && find(copy.url, name);
}

async function dropPages(id, except) {
  const cache = await caches.open(PAGES);
  for (const copy of await listArticles(cache))
    if (copy.id === id && copy.url !== except) await cache.delete(copy.url, { ignoreVary: true });
}

// Brings one saved article up to date, or all. One after the other, so that a long list stays within the rate limit.
async function refreshSaved(id) {
  for (const name of await listShelves(id)) await refreshShelf(name, !id).catch(() => {});
}

async function refreshShelf(name, dropsPages) {
  const id = idIn(name);
  // Without the reader's cookies, a restricted article comes as its teaser. A copy would outlive a membership.
  const answer = await fetch('/articles/' + id, { cache: 'no-cache', credentials: 'omit' });
  if (!(await isOwn(answer)) || !(answer.ok || isGone(answer))) return;
  const whole = new Response(await answer.blob(), answer);
  if (dropsPages || isGone(answer)) await dropPages(id);
  // An empty cache keeps the reader's choice, because the article may return.
  if (isGone(answer)) return (await caches.delete(name)) && caches.open('saved ' + id);
  // The reader may have removed it meanwhile.
  if (!(await caches.has(name))) return;
  const shelf = await caches.open(name);
  await shelf.put(answer.url, whole);
  for (const { url } of await listArticles(shelf)) if (url !== answer.url) await shelf.delete(url, { ignoreVary: true });
}

async function refreshSavedDaily() {
  if ((await listShelves()).length === 0) return;
  const last = await find(SAVED_CHECK, FALLBACK).then(mark => mark?.json());
  if (Math.abs(Date.now() - last) < DAY) return;
  await (await caches.open(FALLBACK)).put(SAVED_CHECK, Response.json(Date.now()));
  await refreshSaved();
}

const languageOf = html => /<html[^>]* lang="([\w-]+)"/.exec(html)?.[1];

function storeFile(address, answer) {
  const isStyle = answer.headers.get('Content-Type')?.startsWith('text/css');
  return store(isStyle ? STYLES : FILES, MOST_FILES, address, answer);
}

// The newest entry is last, so the entries that are cut off are the oldest.
async function store(name, most, address, answer) {
  // Read the whole answer before the old copy is deleted: a connection that breaks meanwhile must not cost the copy.
  const whole = new Response(await answer.blob(), answer),
    cache = await caches.open(name);
  await cache.delete(address, { ignoreVary: true });
  await cache.put(address, whole);
  const kept = await cache.keys();
  await Promise.all(kept.slice(0, Math.max(0, kept.length - most)).map(request => cache.delete(request)));
}

// Addresses marked immutable name their content, so a saved file stays valid. All other files are fetched first.
async function file(event) {
  const { request } = event,
    kept = await caches.match(request.url, { ignoreVary: true });
  if (kept && /immutable/.test(kept.headers.get('Cache-Control'))) return kept;
  try {
    const answer = await fetch(request);
    if (kept && (isHtml(answer) || !answer.ok) && !(await isOwn(answer))) return kept;
    // The pictures of a draft have public addresses, so the page that asks for them decides.
    const client = await self.clients.get(event.clientId);
    if (client && isPrivate(client.url)) return answer;
    if (answer.status === 200 && !isHtml(answer) && !/no-store/.test(answer.headers.get('Cache-Control')))
      event.waitUntil(storeFile(request.url, answer.clone()));
    return answer;
  } catch (error) {
    const substitute = kept ?? (await findOtherStylesheet(request.url));
    if (substitute) return substitute;
    throw error;
  }
}

// A page may be saved just before the connection drops, without its new stylesheet. Its text may be a correction, so
// it replaces the old copy all the same, and borrows the last stylesheet that did arrive.
async function findOtherStylesheet(address) {
  const isShared = url => new URL(url).pathname.startsWith('/assets/site-');
  if (!isShared(address)) return;
  const requests = await (await caches.open(STYLES)).keys();
  const last = requests.filter(request => isShared(request.url)).pop();
  return last && find(last, STYLES);
}

async function tell(id, saved) {
  // The page does not exist yet when its answer is delivered, so the worker waits for it.
  for (let attempt = 0; attempt < 20; attempt++) {
    const client = await self.clients.get(id);
    if (client) return client.postMessage({ saved });
    await new Promise(done => setTimeout(done, 100));
  }
}
