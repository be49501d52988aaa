// The pages and API lists that the benchmark requests.
import { ask } from '../edge/platform.mjs';
import { pause, until } from '../edge/servers.mjs';
import { api, articlesPerDay, patienceSeconds, postArticle, shortArticle, untilVisible } from './archive.mjs';

const pageSize = 24;

async function getPage(site, path, text) {
  const { status, headers, body } = await ask(site, path);
  if (status !== 200 || !body.includes(text)) throw new Error(`${path}: status ${status} without ${text}`);
  return { isCached: headers['x-cache'] === 'hit' };
}

// A corrected article in all lists evicts their pages, and what Rendering remembers of them. The gateway renders
// sections again at once, except after a change that is no news. So a pin comes last.
export async function changeLists(site) {
  const id = await postArticle(site);
  await api(site, `/api/articles/${id}/notes`, '{"kind": "Correction", "text": "The date was wrong."}');
  await pause(1_000);
  await api(site, `/api/articles/${id}/pin`, '{"place": 1}', { method: 'PUT' });
  await api(site, `/api/articles/${id}/pin`, undefined, { method: 'DELETE' });
  const isUnpinned = async () => !JSON.parse(await api(site, '/api/articles?has=pin')).articles.length;
  await until('the end of the pin', isUnpinned, patienceSeconds);
  await untilVisible(site, id);
}

const lists = [
  ['section', '/news', 7],
  ['topic', '/topics/' + shortArticle(0).topics[0], 40],
  ['author', '/authors/writer-0', 50],
  ['edition', '/latest', 1],
  ['corrections', '/corrections', 100],
];
const page = (name, path, text = '<h1') => ({ name, run: site => getPage(site, path(site), text) });
const daysAgo = days => new Date(Date.now() - days * 86_400_000).toISOString();

const pages = [
  ...lists.flatMap(([name, path, share]) => [
    page(`${name}, first page`, () => path),
    page(`${name}, middle page`, site => `${path}?page=${Math.floor(site.count / share / pageSize / 2)}`),
    page(`${name}, oldest page`, () => `${path}?page=1`),
  ]),
  page('feed, middle page', site => `/news/feed.xml?page=${Math.floor(site.count / 7 / 30 / 2)}`, '<item>'),
  ...[['year', 4], ['month', 7], ['day', 10]].map(([name, length]) =>
    page(`archive of a ${name}`, () => '/' + daysAgo(45).slice(0, length).replaceAll('-', '/')),
  ),
  page('sitemap index', () => '/sitemap.xml', '<sitemap>'),
  page('sitemap of a month', () => `/sitemap-${daysAgo(45).slice(0, 7)}-3.xml`, '<url>'),
];

// Filters that fill a page, then filters that no article matches.
const full = ['state=published', 'state=killed', 'section=sport', 'author=writer%207', 'language=en', 'text=text'];
const empty = [
  ...['state=embargoed', 'state=scheduled', 'state=withdrawn', 'has=pin', 'has=plans', 'has=proposals', 'kind=Live'],
  ...['kind=Opinion', 'section=none', 'author=none', 'topic=none', 'source=none', 'by=none', 'language=fa', 'text=0x0'],
];

async function list(site, query, expected) {
  for (const order of ['oldest', 'newest']) {
    const { articles } = JSON.parse(await api(site, `/api/articles?order=${order}&${query}`));
    if (articles.length !== expected) throw new Error(`${query}: ${articles.length} articles, not ${expected}`);
  }
}

const middle = site => daysAgo(site.count / articlesPerDay / 2);
const apiLists = [
  { name: 'API, no filter', run: site => list(site, '', 50) },
  { name: 'API, since', run: site => list(site, 'since=' + middle(site), 50) },
  { name: 'API, after', run: site => list(site, `after=${Date.parse(middle(site))}-`, 50) },
  ...full.map(query => ({ name: 'API, ' + query, run: site => list(site, query, 50) })),
  ...empty.map(query => ({ name: 'API, ' + query, run: site => list(site, query, 0) })),
  { name: 'status', run: site => api(site, '/api/status') },
];

export const reads = [...pages, ...apiLists];
