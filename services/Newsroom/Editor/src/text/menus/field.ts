import { Plugin } from 'prosemirror-state';
import { Decoration, DecorationSet, type EditorView } from 'prosemirror-view';
import { isComposing } from '../../page/keys';
import { create, createButton, setAttributes } from '../dom';
import type { TextHost } from '../host';
import { type Choice, Listbox } from './Listbox';
import { followWindow, measureSelection, placeMenu } from './popup';

export interface FieldOptions {
  label: string;
  value?: string;
  /** Applies the text, or returns why it cannot. */
  submit(text: string): string | undefined;
  /** Is called at the start and after each key, with a function that shows choices for the text. */
  suggest?(text: string, show: (choices: Choice[], active: number, message?: string) => void): void;
}

/** Keeps the selection in sight while a field has the focus. */
export const fieldSelection: Plugin<boolean> = new Plugin<boolean>({
  state: { init: () => false, apply: (tr, isOpen) => (tr.getMeta(fieldSelection) as boolean | undefined) ?? isOpen },
  props: {
    decorations(state) {
      const { from, to } = state.selection;
      if (!this.getState(state)) return null;
      return DecorationSet.create(state.doc, [Decoration.inline(from, to, { class: 'text-selected' })]);
    },
  },
});

/** Asks for one line of text beside the selection. Escape or a click elsewhere closes the field. */
export function openField(view: EditorView, host: TextHost, options: FieldOptions): void {
  const { label } = options;
  const input = create('input', { type: 'text', dir: 'auto', 'aria-label': label, placeholder: label });
  setAttributes(input, { autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false', enterkeyhint: 'done' });
  const list = new Listbox(host.t('text.suggestions'), input);
  const message = create('p', { role: 'status' });
  const apply = createButton({ class: 'text-button' }, [host.t('text.apply')], submit);
  const attributes = { class: 'text-popup text-field', role: 'dialog', 'aria-label': label };
  const dialog = create('div', attributes, create('div', {}, input, apply), message, list.dom);
  const closing = new AbortController();
  const { signal } = closing;

  function place() {
    placeMenu(dialog, measureSelection(view), view.dom.dir === 'rtl');
  }

  function close(returnsFocus: boolean) {
    if (signal.aborted) return;
    closing.abort();
    view.dispatch(view.state.tr.setMeta(fieldSelection, false));
    if (returnsFocus) view.focus();
    dialog.remove();
  }

  function submit() {
    const problem = options.submit(input.value.trim());
    if (!problem) return close(true);
    message.textContent = problem;
    place();
  }

  function show(choices: Choice[], active: number, text = '') {
    if (signal.aborted) return;
    const closeAfter = (choice: Choice) => () => {
      choice.run();
      close(true);
    };
    list.show(
      choices.map(choice => ({ ...choice, run: closeAfter(choice) })),
      active,
    );
    setAttributes(input, { role: 'combobox', 'aria-expanded': `${choices.length > 0}` });
    message.textContent = text;
    place();
  }

  dialog.addEventListener('keydown', event => {
    if (isComposing(event)) return;
    if (event.key === 'Escape') close(true);
    else if (event.target === apply) return;
    else if (!list.handleKey(event)) {
      if (event.key !== 'Enter') return;
      submit();
    }
    event.preventDefault();
    event.stopPropagation();
  });
  // The field stays while the user fetches a URL from another window.
  dialog.addEventListener('focusout', ({ relatedTarget }) => {
    if (document.hasFocus() && !dialog.contains(relatedTarget as Node | null)) close(false);
  });
  input.addEventListener('input', () => options.suggest?.(input.value.trim(), show));
  followWindow(place, signal);
  view.dom.after(dialog);
  view.dispatch(view.state.tr.setMeta(fieldSelection, true));
  input.value = options.value ?? '';
  place();
  input.focus();
  input.select();
  options.suggest?.(input.value, show);
}
