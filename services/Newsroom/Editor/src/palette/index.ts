import { h } from '../page/dom';
import { isComposing } from '../page/keys';
import { request } from '../page/request';
import { t } from '../page/text';

/** A result. One with `fields` is an action, which is posted as a form. */
interface Entry {
  label: string;
  hint: string;
  url: string;
  fields?: Record<string, string> | null;
}

interface Results {
  entries: Entry[];
  notice?: string | null;
}

const typingPauseMs = 120;

/** Opens the search for drafts, articles, pages and actions. The page must export the UI text "palette.". */
export function openPalette(): void {
  if (document.querySelector('dialog.palette')) return;
  const label = t('palette.label');
  const input = h('input', { role: 'combobox', ariaLabel: label, placeholder: label, maxLength: 2000 });
  Object.assign(input, { ariaExpanded: 'false', ariaAutoComplete: 'list', autocomplete: 'off', enterKeyHint: 'go' });
  input.setAttribute('aria-controls', 'palette-results');
  const list = h('ul', { id: 'palette-results', role: 'listbox', ariaLabel: t('palette.results') });
  const notice = h('p', { className: 'notice warn', hidden: true });
  const status = h('p', { className: 'unseen', role: 'status' });
  const close = h('button', { className: 'plain', onclick: () => dialog.close() }, t('palette.close'));
  const field = h('div', { className: 'palette-field' }, input, close);
  const dialog = h('dialog', { className: 'palette', ariaLabel: label }, field, notice, list, status);
  let entries: Entry[] = [];
  let active = 0;
  let latestSearch = 0;
  let isCurrent = false;
  let isEnterPending = false;

  function activate(index: number): void {
    active = (index + entries.length) % entries.length;
    for (const [place, option] of [...list.children].entries()) option.ariaSelected = String(place === active);
    const option = list.children[active];
    option?.scrollIntoView({ block: 'nearest' });
    input.setAttribute('aria-activedescendant', option?.id ?? '');
  }

  function show(results: Results): void {
    entries = results.entries;
    list.replaceChildren(...entries.map(createOption));
    list.hidden = entries.length === 0;
    input.ariaExpanded = String(!list.hidden);
    notice.textContent = results.notice ?? '';
    notice.hidden = !results.notice;
    status.textContent = results.notice ?? t('palette.count', entries.length);
    activate(0);
  }

  async function search(pauseMs: number): Promise<void> {
    const ticket = ++latestSearch;
    isCurrent = isEnterPending = false;
    await new Promise(resolve => setTimeout(resolve, pauseMs));
    if (ticket !== latestSearch) return;
    const results = await request<Results>('GET', `/palette?${new URLSearchParams({ q: input.value })}`).catch(
      (error: Error) => ({ entries: [], notice: error.message }),
    );
    if (ticket !== latestSearch || !dialog.open) return;
    show(results);
    isCurrent = true;
    if (isEnterPending) choose(entries[0]);
  }

  input.addEventListener('input', () => void search(typingPauseMs));
  input.addEventListener('keydown', event => {
    if (isComposing(event)) return;
    if (event.key === 'ArrowDown') activate(active + 1);
    else if (event.key === 'ArrowUp') activate(active - 1);
    else if (event.key !== 'Enter') return;
    // Enter right after typing means the first result of these words, not one of the words before.
    else if (isCurrent) choose(entries[active]);
    else isEnterPending = true;
    event.preventDefault();
  });
  dialog.addEventListener('click', event => {
    if (event.target === dialog) dialog.close();
  });
  dialog.addEventListener('close', () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  void search(0);
}

function createOption(entry: Entry, index: number): HTMLElement {
  return h(
    'li',
    { id: `palette-${index}`, role: 'option', onclick: () => choose(entry) },
    h('bdi', {}, entry.label),
    h('span', { className: 'quiet' }, entry.hint),
  );
}

function choose(entry: Entry | undefined): void {
  if (!entry) return;
  document.querySelector<HTMLDialogElement>('dialog.palette')?.close();
  if (!entry.fields) return location.assign(entry.url);
  const fields = Object.entries(entry.fields).map(([name, value]) => h('input', { type: 'hidden', name, value }));
  document.body.appendChild(h('form', { method: 'post', action: entry.url }, ...fields)).submit();
}
