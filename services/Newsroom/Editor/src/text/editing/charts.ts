import type { Node } from 'prosemirror-model';
import { type Command, Plugin } from 'prosemirror-state';
import { Decoration, DecorationSet, type EditorView } from 'prosemirror-view';
import type { CellPlace } from '../host';
import { findDepth } from '../model/parts';

interface Marking {
  from: number;
  to: number;
  decorations: Decoration[];
}

/** Marks the cells that the site will not draw. */
export const doubtfulCells: Plugin<DecorationSet> = new Plugin<DecorationSet>({
  state: {
    init: () => DecorationSet.empty,
    apply(tr, before) {
      const marks = before.map(tr.mapping, tr.doc);
      const marking = tr.getMeta(doubtfulCells) as Marking | undefined;
      if (!marking) return marks;
      return marks.remove(marks.find(marking.from, marking.to)).add(tr.doc, marking.decorations);
    },
  },
  props: { decorations: state => doubtfulCells.getState(state) },
});

/** A cell of the table at a position, if the table still has it. */
export function findCell(table: Node, pos: number, place: CellPlace): { node: Node; pos: number } | undefined {
  const row = table.maybeChild(place.row);
  const node = row?.maybeChild(place.index);
  if (!row || !node) return undefined;
  const measure = (parent: Node, count: number) =>
    parent.children.slice(0, count).reduce((size, child) => size + child.nodeSize, 1);
  return { node, pos: pos + measure(table, place.row) + measure(row, place.index) };
}

export function markCells(view: EditorView, table: Node, pos: number, places: CellPlace[]): void {
  const decorations = places
    .flatMap(place => findCell(table, pos, place) ?? [])
    .map(cell => Decoration.node(cell.pos, cell.pos + cell.node.nodeSize, { class: 'text-doubt' }));
  const marking: Marking = { from: pos, to: pos + table.nodeSize, decorations };
  view.dispatch(view.state.tr.setMeta(doubtfulCells, marking));
}

/** Makes the table at the cursor a chart if it is none, and goes to the chart's fields. */
export const openChart: Command = ({ selection: { $from }, tr }, dispatch, view) => {
  const depth = findDepth($from, 'table');
  if (!depth || !dispatch) return depth > 0;
  const pos = $from.before(depth);
  if (!$from.node(depth).attrs['data-chart']) dispatch(tr.setNodeAttribute(pos, 'data-chart', 'bars'));
  const dom = view?.nodeDOM(pos);
  if (dom instanceof HTMLElement) dom.querySelector('select')?.focus();
  return true;
};
