import { type EditorState, NodeSelection, Plugin, type PluginView } from 'prosemirror-state';
import { CellSelection, isInTable } from 'prosemirror-tables';
import type { EditorView } from 'prosemirror-view';
import { create, createButton, setAttributes } from '../dom';
import { findLink } from '../editing/links';
import { goToNextCell } from '../editing/tables';
import type { TextHost } from '../host';
import { createIconButton } from '../icons';
import { findDepth, getText } from '../model/parts';
import { type Entry, listTools, type Tools } from './entries';
import { fieldSelection } from './field';
import { Listbox } from './Listbox';
import { followWindow, measureSelection, placeMenu, placeToolbar } from './popup';

/** The toolbar of the selected text, or of the link or the table at the cursor. Tab or Alt+F10 goes into it. */
export function toolbar(host: TextHost): Plugin {
  let bar: Toolbar | undefined;
  return new Plugin({
    props: { handleKeyDown: (_, event) => bar?.handleEditorKey(event) ?? false },
    view: view => (bar = new Toolbar(view, host)),
  });
}

class Toolbar implements PluginView {
  private readonly dom = create('div', { class: 'text-popup text-toolbar', role: 'toolbar', hidden: '' });
  private readonly url = create('span', { class: 'text-url', dir: 'ltr' });
  private readonly all: ReturnType<typeof listTools>;
  private readonly more: HTMLButtonElement;
  private readonly menu: Listbox;
  private readonly closing = new AbortController();
  private tools: Tools | null = null;
  private buttons = new Map<Entry, HTMLButtonElement>();
  private isDragging = false;

  constructor(
    private readonly view: EditorView,
    private readonly host: TextHost,
  ) {
    this.all = listTools(host);
    this.more = createIconButton('more', host.t('text.more'), () => this.showMenu(!!this.menu.dom.hidden));
    setAttributes(this.more, { role: 'combobox', 'aria-haspopup': 'listbox', 'aria-expanded': 'false' });
    this.menu = new Listbox(host.t('text.more'), this.more);
    this.menu.dom.classList.add('text-popup');
    this.dom.addEventListener('keydown', event => this.handleKey(event));
    view.dom.after(this.dom, this.menu.dom);
    const { signal } = this.closing;
    // During "focusout" nothing has the focus.
    const updateSoon = () => setTimeout(() => signal.aborted || this.update());
    for (const name of ['focusin', 'focusout']) document.addEventListener(name, updateSoon, { signal });
    // A toolbar that appears during a drag would get under the pointer.
    view.dom.addEventListener('mousedown', () => (this.isDragging = true), { signal });
    for (const name of ['mouseup', 'dragend', 'keydown'])
      document.addEventListener(name, () => this.isDragging && ((this.isDragging = false), updateSoon()), { signal });
    followWindow(() => this.place(), signal);
  }

  update(): void {
    const { state } = this.view;
    const tools = this.chooseTools(state);
    if (tools !== this.tools) this.show(tools);
    if (!tools) return;
    const isOffered = (entry: Entry) => entry.command(state, undefined, this.view);
    for (const [entry, button] of this.buttons) {
      button.hidden = !isOffered(entry);
      setAttributes(button, { 'aria-pressed': entry.isActive ? `${entry.isActive(state)}` : null });
    }
    this.more.hidden = !tools.more.some(isOffered);
    this.dom.hidden = this.listButtons().length === 0;
    const link = tools === this.all.link && findLink(state.selection.$from);
    if (link) this.url.textContent = getText(link.mark, 'href');
    this.place();
  }

  handleEditorKey(event: KeyboardEvent): boolean {
    const isTab = event.key === 'Tab' && !event.shiftKey;
    if (!isTab && !(event.key === 'F10' && event.altKey)) return false;
    this.update();
    const { state } = this.view;
    // In a table, Tab goes through the cells first.
    if (this.dom.hidden || (isTab && (isInTable(state) ? goToNextCell(state) : state.selection.empty))) return false;
    this.listButtons()[0]?.focus();
    return true;
  }

  destroy(): void {
    this.closing.abort();
    this.dom.remove();
    this.menu.dom.remove();
  }

  private chooseTools(state: EditorState): Tools | null {
    const { selection } = state;
    const hasFocus = document.activeElement === this.view.dom || this.dom.contains(document.activeElement);
    if (!hasFocus || !this.view.editable || this.isDragging || fieldSelection.getState(state)) return null;
    if (selection instanceof NodeSelection) return null;
    if (!selection.empty && !(selection instanceof CellSelection)) return this.all.text;
    if (selection.empty && selection.$from.textOffset > 0 && findLink(selection.$from)) return this.all.link;
    return isInTable(state) ? this.all.table : null;
  }

  private show(tools: Tools | null): void {
    this.tools = tools;
    this.showMenu(false);
    this.dom.hidden = !tools;
    if (!tools) return;
    this.buttons = new Map(tools.buttons.map(entry => [entry, this.createButton(entry)]));
    this.dom.setAttribute('aria-label', tools.label);
    this.dom.replaceChildren(...(tools === this.all.link ? [this.url] : []), ...this.buttons.values(), this.more);
    // The arrow keys move within the toolbar, and Tab leaves it.
    for (const button of this.dom.querySelectorAll('button')) button.tabIndex = -1;
  }

  private createButton(entry: Entry): HTMLButtonElement {
    const [label, run] = [this.host.t(`text.${entry.name}`), () => this.run(entry)];
    const button = entry.icon
      ? createIconButton(entry.icon, label, run)
      : createButton({ class: 'text-button' }, [label], run);
    if (entry.hint) button.title = `${label} (${entry.hint})`;
    return button;
  }

  private run(entry: Entry): void {
    this.showMenu(false);
    this.view.focus();
    entry.command(this.view.state, this.view.dispatch, this.view);
  }

  private showMenu(isOpen: boolean): void {
    const { state } = this.view;
    const entries = isOpen ? (this.tools?.more.filter(entry => entry.command(state)) ?? []) : [];
    this.menu.show(
      entries.map(entry => ({
        label: this.host.t(`text.${entry.name}`),
        hint: entry.isActive?.(state) ? '✓' : entry.hint,
        run: () => this.run(entry),
      })),
    );
    this.more.setAttribute('aria-expanded', `${isOpen}`);
    if (!isOpen) return;
    this.more.focus();
    this.place();
  }

  private listButtons(): HTMLButtonElement[] {
    return [...this.dom.querySelectorAll<HTMLButtonElement>('button:not([hidden])')];
  }

  private handleKey(event: KeyboardEvent): void {
    const buttons = this.listButtons();
    if (event.key === 'Escape' && !this.menu.dom.hidden) {
      this.showMenu(false);
    } else if (event.key === 'Escape') {
      this.view.focus();
    } else if (event.key === 'ArrowLeft' || event.key === 'ArrowRight') {
      const step = (event.key === 'ArrowRight') === (getComputedStyle(this.dom).direction === 'ltr') ? 1 : -1;
      this.showMenu(false);
      buttons.at((buttons.findIndex(button => button === event.target) + step) % buttons.length)?.focus();
    } else if (event.key === 'Tab') {
      this.showMenu(false);
      if (!event.shiftKey) return;
      this.view.focus();
    } else if (!this.menu.handleKey(event)) {
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  }

  private place(): void {
    const { view, dom } = this;
    if (dom.hidden) return;
    const { $from } = view.state.selection;
    const table = this.tools === this.all.table && view.nodeDOM($from.before(findDepth($from, 'tableFigure') || 1));
    placeToolbar(dom, table instanceof Element ? table.getBoundingClientRect() : measureSelection(view));
    if (this.menu.dom.hidden) return;
    const { left, right, top, bottom } = dom.getBoundingClientRect();
    // The menu leaves the first selected line in sight.
    const line = Math.min(view.coordsAtPos($from.pos).bottom, bottom + 48);
    placeMenu(this.menu.dom, { left, right, top, bottom: Math.max(bottom, line) }, document.dir !== 'rtl');
  }
}
