import { dropCursor } from 'prosemirror-dropcursor';
import { gapCursor } from 'prosemirror-gapcursor';
import { history } from 'prosemirror-history';
import { keymap } from 'prosemirror-keymap';
import type { Node } from 'prosemirror-model';
import { EditorState, type Plugin, type Transaction } from 'prosemirror-state';
import { EditorView } from 'prosemirror-view';
import { create } from './dom';
import { doubtfulCells } from './editing/charts';
import { tabFromCursor } from './editing/focus';
import { footnoteNumbers } from './editing/footnotes';
import { listKeymaps } from './editing/keys';
import { markdownShortcuts } from './editing/markdown';
import { pasteAndDrop } from './editing/paste';
import { pendingPlaces } from './editing/pending';
import { limitToPart } from './editing/selection';
import { tableEditing } from './editing/tables';
import type { TextHost } from './host';
import { fieldSelection } from './menus/field';
import { insertMenu } from './menus/insertMenu';
import { askForComment, askForLink } from './menus/prompts';
import { toolbar } from './menus/toolbar';
import { getText } from './model/parts';
import { listMediaViews } from './views/mediaViews';
import { createTableView } from './views/tableView';
import { listTextViews } from './views/textViews';

interface TextEditorOptions {
  doc: Node;
  /** The page's plugins, which take precedence over the editor's. */
  plugins: Plugin[];
  host: TextHost;
  /** Is called after each transaction. Those with other people's steps must have the meta "remote". */
  onTransaction(tr: Transaction, state: EditorState): void;
}

// The same scripts as in the site's TextDirection.cs.
const rightToLeftScripts = /^(Adlm|Arab|Aran|Hebr|Mand|Mend|Nkoo|Rohg|Samr|Syrc|Thaa|Yezi)$/;

function findDirection(language: string): 'ltr' | 'rtl' {
  try {
    return rightToLeftScripts.test(new Intl.Locale(language).maximize().script ?? '') ? 'rtl' : 'ltr';
  } catch {
    return 'ltr';
  }
}

/** Shows the editor at the end of `place`. */
export function createTextEditor(place: HTMLElement, options: TextEditorOptions): EditorView {
  const { doc, host } = options;
  const end = create('span', { tabindex: '-1' });
  const text = create('div');
  place.append(create('div', { class: 'text-editor' }, text, end));
  const label = host.t('text.article');
  const directions = new Map<string, string>();
  const plugins = [
    ...options.plugins,
    insertMenu(host),
    toolbar(host),
    markdownShortcuts(),
    keymap({ 'Mod-k': askForLink(host), 'Mod-Alt-m': askForComment(host) }),
    ...listKeymaps(tabFromCursor(end)).map(keys => keymap(keys)),
    history(),
    pasteAndDrop(host),
    pendingPlaces,
    doubtfulCells,
    fieldSelection,
    footnoteNumbers(host),
    dropCursor({ color: false, width: 2, class: 'text-drop' }),
    gapCursor(),
    tableEditing(),
  ];
  const view: EditorView = new EditorView(
    { mount: text },
    {
      state: EditorState.create({ doc, plugins }),
      nodeViews: { ...listTextViews(host), ...listMediaViews(host), table: createTableView(host) },
      attributes(state) {
        const given = getText(state.doc, 'language');
        const lang = given && given !== 'und' ? given : document.documentElement.lang;
        const dir = directions.get(lang) ?? findDirection(lang);
        directions.set(lang, dir);
        return { class: 'text-page', role: 'textbox', 'aria-multiline': 'true', 'aria-label': label, lang, dir };
      },
      // The cursor stays clear of the page's bars.
      scrollMargin: 96,
      scrollThreshold: 72,
      createSelectionBetween: (_, $anchor, $head) => limitToPart($anchor, $head),
      dispatchTransaction(root) {
        const { state, transactions } = view.state.applyTransaction(root);
        view.updateState(state);
        for (const tr of transactions) options.onTransaction(tr, view.state);
      },
    },
  );
  return view;
}
