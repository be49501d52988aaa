import { type Command, type EditorState, Plugin, type PluginSpec, type Transaction } from 'prosemirror-state';
import * as tables from 'prosemirror-tables';
import { findDepth } from '../model/parts';
import { schema } from '../model/schema';
import { createEmpty, moveCursor } from './blocks';

/** Cell selection and repair of tables. Each browser repairs only after its own steps, or all would add the cell. */
export function tableEditing(): Plugin {
  const spec = tables.tableEditing().spec as PluginSpec<unknown>;
  return new Plugin({
    ...spec,
    appendTransaction(transactions, before, after) {
      if (transactions.some(tr => tr.getMeta('remote'))) return null;
      const repair = spec.appendTransaction?.(transactions, before, after);
      return repair?.docChanged ? (fillShortRows(after) ?? repair) : repair;
    },
  });
}

// ProseMirror's repair may add cells at the start of a row, which moves the others under the wrong headings.
function fillShortRows({ doc, tr }: EditorState): Transaction | null {
  doc.descendants((node, pos) => {
    if (node.type !== schema.nodes.table) return !node.isTextblock;
    const problems = tables.TableMap.get(node).problems ?? [];
    for (const problem of problems) {
      if (problem.type !== 'missing') continue;
      const end = doc.resolve(pos + 1).posAtIndex(problem.row + 1) - 1;
      const cells = Array.from({ length: problem.n }, () => createEmpty(schema.nodes.cell));
      tr.insert(tr.mapping.map(end), cells);
    }
    return false;
  });
  return tr.docChanged ? tr : null;
}

export const deleteTable: Command = ({ selection: { $from }, tr }, dispatch) => {
  const depth = findDepth($from, 'tableFigure');
  if (depth) dispatch?.(moveCursor(tr.delete($from.before(depth), $from.after(depth)), $from.before(depth)));
  return depth > 0;
};

// The site shows a table of one column as paragraphs.
const deleteColumn: Command = (state, dispatch) => {
  if (!tables.isInTable(state)) return false;
  const { map, left, right } = tables.selectedRect(state);
  return map.width - (right - left) >= 2 && tables.deleteColumn(state, dispatch);
};

const deleteRow: Command = (state, dispatch) => {
  if (!tables.isInTable(state)) return false;
  const { map, top, bottom } = tables.selectedRect(state);
  return map.height > bottom - top && tables.deleteRow(state, dispatch);
};

/** Goes to the next cell. After a last row with text it adds one; after an empty one Tab may leave the table. */
export const goToNextCell: Command = (state, dispatch) => {
  if (tables.goToNextCell(1)(state, dispatch)) return true;
  if (!tables.isInTable(state)) return false;
  const rectangle = tables.selectedRect(state);
  if (!rectangle.table.lastChild?.textContent) return false;
  const end = rectangle.tableStart + rectangle.table.content.size;
  dispatch?.(moveCursor(tables.addRow(state.tr, rectangle, rectangle.map.height), end));
  return true;
};

/** The commands of the table's menu, by the keys of their labels. */
export const tableCommands: Record<string, Command> = {
  addRowAfter: tables.addRowAfter,
  addColumnAfter: tables.addColumnAfter,
  addRowBefore: tables.addRowBefore,
  addColumnBefore: tables.addColumnBefore,
  toggleHeaderRow: tables.toggleHeader('row'),
  mergeCells: tables.mergeCells,
  splitCell: tables.splitCell,
  deleteRow,
  deleteColumn,
  deleteTable,
};
