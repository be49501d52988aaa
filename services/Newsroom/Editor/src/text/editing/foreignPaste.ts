import { Fragment, type ResolvedPos, Slice } from 'prosemirror-model';
import { CellSelection, isInTable, selectedRect } from 'prosemirror-tables';
import type { EditorView } from 'prosemirror-view';
import type { PasteHost } from '../host';
import { findDepth, findPart, isInBody } from '../model/parts';
import { markNodes, parseInert, readBlocks } from '../model/readHtml';
import { schema } from '../model/schema';
import { fitSpans } from '../model/tableSpans';
import { moveCursor } from './blocks';
import { hasInlinePictures, markFootnotes, uploadInlinePictures } from './foreignHtml';
import { endsInSpan, findLoneTable, fitTables, hasTable, markHeaderRows } from './foreignTables';
import { awaitAt } from './pending';
import { isMarkdownTable, splitParagraphs } from './plainText';

const { nodes } = schema;
const cleanerPatienceMs = 4000;

// Comments, hidden text and tracked deletions of word processors. Readers must not get them.
const unpublished = `del, comment, .msoDel, .MsoCommentReference, [data-style*="mso-element:comment"],
  [data-style*="display:none"], [data-style*="mso-hide:all"]`;

const hasHiddenCells = (root: HTMLElement) =>
  [...root.querySelectorAll('tr, td, th')].some(
    part => part.matches('[hidden], [data-style*="display:none"]') && part.textContent.trim(),
  );

function removeUnpublished(root: HTMLElement): void {
  for (const part of root.querySelectorAll(unpublished)) {
    // Without a hidden row or cell, the others would move under other headings.
    if (part.matches('tr')) for (const cell of part.children) cell.replaceChildren();
    else if (part.matches('td, th')) part.replaceChildren();
    else part.remove();
  }
}

/** The HTML for a paste that ProseMirror parses itself. */
export function prepareHtml(html: string): string {
  const root = parseInert(html);
  if (!html.includes('data-pm-slice')) removeUnpublished(root);
  root.querySelectorAll('table').forEach(fitSpans);
  return root.innerHTML;
}

/** Pastes content that has a table. Returns false for other content, and for cells that fill those of a table. */
export function pasteTable(view: EditorView, host: PasteHost, html: string, text: string): boolean {
  const { state } = view;
  const root = parseInert(html);
  const isOwn = html.includes('data-pm-slice');
  if (!hasTable(root)) {
    // Editors of code add HTML that only colours the signs.
    if (isOwn || !isMarkdownTable(text)) return false;
    pasteForeign(view, host, null, text);
    return true;
  }
  if (isInTable(state) && findLoneTable(root)) {
    // ProseMirror would leave out the cells that do not fit into the selected ones.
    if (state.selection instanceof CellSelection) {
      const { map, top, left, table, tableStart } = selectedRect(state);
      view.dispatch(moveCursor(state.tr, tableStart + map.positionAt(top, left, table)));
    }
    const isUneven = fitTables(root).includes('text.table.uneven');
    // ProseMirror fails to fill cells from such a table, so it follows the one that has the cursor.
    if (endsInSpan(root)) {
      pasteForeign(view, host, html, text);
      return true;
    }
    if (isUneven) host.notify(host.t('text.table.uneven'));
    return false;
  }
  if (!isOwn) pasteForeign(view, host, html, text);
  return !isOwn;
}

/** The server's version of pasted HTML, or without that of Markdown; null if it takes too long. */
async function clean(host: PasteHost, pasted: string | null, markdown: string) {
  const html = pasted && hasInlinePictures(pasted) ? await uploadInlinePictures(pasted, host) : pasted;
  const patience = new Promise<null>(resolve => setTimeout(resolve, cleanerPatienceMs, null));
  const cleaning = host.clean(html === null ? { markdown } : { html }).catch(() => null);
  return { html, cleaned: await Promise.race([cleaning, patience]) };
}

/** Pastes HTML, or without that Markdown, in the form that the server gives it. */
export function pasteForeign(view: EditorView, host: PasteHost, pasted: string | null, text: string): void {
  view.dispatch(view.state.tr.deleteSelection());
  const cleaning = clean(host, pasted, text);
  void awaitAt(view, view.state.selection.from, host.t('text.pasting'), cleaning, ({ html, cleaned }, pos) => {
    const source = parseInert(html ?? '');
    // The cleaner keeps these, because a web page may hide rows only until a reader asks for more.
    const showsHiddenCells = cleaned !== null && hasHiddenCells(source);
    removeUnpublished(source);
    const notices = fitTables(source).map(key => host.t(key));
    if (showsHiddenCells) notices.push(host.t('text.table.hidden'));
    const root = cleaned ? parseInert(cleaned.html) : source;
    if (!cleaned && html === null)
      for (const line of splitParagraphs(text)) root.appendChild(document.createElement('p')).append(line);
    markHeaderRows(root);
    const { tr } = view.state;
    const at = findPlace(tr.doc.resolve(pos), root);
    const isCursorThere = tr.selection.empty && [pos, at].includes(tr.selection.from);
    const slice = readSlice(root, text, tr.doc.resolve(at));
    let end = at;
    tr.replaceRange(at, at, slice)
      .mapping.maps.at(-1)
      ?.forEach((_from, _to, _start, inserted) => (end = inserted));
    if (isCursorThere) moveCursor(tr, end, slice.content.lastChild?.isLeaf ? 1 : -1);
    // A finger cannot put the cursor after a table that ends the text.
    const body = findPart(tr.doc, 'body');
    if (body.node.lastChild?.type === nodes.tableFigure) tr.insert(body.end, nodes.paragraph.create());
    view.dispatch(tr.setMeta('paste', true));
    if (!cleaned) notices.unshift(host.t(html === null ? 'text.markdownAsText' : 'text.pastedUncleaned'));
    else if (cleaned.changes.length > 0) notices.unshift(host.t('text.pastedWithChanges', cleaned.changes.join(' ')));
    if (notices.length > 0) host.notify(notices.join(' '));
  });
}

// The site has no table in a table or a caption, so a paste with one follows these.
function findPlace($pos: ResolvedPos, root: HTMLElement): number {
  if (!isInBody($pos)) return findPart($pos.doc, 'body').start;
  const depth = root.querySelector('table') ? findDepth($pos, 'tableFigure', 'figure', 'notes') : 0;
  return depth > 0 ? $pos.after(depth) : $pos.pos;
}

function readSlice(root: HTMLElement, text: string, $target: ResolvedPos): Slice {
  // The cleaner gives every picture an alt attribute, but nobody has called these decorative.
  root.querySelectorAll("img[alt='']").forEach(image => image.removeAttribute('alt'));
  // It also calls the first note of every text note-1, and the article may have that one.
  const prefix = `${Math.random().toString(36).slice(2, 8)}-`;
  for (const link of root.querySelectorAll('a')) {
    if (link.id) link.id = prefix + link.id;
    const href = link.getAttribute('href');
    if (href?.startsWith('#')) link.setAttribute('href', `#${prefix}${href.slice(1)}`);
  }
  markFootnotes(root);
  markNodes(root);
  const blocks = readBlocks(root);
  const [first, last] = [blocks.child(0), blocks.child(blocks.childCount - 1)];
  // Items that are pasted into a list become its own.
  if (first.firstChild?.type === nodes.listItem && first === last && findDepth($target, 'listItem'))
    return Slice.maxOpen(blocks, false);
  if (blocks.childCount > 1 || first.type !== nodes.paragraph)
    return new Slice(blocks, first.type === nodes.paragraph ? 1 : 0, last.type === nodes.paragraph ? 1 : 0);
  // Words within a sentence keep the spaces around them.
  const space = (isThere: boolean) => Fragment.from(isThere ? schema.text(' ') : null);
  return new Slice(
    space(text.startsWith(' '))
      .append(first.content)
      .append(space(text.endsWith(' '))),
    0,
    0,
  );
}
