import { findNext, getMatchHighlights,  SearchQuery, setSearchState } from 'prosemirror-search';
import type { EditorView } from 'prosemirror-view';
import { find } from '../page/dom';
import { t } from '../page/text';

/** Binds the bar that finds and replaces words. Returns the function that opens it. */
export function bindFind(view: EditorView): () => void {
  const form = find<HTMLFormElement>('#find');
  const field = (name: string) => find<HTMLInputElement>(`[name=${name}]`, form);
  const listMatches = () => getMatchHighlights(view.state).find();
  const count = () => listMatches().length;
  const tell = (key: string, number: number) => (find('output', form).textContent = t(key, number));
  const search = (words: string) => {
    const query = new SearchQuery({ search: words, literal: true, caseSensitive: field('case').checked });
    view.dispatch(setSearchState(view.state.tr, query));
    tell('find.count', count());
  };
  const close = () => {
    search('');
    form.hidden = true;
    view.focus();
  };
  form.oninput = () => search(field('words').value);
  form.onreset = close;
  form.onkeydown = ({ key }) => (key === 'Escape' ? close() : undefined);
  form.onsubmit = event => {
    event.preventDefault();
    const action = event.submitter?.getAttribute('name');
    const { tr, selection } = view.state;
    const chosen = listMatches().filter(
      ({ from, to }) => action === 'all' || (action === 'replace' && from === selection.from && to === selection.to),
    );
    // The library's own commands would read "$1" in a replacement as a group, and a price would lose it.
    for (const { from, to } of chosen.sort((one, other) => other.from - one.from))
      tr.insertText(field('replacement').value, from, to);
    view.dispatch(tr);
    findNext(view.state, view.dispatch);
    tell(action === 'all' ? 'find.replaced' : 'find.count', action === 'all' ? chosen.length : count());
    // The editor scrolls only while it has the focus.
    view.dom.querySelector('.ProseMirror-active-search-match')?.scrollIntoView({ block: 'center' });
  };
  return () => {
    form.hidden = false;
    field('words').select();
    field('words').focus();
    search(field('words').value);
  };
}
