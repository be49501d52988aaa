import { type EditorState, Plugin, PluginKey, type PluginView } from 'prosemirror-state';
import type { EditorView } from 'prosemirror-view';
import { acceptsBlocks } from '../editing/blocks';
import type { TextHost } from '../host';
import { createIconButton } from '../icons';
import { isEmptyParagraph } from '../model/parts';
import { type Entry, listInsertEntries } from './entries';
import { Listbox } from './Listbox';
import { followWindow, placeMenu } from './popup';

/** The position at which the menu was opened. The text from there to the cursor filters it. */
const key = new PluginKey<number | null>('insertMenu');
const maxQuery = 30;

function readTyped(state: EditorState, from: number): string | null {
  const { $from, empty } = state.selection;
  const isNear = empty && from >= $from.start() && from <= $from.pos && $from.pos - from <= maxQuery;
  return isNear ? state.doc.textBetween(from, $from.pos) : null;
}

/** The menu of blocks, which opens with "/" or with the plus button beside an empty line. */
export function insertMenu(host: TextHost): Plugin {
  let menu: InsertMenu | undefined;
  return new Plugin<number | null>({
    key,
    state: {
      init: () => null,
      apply(tr, opened, before, state) {
        const set = tr.getMeta(key) as number | null | undefined;
        if (set !== undefined) return set;
        if (opened === null) return isSlashTyped(before, state) && !tr.getMeta('remote') ? before.selection.from : null;
        const from = tr.mapping.map(opened, -1);
        const typed = readTyped(state, from);
        return typed === null || /^\/?\s/.test(typed) || (typed === '' && readTyped(before, opened)) ? null : from;
      },
    },
    props: {
      handleKeyDown: (_, event) => menu?.handleKey(event) ?? false,
      handleDOMEvents: { blur: () => menu?.close() },
    },
    view: view => (menu = new InsertMenu(view, host)),
  });
}

// Keyboards of phones send no key events, so the document is asked.
function isSlashTyped(before: EditorState, { selection: { $from, empty }, doc }: EditorState): boolean {
  if (!empty || doc.content.size !== before.doc.content.size + 1 || $from.pos !== before.selection.from + 1)
    return false;
  return acceptsBlocks($from) && /^\s?\/$/.test(doc.textBetween(Math.max($from.start(), $from.pos - 2), $from.pos));
}

class InsertMenu implements PluginView {
  private readonly entries: Entry[];
  private readonly list: Listbox;
  private readonly plus: HTMLElement;
  private readonly closing = new AbortController();
  private typed: string | null = null;

  constructor(
    private readonly view: EditorView,
    private readonly host: TextHost,
  ) {
    this.entries = listInsertEntries(host);
    this.list = new Listbox(host.t('text.insert'), view.dom);
    this.list.dom.classList.add('text-popup');
    this.plus = createIconButton('plus', host.t('text.insert'), () => {
      view.focus();
      view.dispatch(view.state.tr.setMeta(key, this.typed === null ? view.state.selection.from : null));
    });
    this.plus.classList.add('text-plus');
    view.dom.after(this.plus, this.list.dom);
    followWindow(() => this.place(), this.closing.signal);
    // A picture that has loaded moves the lines below it.
    view.dom.addEventListener('load', () => this.place(), { capture: true, signal: this.closing.signal });
    this.update();
  }

  update(): void {
    const { state, editable } = this.view;
    const { $from, empty } = state.selection;
    const isHidden = !(editable && empty && isEmptyParagraph($from.parent) && acceptsBlocks($from));
    if (this.plus.hidden !== isHidden) this.plus.hidden = isHidden;
    const from = key.getState(state) ?? null;
    const typed = from === null ? null : readTyped(state, from);
    if (typed !== this.typed) {
      this.typed = typed;
      this.list.show(typed === null ? [] : this.listChoices(typed));
    }
    this.place();
  }

  handleKey(event: KeyboardEvent): boolean {
    if (this.list.dom.hidden) return false;
    if (event.key !== 'Escape') return this.list.handleKey(event);
    event.stopPropagation();
    this.close();
    return true;
  }

  close(): void {
    if (this.typed !== null) this.view.dispatch(this.view.state.tr.setMeta(key, null));
  }

  destroy(): void {
    this.closing.abort();
    this.plus.remove();
    this.list.dom.remove();
  }

  private listChoices(typed: string) {
    const query = typed.replace(/^\//, '').toLowerCase();
    const isAlone = this.view.state.selection.$from.parentOffset === typed.length;
    const choices = this.entries
      .filter(entry => isAlone || entry.isInline)
      .map(entry => ({
        ...entry,
        label: this.host.t(`text.${entry.name}`, entry.subject ?? ''),
        run: () => this.run(entry),
      }));
    const starts = choices.filter(({ label }) => label.toLowerCase().startsWith(query));
    const getWords = ({ name, label }: (typeof choices)[number]) => `${label} ${name} ${synonyms[name] ?? ''}`;
    return [...new Set([...starts, ...choices.filter(choice => getWords(choice).toLowerCase().includes(query))])];
  }

  private run(entry: Entry): void {
    const { view } = this;
    const { from, $from } = view.state.selection;
    let start = from - (this.typed?.length ?? 0);
    // The reference to a note follows its word without a space.
    if (entry.name === 'footnote' && start > $from.start()) start--;
    view.dispatch(view.state.tr.delete(start, from).setMeta(key, null));
    entry.command(view.state, view.dispatch, view);
  }

  private place(): void {
    const { view, plus, list } = this;
    if (plus.hidden && list.dom.hidden) return;
    const from = key.getState(view.state) ?? view.state.selection.from;
    const line = view.coordsAtPos(from);
    const isRightToLeft = view.dom.dir === 'rtl';
    if (!list.dom.hidden) placeMenu(list.dom, line, isRightToLeft);
    plus.dataset.side = isRightToLeft ? 'right' : 'left';
    plus.style.top = `${(line.top + line.bottom) / 2 - (plus.parentElement?.getBoundingClientRect().top ?? 0)}px`;
  }
}

// The names that other editors use.
const synonyms: Record<string, string> = {
  picture: 'image photo',
  heading: 'h2',
  subheading: 'h3',
  box: 'callout',
  embed: 'video youtube map',
  articleLink: 'related bookmark',
  details: 'toggle',
  rule: 'hr line',
};
