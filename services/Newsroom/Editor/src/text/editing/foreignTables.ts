import { countJoinedRows, fitSpans, measureRows } from '../model/tableSpans';

const listCells = (table: HTMLTableElement) => [...table.rows].flatMap(row => [...row.cells]);
const hasColumns = (table: HTMLTableElement) => [...table.rows].some(row => row.cells.length > 1);

/** Whether HTML has a table with more than one cell. A spreadsheet copies a single value as a table too. */
export const hasTable = (root: HTMLElement): boolean =>
  [...root.querySelectorAll('table')].some(table => listCells(table).length > 1);

/** The table that is all of some HTML. */
export function findLoneTable(root: HTMLElement): HTMLTableElement | null {
  const [table, other] = root.querySelectorAll('table');
  return table && !other && table.textContent.trim() === root.textContent.trim() ? table : null;
}

/** Whether the last row of a lone table ends in a cell that reaches into it from above. */
export function endsInSpan(root: HTMLElement): boolean {
  const rows = [...(findLoneTable(root)?.rows ?? [])];
  return rows.slice(0, -1).some((row, top) => top + ([...row.cells].at(-1)?.rowSpan ?? 1) >= rows.length);
}

/**
 * Gives the tables of a paste the form that the site will show, as the server's cleaner does. Returns the keys of the
 * UI texts that say what is lost or doubtful.
 */
export function fitTables(root: HTMLElement): string[] {
  const warnings = new Set<string>();
  for (const table of root.querySelectorAll('table')) {
    const isNesting = table.querySelector('table') !== null;
    if (isNesting || !hasColumns(table)) {
      if (hasColumns(table)) warnings.add('text.table.nested');
      else if (!isNesting && table.rows.length > 1) warnings.add('text.table.oneColumn');
      const parts = [...(table.caption ? [table.caption] : []), ...listCells(table)];
      table.replaceWith(...parts.map(part => moveContent(part, 'div')));
      continue;
    }
    fitSpans(table);
    const isUneven = new Set(measureRows(table).filter(Boolean)).size > 1;
    if (isUneven && listCells(table).some(cell => cell.rowSpan * cell.colSpan > 1)) warnings.add('text.table.uneven');
  }
  return [...warnings];
}

/** Marks the rows that name the columns. A spreadsheet marks none, and a word processor may mark only their group. */
export function markHeaderRows(root: HTMLElement): void {
  const lone = findLoneTable(root);
  if (lone && !lone.querySelector('thead, th')) {
    const rows = [...lone.rows].slice(0, guessHeaderRows(lone));
    if (rows.length > 0) lone.createTHead().append(...rows);
  }
  for (const cell of root.querySelectorAll<HTMLTableCellElement>('thead > tr > td'))
    cell.replaceWith(Object.assign(moveContent(cell, 'th'), { colSpan: cell.colSpan, rowSpan: cell.rowSpan }));
}

function moveContent(source: Element, tag: string): HTMLElement {
  const target = source.ownerDocument.createElement(tag);
  target.append(...source.childNodes);
  return target;
}

const isNumber = (cell: Element) => /\d/.test(cell.textContent) && !/\p{L}{2}/u.test(cell.textContent);

const isRunOfYears = ([first = 0, ...later]: number[]) =>
  first > 1800 && first < 2200 && later.length > 0 && later.every((year, at) => Math.abs(year - first) === at + 1);

function hasFigures(row: HTMLTableRowElement): boolean {
  const numbers = [...row.cells].filter(isNumber).map(cell => Number(cell.textContent));
  return numbers.length > 0 && !isRunOfYears(numbers);
}

const hasGroup = (row?: HTMLTableRowElement) => [...(row?.cells ?? [])].some(cell => cell.colSpan > 1);

function guessHeaderRows(table: HTMLTableElement): number {
  const rows = [...table.rows];
  const [first] = rows;
  // Any numbers may head the columns if the corner is empty, or if they stand under a heading of several columns.
  if (!first || (hasFigures(first) && first.cells[0]?.textContent.trim())) return 0;
  let count = countJoinedRows(table, 1);
  if (count === rows.length || (!hasGroup(first) && rows.slice(1, count).some(hasFigures))) return 0;
  // Words between such a heading and the figures name its columns.
  const firstWithFigures = rows.findIndex((row, at) => at >= count && hasFigures(row));
  while (hasGroup(rows[count - 1]) && countJoinedRows(table, count + 1) <= firstWithFigures)
    count = countJoinedRows(table, count + 1);
  return count;
}
