import type { Node } from 'prosemirror-model';
import { create, createButton } from '../dom';
import { findCell } from '../editing/charts';
import type { CellPlace } from '../host';
import { getText } from '../model/parts';
import { type Owner, withNode } from './controls';

// The colour of the first series in chart.css.
const usualColour = '#185a92';

/** The fields that give a row or a series its colour, or leave it out. Both are attributes of its heading's cell. */
export function createHeadingFields(owner: Owner) {
  const { view, host } = owner;
  let headings: CellPlace[] = [];
  const choice = create('select', { 'aria-label': host.t('text.chart.heading') });
  const colour = create('input', { type: 'color' });
  const isDrawn = create('input', { type: 'checkbox' });
  const reset = createButton({ class: 'text-button' }, [host.t('text.chart.usualColour')], () => {
    write('data-colour', null);
    colour.focus();
  });
  const dom = create(
    'div',
    { hidden: '' },
    choice,
    create('label', {}, isDrawn, host.t('text.chart.isDrawn')),
    create('label', {}, colour, host.t('text.chart.colour')),
    reset,
  );

  function findChosen(table: Node, pos: number) {
    const place = headings[choice.selectedIndex];
    return place && findCell(table, pos, place);
  }

  function write(name: string, value: string | null): void {
    withNode(owner, (table, pos) => {
      const cell = findChosen(table, pos);
      if (cell) view.dispatch(view.state.tr.setNodeAttribute(cell.pos, name, value));
    });
  }

  function update(table: Node): void {
    const cell = findChosen(table, 0)?.node;
    dom.hidden = !cell;
    if (!cell) return;
    const own = getText(cell, 'data-colour');
    if (colour.value !== (own ?? usualColour)) colour.value = own ?? usualColour;
    reset.hidden = own === null;
    isDrawn.checked = cell.attrs['data-omit'] === null;
  }

  function offer(offered: CellPlace[], table: Node): void {
    const describe = (all: CellPlace[]) => JSON.stringify(all.map(({ row, index, text }) => [row, index, text]));
    if (describe(offered) !== describe(headings)) {
      const index = Math.min(Math.max(choice.selectedIndex, 0), offered.length - 1);
      choice.replaceChildren(...offered.map(heading => new Option(heading.text || '–')));
      choice.selectedIndex = index;
    }
    headings = offered;
    update(table);
  }

  choice.addEventListener('change', () => withNode(owner, update));
  colour.addEventListener('change', () => write('data-colour', colour.value));
  isDrawn.addEventListener('change', () => write('data-omit', isDrawn.checked ? null : ''));
  return { dom, update, offer };
}
