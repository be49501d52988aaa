import { InputRule, inputRules } from 'prosemirror-inputrules';
import type { Attrs, MarkType, Node, NodeType } from 'prosemirror-model';
import type { Plugin, Transaction } from 'prosemirror-state';
import { findWrapping } from 'prosemirror-transform';
import { schema } from '../model/schema';
import { acceptsBlocks, insertBlock } from './blocks';
import { linkUrlBefore, toUrl } from './links';
import { typography } from './typography';

const { nodes, marks } = schema;

/** A rule for the start of a paragraph. `change` gets the transaction after the typed signs are deleted. */
function blockRule(pattern: RegExp, change: (tr: Transaction, pos: number, typed: string) => Transaction | null) {
  return new InputRule(pattern, (state, match, start, end) =>
    acceptsBlocks(state.doc.resolve(start)) ? change(state.tr.delete(start, end), start, match[1] ?? '') : null,
  );
}

function wrap(tr: Transaction, pos: number, type: NodeType, attrs?: Attrs): Transaction | null {
  const range = tr.doc.resolve(pos).blockRange();
  const wrapping = range && findWrapping(range, type, attrs);
  if (!wrapping) return null;
  tr.wrap(range, wrapping);
  return type !== nodes.quote && tr.doc.resolve(range.start).nodeBefore?.type === type ? tr.join(range.start) : tr;
}

/** A rule for text between signs. The pattern's groups are the opening signs, the text, and a link's URL. */
function markRule(pattern: RegExp, type: MarkType) {
  return new InputRule(
    pattern,
    (state, [typed, opening = '', text = '', url], start, end) => {
      const href = url === undefined ? undefined : toUrl(url);
      const from = start + typed.indexOf(opening);
      const to = from + opening.length + text.length;
      // Input methods may enter several signs at once, which are not in the document yet.
      if (href === null || to > end || !state.doc.resolve(start).parent.type.allowsMarkType(type)) return null;
      const tr = state.tr.delete(to, end).addMark(from, to, type.create({ href }));
      return tr.delete(from, from + opening.length).removeStoredMark(type);
    },
    { inCodeMark: false },
  );
}

const typedUrl = new InputRule(/https?:\/\/\S+\s$/, ({ tr }, [typed], start, end) =>
  linkUrlBefore(tr, end) ? tr.insertText(typed.slice(end - start), end).removeMark(end, end + 1, marks.link) : null,
);

/** The number that would follow the last numbered list before a position. */
function findNextNumber(doc: Node, pos: number): number {
  let next = 1;
  doc.nodesBetween(0, pos, (node, start) => {
    if (node.type !== nodes.orderedList || start + node.nodeSize > pos) return true;
    next = Number(node.attrs.start ?? 1) + node.childCount;
    return false;
  });
  return next;
}

/** Markdown's signs as shortcuts. Backspace right after one brings the signs back. */
export function markdownShortcuts(): Plugin {
  return inputRules({
    rules: [
      // The headline is the only heading of the first level.
      blockRule(/^(#{1,4})\s$/, (tr, pos, signs) =>
        tr.setBlockType(pos, pos, nodes.heading, { level: Math.max(signs.length, 2) }),
      ),
      blockRule(/^>\s$/, (tr, pos) => wrap(tr, pos, nodes.quote)),
      blockRule(/^[-*+]\s$/, (tr, pos) => wrap(tr, pos, nodes.bulletList)),
      // Other numbers begin sentences, such as German dates, unless they resume a list.
      blockRule(/^[1۱١][.)]\s$/, (tr, pos) => wrap(tr, pos, nodes.orderedList)),
      blockRule(/^(\d{1,3})[.)]\s$/, (tr, pos, start) =>
        Number(start) === findNextNumber(tr.doc, pos) ? wrap(tr, pos, nodes.orderedList, { start }) : null,
      ),
      blockRule(/^```$/, (tr, pos) => tr.setBlockType(pos, pos, nodes.codeBlock)),
      blockRule(/^---$/, (tr, pos) => {
        insertBlock(tr, pos, nodes.rule.create());
        return tr;
      }),
      markRule(/(?:^|[\s(“"])(\*\*)([^\s*](?:[^*]*[^\s*])?)\*\*$/, marks.strong),
      markRule(/(?:^|[\s(“"])(\*)([^\s*](?:[^*]*[^\s*])?)\*$/, marks.em),
      markRule(/(?:^|[\s(“"])(_)([^\s_](?:[^_]*[^\s_])?)_$/, marks.em),
      markRule(/(~~)([^~]+)~~$/, marks.strike),
      markRule(/(`)([^`]+)`$/, marks.code),
      markRule(/(\[)([^[\]]+)\]\((\S+)\)$/, marks.link),
      typedUrl,
      ...typography,
    ],
  });
}
