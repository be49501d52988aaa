/** The number of columns that each row of a table covers, with the cells that reach into it from above. */
export function measureRows(table: HTMLTableElement): number[] {
  const widths = [...table.rows].map(() => 0);
  [...table.rows].forEach((row, top) => {
    for (const { rowSpan, colSpan } of row.cells)
      for (let at = top; at < Math.min(top + rowSpan, widths.length); at++) widths[at] = (widths[at] ?? 0) + colSpan;
  });
  return widths;
}

/** The number of a table's first rows that no cell reaches out of, if they are at least `count`. */
export function countJoinedRows(table: HTMLTableElement, count: number): number {
  const rows = [...table.rows];
  let joined = count;
  for (let at = 0; at < joined; at++)
    for (const cell of rows[at]?.cells ?? []) joined = Math.max(joined, at + cell.rowSpan);
  return Math.min(joined, rows.length);
}

/**
 * Ends each span with its group of rows, as HTML does, because the editor's tables have no groups. The server's
 * RowSpans.cs has the same rules.
 */
export function fitSpans(table: HTMLTableElement): void {
  const head = [...(table.tHead?.rows ?? [])];
  const given = new Map(head.flatMap(row => [...row.cells]).map(cell => [cell, cell.rowSpan]));
  const groups = [...table.children].filter(group => group instanceof HTMLTableSectionElement);
  for (const group of groups) limitSpans([...group.rows], group.rows.length);
  const width = measureWidth(table);

  // LibreOffice Writer ends the head within merged cells. The rows below then have room for them.
  for (const [cell, span] of given) cell.rowSpan = span;
  limitSpans(head, head.length + (table.tBodies[0]?.rows.length ?? 0));
  if (measureWidth(table) > width) limitSpans(head, head.length);
  table.tHead?.append(...[...table.rows].slice(head.length, countJoinedRows(table, head.length)));
}

const measureWidth = (table: HTMLTableElement) => measureRows(table).reduce((one, other) => Math.max(one, other), 0);

function limitSpans(rows: HTMLTableRowElement[], end: number): void {
  rows.forEach((row, top) => {
    // 0 means all remaining rows.
    for (const cell of row.cells) cell.rowSpan = Math.min(cell.rowSpan || end, end - top);
  });
}
