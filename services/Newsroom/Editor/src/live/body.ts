import { baseKeymap, toggleMark } from 'prosemirror-commands';
import { gapCursor } from 'prosemirror-gapcursor';
import { history, redo, undo } from 'prosemirror-history';
import { keymap } from 'prosemirror-keymap';
import { splitListItem } from 'prosemirror-schema-list';
import { type Command, EditorState, Selection } from 'prosemirror-state';
import { goToNextCell } from 'prosemirror-tables';
import { EditorView } from 'prosemirror-view';
import { uploadPicture } from '../library/picture-upload';
import { find } from '../page/dom';
import { request } from '../page/request';
import { t } from '../page/text';
import { pasteTable, prepareHtml } from '../text/editing/foreignPaste';
import { findLink, removeLink, setLink, toUrl } from '../text/editing/links';
import { isPending, pendingPlaces } from '../text/editing/pending';
import { deleteTable, tableEditing } from '../text/editing/tables';
import type { PasteHost } from '../text/host';
import { parseArticle, serializeArticle } from '../text/model/article';
import { findPart, isEmptyParagraph } from '../text/model/parts';
import { schema } from '../text/model/schema';
import { askForUrl } from './question';

const breakLine: Command = (state, dispatch) => {
  dispatch?.(state.tr.replaceSelectionWith(schema.nodes.lineBreak.create()).scrollIntoView());
  return true;
};

const plugins = [
  history(),
  keymap({
    'Mod-z': undo,
    'Mod-y': redo,
    'Shift-Mod-z': redo,
    'Mod-b': toggleMark(schema.marks.strong),
    'Mod-i': toggleMark(schema.marks.em),
    'Shift-Enter': breakLine,
    Enter: splitListItem(schema.nodes.listItem),
    Tab: goToNextCell(1),
    'Shift-Tab': goToNextCell(-1),
  }),
  keymap(baseKeymap),
  pendingPlaces,
  gapCursor(),
  tableEditing(),
];

/** The text of a post. It has the articles' schema, so it keeps all markup, but has few controls. */
export class BodyField {
  private readonly view: EditorView;
  private readonly deleteTableButton: HTMLElement;
  private base = { body: '' };
  private article = parseArticle(this.base);

  constructor(form: HTMLElement, onChange: () => void, notify: (message: string) => void) {
    const host: PasteHost = { t, notify, upload: uploadPicture, clean: paste => request('POST', '/clean', paste) };
    this.deleteTableButton = find('[data-delete-table]', form);
    this.view = new EditorView(
      { mount: find('[data-body]', form) },
      {
        state: this.createState(),
        attributes: ({ doc }) => ({
          role: 'textbox',
          'aria-multiline': 'true',
          'aria-label': t('live.text'),
          dir: doc.textContent ? 'auto' : document.dir,
          'data-placeholder': doc.content.size > 2 ? '' : t('live.placeholder'),
        }),
        transformPastedHTML: prepareHtml,
        handlePaste: (view, { clipboardData: data }, { content }) => {
          if (data && pasteTable(view, host, data.getData('text/html'), data.getData('text/plain'))) return true;
          const text = content.textBetween(0, content.size, ' ').trim();
          const url = /^https?:/i.test(text) && toUrl(text);
          return !!url && setLink(url, text)(view.state, view.dispatch);
        },
        dispatchTransaction: transaction => {
          this.show(this.view.state.apply(transaction));
          if (transaction.docChanged) onChange();
        },
      },
    );
    find('[data-link]', form).onclick = () => void this.editLink();
    this.deleteTableButton.onclick = () => {
      deleteTable(this.view.state, this.view.dispatch);
      this.focus();
    };
  }

  /** Blocks that were not edited keep their HTML exactly. */
  get html(): string {
    const { article } = this;
    const edited = article.copy(article.content.replaceChild(article.childCount - 1, this.view.state.doc));
    return serializeArticle(edited, this.base).body ?? '';
  }

  set html(body: string) {
    this.base = { body };
    this.article = parseArticle(this.base);
    this.show(this.createState());
  }

  get isPasting(): boolean {
    return isPending(this.view);
  }

  /** Removes a text from the start, and returns whether the field began with it. */
  removeStart(body: string): boolean {
    const { doc, tr } = this.view.state;
    const start = findPart(parseArticle({ body }), 'body').node;
    const end = Selection.atEnd(start).to;
    if (end > doc.content.size || !doc.cut(0, end).eq(start)) return false;
    tr.delete(0, end);
    if (tr.doc.childCount > 1 && isEmptyParagraph(tr.doc.firstChild)) tr.delete(0, 2);
    this.view.dispatch(tr);
    return true;
  }

  focus(): void {
    this.view.focus();
  }

  private show(state: EditorState): void {
    this.view.updateState(state);
    this.deleteTableButton.hidden = !deleteTable(state);
  }

  private createState(): EditorState {
    return EditorState.create({ doc: findPart(this.article, 'body').node, plugins });
  }

  private async editLink(): Promise<void> {
    const present = findLink(this.view.state.selection.$from)?.mark.attrs['href'] as string | undefined;
    const typed = await askForUrl(present ?? '', text => toUrl(text) !== null);
    if (typed !== undefined) {
      const url = toUrl(typed);
      const command = url ? setLink(new URL(url, location.origin).href, typed) : removeLink;
      command(this.view.state, this.view.dispatch);
    }
    this.focus();
  }
}
