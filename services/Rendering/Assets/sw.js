// Service worker for offline reading. It saves the last fifty pages with their pictures and files. While the server
// answers, every page comes from the server; a saved copy is shown only without an answer. Articles that the reader has
// saved are each in a cache of their own.
'use strict';
const PAGES = 'pages-1',
  FILES = 'files-1',
  MOST_PAGES = 50,
  MOST_FILES = 250,
  PATIENCE = 8000;
const offline = language => `/offline.${language}.html`;
// The newsroom, the operators' pages and the API show what is not public. A saved thread would keep removed comments.
const isPrivate = url => /^\/(newsroom|ops|api|_comments)(\/|$)/i.test(new URL(url).pathname);

self.addEventListener('install', event => event.waitUntil(self.skipWaiting()));
self.addEventListener('activate', event =>
  event.waitUntil(
    (async () => {
      for (const name of await caches.keys())
        if (![PAGES, FILES, 'push'].includes(name) && !name.startsWith('saved ')) await caches.delete(name);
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
        else if (isFile(null, url) || /^image\//.test(answer.headers.get('Content-Type')))
          await store(FILES, MOST_FILES, url.href, answer);
      }),
    ),
  ),
);

// The payload is declarative Web Push, which Safari shows without this worker.
self.addEventListener('push', event => {
  const { title, navigate, ...options } = event.data.json().notification;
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

async function page(event) {
  const request = event.request;
  try {
    // After this time-out the saved copy is shown instead. A notice says how old it is.
    const answer = await Promise.race([fetch(request), new Promise((_, late) => setTimeout(late, PATIENCE))]);
    event.waitUntil(keep(request.url, answer.clone()));
    return answer;
  } catch {
    const cache = await caches.open(PAGES),
      kept =
        (await cache.match(request.url, { ignoreVary: true })) ||
        (await caches.match(request.url, { ignoreVary: true }));
    if (kept) {
      event.waitUntil(tell(event.resultingClientId, Date.parse(kept.headers.get('Date')) || Date.now()));
      return kept;
    }
    return (await otherwise(cache)) || Response.error();
  }
}

// The list of saved pages, in the language of the page that was read last.
async function otherwise(cache) {
  for (const request of (await cache.keys()).reverse()) {
    const last = await cache.match(request, { ignoreVary: true }),
      language = last && languageOf(await last.text()),
      list = language && (await caches.match(offline(language), { ignoreVary: true }));
    if (list) return list;
  }
}

async function keep(address, answer) {
  const shelf = 'saved ' + new URL(address).pathname;
  if ([404, 410, 451].includes(answer.status))
    return Promise.all([caches.delete(shelf), (await caches.open(PAGES)).delete(address)]);
  // Searches, errors and redirects are not worth saving, or must not be saved.
  if (
    answer.status !== 200 ||
    answer.redirected ||
    /no-store/.test(answer.headers.get('Cache-Control')) ||
    !/^text\/html/.test(answer.headers.get('Content-Type'))
  )
    return;
  if (await caches.has(shelf)) await (await caches.open(shelf)).put(address, answer.clone());
  const copy = answer.clone();
  await store(PAGES, MOST_PAGES, address, answer);
  const language = languageOf(await copy.text());
  const there = language && (await caches.match(offline(language), { ignoreVary: true }));
  // Fetched again after a day, because the page contains the site's current design.
  if (language && !(Date.now() - Date.parse(there?.headers.get('Date')) < 864e5)) {
    const list = await fetch(offline(language));
    if (list.ok) await store(FILES, MOST_FILES, offline(language), list);
  }
}

const languageOf = html => /<html[^>]* lang="([\w-]+)"/.exec(html)?.[1];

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
    // The pictures of a draft have public addresses, so the page that asks for them decides.
    const client = await self.clients.get(event.clientId);
    if (client && isPrivate(client.url)) return answer;
    if (answer.status === 200 && !/no-store/.test(answer.headers.get('Cache-Control')))
      event.waitUntil(store(FILES, MOST_FILES, request.url, answer.clone()));
    return answer;
  } catch (error) {
    if (kept) return kept;
    throw error;
  }
}

async function tell(id, saved) {
  // The page does not exist yet when its answer is delivered, so the worker waits for it.
  for (let attempt = 0; attempt < 20; attempt++) {
    const client = await self.clients.get(id);
    if (client) return client.postMessage({ saved });
    await new Promise(done => setTimeout(done, 100));
  }
}
