import type { EditorView } from 'prosemirror-view';
import { find, h } from '../page/dom';
import { request } from '../page/request';
import { t } from '../page/text';
import { attempt } from './session';
import { findArticles, type Listed } from './site';

// See ArticleMetadata.cs.
const mostRelated = 8;
const searchDelayMs = 200;

/** Binds the panel's list of related stories. Returns the function that shows it. */
export function bindRelated(view: EditorView, ownId: string | null | undefined): () => void {
  const search = find<HTMLInputElement>('#related-search');
  const hits = find('#related .editor-hits');
  const headlines = new Map<string, string>();
  let timer: number | undefined;
  let shown: string | undefined;

  function read(): string[] {
    const ids: unknown = view.state.doc.attrs['relatedIds'];
    return Array.isArray(ids) ? ids.map(String) : [];
  }

  function write(ids: string[]): void {
    view.dispatch(view.state.tr.setDocAttribute('relatedIds', ids.length > 0 ? ids : null).setMeta('addToHistory', false));
    search.value = '';
    hits.replaceChildren();
    search.focus();
  }

  async function offer(words: string): Promise<void> {
    const found = words.trim() === '' ? [] : await findArticles(words);
    if (words !== search.value) return;
    const others = found.filter(({ id }) => id !== ownId && !read().includes(id));
    for (const { id, headline } of others) headlines.set(id, headline);
    const buttons = others.map(({ id, headline }) =>
      h('button', { className: 'plain', onclick: () => write([...read(), id]) }, h('bdi', {}, headline)),
    );
    hits.replaceChildren(...buttons);
    if (read().length >= mostRelated) hits.replaceChildren(t('draft.relatedFull', mostRelated));
    else if (words.trim() !== '' && buttons.length === 0) hits.append(t('draft.relatedNone'));
  }

  function list(): void {
    const rows = read().map(id => {
      const name = headlines.get(id) ?? id;
      const onclick = () => write(read().filter(other => other !== id));
      const removal = h('button', { className: 'plain', ariaLabel: t('draft.remove', name), onclick }, '×');
      return h('li', {}, h('bdi', {}, name), removal);
    });
    find('#related ul').replaceChildren(...rows);
  }

  async function loadHeadlines(ids: string[]): Promise<void> {
    const path = `/headlines?${new URLSearchParams({ ids: ids.join(',') })}`;
    // The list works with ids.
    const { articles } = await request<{ articles: Listed[] }>('GET', path).catch(() => ({ articles: [] }));
    for (const { id, headline } of articles) headlines.set(id, headline);
    list();
  }

  search.oninput = () => {
    clearTimeout(timer);
    timer = setTimeout(() => attempt(() => offer(search.value)), searchDelayMs);
  };
  return () => {
    if (shown === read().join()) return;
    shown = read().join();
    list();
    if (read().some(id => !headlines.has(id))) void loadHeadlines(read());
  };
}
