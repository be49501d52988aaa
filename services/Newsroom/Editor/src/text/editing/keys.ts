import { baseKeymap, chainCommands, newlineInCode, setBlockType, toggleMark } from 'prosemirror-commands';
import { redo, undo } from 'prosemirror-history';
import { undoInputRule } from 'prosemirror-inputrules';
import { liftListItem, sinkListItem, splitListItem, wrapInList } from 'prosemirror-schema-list';
import type { Command } from 'prosemirror-state';
import * as tables from 'prosemirror-tables';
import { findDepth, findPart, isEmptyParagraph, isInBody } from '../model/parts';
import { schema } from '../model/schema';
import { createEmpty, leaveBlock, moveCursor, toggleHeading, toggleQuote } from './blocks';
import { deleteEmptyFootnote, insertFootnote, leaveFootnote } from './footnotes';
import { linkUrlBefore } from './links';
import { selectPart } from './selection';
import { goToNextCell } from './tables';

const { nodes, marks } = schema;

/** Enter in a single line goes on to the next: headline, standfirst, body; caption, credit, body. */
const goToNextLine: Command = (state, dispatch) => {
  const { $to } = state.selection;
  const { type } = $to.parent;
  const caption = findDepth($to, 'caption');
  if (type === nodes.standfirst) dispatch?.(moveCursor(state.tr, findPart(state.doc, 'body').start));
  else if (!isInBody($to) || type === nodes.summary) dispatch?.(moveCursor(state.tr, $to.after()));
  else if (!caption) return false;
  else if ($to.node(caption - 1).type === nodes.figure) dispatch?.(leaveBlock(state, caption - 1));
  else dispatch?.(moveCursor(state.tr, $to.after(caption)));
  return true;
};

/** Backspace at the start of the standfirst or the body goes back, and never joins them. */
const goToPreviousPart: Command = ({ selection: { $from, empty }, doc, tr }, dispatch) => {
  if (!empty || $from.parentOffset > 0) return false;
  const body = findPart(doc, 'body');
  if ($from.parent.type === nodes.standfirst) dispatch?.(moveCursor(tr, findPart(doc, 'headline').end));
  else if ($from.pos !== body.start + 1 || $from.parent.type !== nodes.paragraph) return false;
  else if (isEmptyParagraph($from.parent) && body.node.childCount > 1) dispatch?.(tr.delete(body.start, $from.after()));
  else dispatch?.(moveCursor(tr, findPart(doc, 'standfirst').end));
  return true;
};

/** Enter alternates between term and definition. In an empty last term it ends the list. */
const continueDefinitions: Command = (state, dispatch) => {
  const { $from, empty } = state.selection;
  const { tr } = state;
  if (!empty || $from.parentOffset < $from.parent.content.size) return false;
  if ($from.parent.type === nodes.term) {
    const [next, list] = [state.doc.nodeAt($from.after()), $from.node(-1)];
    if (!next && $from.parent.content.size === 0 && list.childCount > 1)
      dispatch?.(leaveBlock(state, $from.depth - 1).delete($from.before(), $from.after()));
    else if (next?.type === nodes.definition) dispatch?.(moveCursor(tr, $from.after()));
    else dispatch?.(moveCursor(tr.insert($from.after(), createEmpty(nodes.definition)), $from.after()));
    return true;
  }
  if ($from.node(-1).type !== nodes.definition || $from.after() < $from.end(-1)) return false;
  dispatch?.(moveCursor(tr.insert($from.after(-1), nodes.term.create()), $from.after(-1)));
  return true;
};

/** Enter in the empty last line of a block goes to the empty line below it, instead of adding another. */
const leaveToEmptyLine: Command = ({ selection: { $from }, doc, tr }, dispatch) => {
  if ($from.depth !== 3 || !isEmptyParagraph($from.parent) || !isEmptyParagraph(doc.nodeAt($from.after() + 1)))
    return false;
  if ($from.after() < $from.end(2) || !$from.node(2).canReplace($from.index(2), $from.index(2) + 1)) return false;
  dispatch?.(moveCursor(tr.delete($from.before(), $from.after()), $from.before()));
  return true;
};

/** Backspace removes a table, details or a list of definitions from its first line, if nothing is written in it. */
const deleteEmptyBlock: Command = ({ selection: { $from, empty }, tr }, dispatch) => {
  const depth = findDepth($from, 'tableFigure', 'details', 'definitions');
  if (!empty || !depth || $from.parent.content.size > 0) return false;
  let isEmpty = true;
  $from.node(depth).descendants(node => (isEmpty &&= !node.isLeaf));
  if (isEmpty) dispatch?.(moveCursor(tr.delete($from.before(depth), $from.after(depth)), $from.before(depth)));
  return isEmpty;
};

const resetBlock: Command = (state, dispatch) => {
  const { $from, empty } = state.selection;
  const isStyled = $from.parent.type === nodes.heading || $from.parent.type === nodes.codeBlock;
  return empty && isStyled && $from.parentOffset === 0 && setBlockType(nodes.paragraph)(state, dispatch);
};

const leaveOuterBlock: Command = (state, dispatch) => {
  const { $to } = state.selection;
  if (!isInBody($to) || $to.depth < 2) return false;
  dispatch?.(leaveBlock(state, 2));
  return true;
};

const insertLineBreak: Command = ({ selection: { $from }, tr }, dispatch) => {
  if ($from.parent.type.contentMatch.matchType(nodes.lineBreak))
    dispatch?.(tr.replaceSelectionWith(nodes.lineBreak.create()).scrollIntoView());
  return true;
};

/** Links the URL before the cursor, and leaves the key to the next command. */
const linkTypedUrl: Command = ({ selection, tr }, dispatch) => {
  if (selection.empty && linkUrlBefore(tr, selection.from)) dispatch?.(tr);
  return false;
};

const inHeadline =
  (command: Command): Command =>
  (state, dispatch) =>
    state.selection.$from.parent.type === nodes.headline && command(state, dispatch);

// At the outermost level Shift+Tab leaves the editor, so that a list is no keyboard trap.
const outdent: Command = (state, dispatch) => {
  const { $from } = state.selection;
  const depth = findDepth($from, 'listItem');
  return depth > 2 && $from.node(depth - 2).type === nodes.listItem && liftListItem(nodes.listItem)(state, dispatch);
};

// The browser's own formatting would put elements into the headline that the schema has no place for.
const always =
  (command: Command): Command =>
  (state, dispatch, view) =>
    command(state, dispatch, view) || true;

const backspace = chainCommands(undoInputRule, deleteEmptyFootnote, deleteEmptyBlock, resetBlock, goToPreviousPart);

/** The editor's keys, the first of which take precedence. `leave` moves the focus when Tab has nothing else to do. */
export function listKeymaps(leave: Command): Record<string, Command>[] {
  const keys = {
    Enter: chainCommands(
      goToNextLine,
      leaveFootnote,
      newlineInCode,
      continueDefinitions,
      leaveToEmptyLine,
      splitListItem(nodes.listItem),
    ),
    'Shift-Enter': chainCommands(newlineInCode, insertLineBreak),
    'Mod-Enter': leaveOuterBlock,
    Backspace: backspace,
    Tab: chainCommands(inHeadline(goToNextLine), sinkListItem(nodes.listItem), goToNextCell, leave),
    'Shift-Tab': chainCommands(outdent, tables.goToNextCell(-1)),
    'Mod-a': selectPart,
    'Mod-z': always(undo),
    'Mod-y': always(redo),
    'Mod-Shift-z': always(redo),
    'Mod-b': always(toggleMark(marks.strong)),
    'Mod-i': always(toggleMark(marks.em)),
    'Mod-u': () => true,
    'Mod-Shift-x': toggleMark(marks.strike),
    'Mod-Alt-0': setBlockType(nodes.paragraph),
    'Mod-Alt-2': toggleHeading(2),
    'Mod-Alt-3': toggleHeading(3),
    'Mod-Alt-4': toggleHeading(4),
    'Mod-Shift-7': wrapInList(nodes.orderedList),
    'Mod-Shift-8': wrapInList(nodes.bulletList),
    'Mod-Shift-9': toggleQuote,
    'Mod-Alt-f': insertFootnote,
  };
  return [{ Enter: linkTypedUrl }, keys, baseKeymap];
}
