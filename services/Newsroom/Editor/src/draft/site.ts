import { find } from '../page/dom';
import { request } from '../page/request';

export interface Listed {
  id: string;
  headline: string;
  path: string;
  section: string[];
}

const searchTimeoutMs = 10_000;
const suggestionDelayMs = 150;
const mostLinks = 8;
let latest: Promise<Listed[]> | undefined;

function listLatest(): Promise<Listed[]> {
  return (latest ??= request<{ articles: Listed[] }>('GET', '/latest').then(
    ({ articles }) => articles,
    () => {
      latest = undefined;
      return [];
    },
  ));
}

export async function searchArticles(siteUrl: string, words: string): Promise<{ headline: string; url: string }[]> {
  return (await findArticles(words)).map(({ headline, path }) => ({ headline, url: siteUrl + path }));
}

/** Published articles to link to: the latest, or the hits of the readers' search. */
export async function findArticles(words: string): Promise<Listed[]> {
  let found: Listed[];
  if (words.trim() === '') found = await listLatest();
  else {
    const query = new URLSearchParams({ q: words });
    const response = await fetch(`/api/search?${query}`, { signal: AbortSignal.timeout(searchTimeoutMs) });
    const hits = response.ok ? ((await response.json()) as { hits: Listed[] }).hits : [];
    // The search does not know the start of a word.
    const begun = (await listLatest()).filter(({ headline }) => headline.toLowerCase().includes(words.toLowerCase()));
    found = [...begun, ...hits.filter(hit => !begun.some(({ path }) => path === hit.path))];
  }
  return found.slice(0, mostLinks);
}

/** Adds the sections of the latest articles to the panel's suggestions. */
export async function suggestSections(): Promise<void> {
  const list = find<HTMLDataListElement>('#sections');
  const used = (await listLatest()).map(({ section }) => section.join(' / '));
  const names = new Set([...[...list.options].map(({ value }) => value), ...used.sort()]);
  list.replaceChildren(...[...names].map(name => new Option('', name)));
}

/** Offers the site's topics or authors that contain what is typed into a field. */
export function suggestNames(input: HTMLElement & { name: string; value: string }): void {
  let timer: number | undefined;
  const load = async (text: string) => {
    const query = new URLSearchParams({ field: input.name, text });
    // The field works without suggestions.
    const names = await request<string[]>('GET', `/names?${query}`).catch(() => []);
    if (text === input.value) find(`#${input.name}-names`).replaceChildren(...names.map(name => new Option('', name)));
  };
  input.onfocus = input.oninput = () => {
    clearTimeout(timer);
    timer = setTimeout(() => void load(input.value), suggestionDelayMs);
  };
}
