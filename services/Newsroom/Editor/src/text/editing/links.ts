import type { Mark, ResolvedPos } from 'prosemirror-model';
import { type Command, type EditorState, TextSelection, type Transaction } from 'prosemirror-state';
import { schema } from '../model/schema';

const { link } = schema.marks;

/** The URL that a typed text means, such as https://example.org/ for example.org; null if it is none. */
export function toUrl(text: string): string | null {
  const typed = text.trim();
  if (/^(tel:\+?|\+)[\d ().-]{3,30}$/i.test(typed)) return `tel:${typed.replace(/^tel:| /gi, '')}`;
  if (/\s/.test(typed)) return null;
  if (/^(mailto:)?[\w.+%-]+@[\w-]+\.[\w.-]+$/i.test(typed)) return `mailto:${typed.replace(/^mailto:/i, '')}`;
  if (/^\/(?![/\\])/.test(typed)) return typed;
  const full = /^[\p{L}\d-]+(\.[\p{L}\d-]+)*\.\p{L}{2,}(:\d+)?([/?#]|$)/u.test(typed) ? `https://${typed}` : typed;
  try {
    const url = new URL(full);
    // The site drops links with a password.
    return /^https?:$/.test(url.protocol) && !url.username && !url.password ? url.href : null;
  } catch {
    return null;
  }
}

/** The URL in the code that video and map sites offer for embedding; null if the text is no such code. */
export function readEmbedCode(text: string): string | null {
  const source = /<iframe[^>]*\ssrc=["']([^"']+)/i.exec(text)?.[1];
  return source ? toUrl(source.replaceAll('&amp;', '&').replace(/^\/\//, 'https://')) : null;
}

/** Links the URL that ends at a position, without the punctuation after it. Returns whether there is one. */
export function linkUrlBefore(tr: Transaction, end: number): boolean {
  const $end = tr.doc.resolve(end);
  if (!$end.parent.type.allowsMarkType(link) || schema.marks.code.isInSet($end.marks())) return false;
  const before = $end.parent.textBetween(0, $end.parentOffset, undefined, ' ');
  let url = /(?:^|[\s(])(https?:\/\/\S+)$/.exec(before)?.[1] ?? '';
  const from = end - url.length;
  const count = (sign: string) => url.split(sign).length;
  // A closing bracket belongs to the URL if the URL has opened it.
  while (/[.,;:!?]$/.test(url) || (url.endsWith(')') && count(')') > count('('))) url = url.slice(0, -1);
  const href = url && toUrl(url);
  if (!href || tr.doc.rangeHasMark(from, end, link)) return false;
  tr.addMark(from, from + url.length, link.create({ href }));
  return true;
}

/** The link that a position is in or at the start of, with its extent. */
export function findLink($pos: ResolvedPos): { mark: Mark; from: number; to: number } | null {
  const mark = link.isInSet($pos.nodeAfter?.marks ?? []);
  if (!mark) return null;
  const isLinked = (index: number) => index >= 0 && mark.isInSet($pos.parent.maybeChild(index)?.marks ?? []);
  let [first, last] = [$pos.index(), $pos.index()];
  while (isLinked(first - 1)) first--;
  while (isLinked(last + 1)) last++;
  return { mark, from: $pos.posAtIndex(first), to: $pos.posAtIndex(last + 1) };
}

function findRange({ selection }: EditorState): { from: number; to: number } {
  return (selection.empty && findLink(selection.$from)) || selection;
}

/** Links the selection, or changes the link at the cursor. Without either, it inserts `text` as a link. */
export function setLink(href: string, text: string): Command {
  return (state, dispatch) => {
    const { from, to } = findRange(state);
    const mark = link.create({ href });
    const tr = from === to ? state.tr.insert(from, schema.text(text, [mark])) : state.tr.addMark(from, to, mark);
    dispatch?.(tr.setSelection(TextSelection.near(tr.doc.resolve(tr.mapping.map(to)), -1)).scrollIntoView());
    return true;
  };
}

export const removeLink: Command = (state, dispatch) => {
  const { from, to } = findRange(state);
  dispatch?.(state.tr.removeMark(from, to, link));
  return true;
};
