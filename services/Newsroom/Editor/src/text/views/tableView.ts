import type { Node } from 'prosemirror-model';
import type { NodeViewConstructor } from 'prosemirror-view';
import { create } from '../dom';
import { moveCursor } from '../editing/blocks';
import { markCells } from '../editing/charts';
import type { ChartReading, TextHost } from '../host';
import { getText } from '../model/parts';
import { schema } from '../model/schema';
import { writeTable } from '../model/writeHtml';
import { createHeadingFields } from './chartHeadings';
import { createField, guardControls, type Owner, setAttribute, withNode } from './controls';

const checkDelayMs = 400;
const mostMessages = 5;
const kinds = ['bars', 'stacked', 'lines'];

/** A table, with the fields of its chart below it. */
export function createTableView(host: TextHost): NodeViewConstructor {
  return (first, view, getPos) => {
    const contentDOM = create('tbody');
    const chart = new ChartFields({ view, host, getPos });
    chart.show(first);
    return {
      dom: create('div', {}, create('table', {}, contentDOM), chart.dom),
      contentDOM,
      update(node) {
        if (node.type === first.type) chart.show(node);
        return node.type === first.type;
      },
      ...guardControls(contentDOM),
    };
  };
}

class ChartFields {
  readonly dom: HTMLElement;
  private readonly kind = create('select');
  private readonly messages = create('div', { role: 'status' });
  private readonly words: ReturnType<typeof createField>[];
  private readonly headings: ReturnType<typeof createHeadingFields>;
  private shown: Node | undefined;
  private timer: number | undefined;

  constructor(private readonly owner: Owner) {
    const { host } = owner;
    this.kind.ariaLabel = host.t('text.chart.kind');
    this.kind.append(...kinds.map(name => new Option(host.t(`text.chart.${name}`), name)));
    this.kind.append(new Option(host.t('text.chart.none'), ''));
    this.kind.addEventListener('change', () => this.chooseKind());
    this.words = ['unit', 'source'].map(name => createField(owner, `data-${name}`, host.t(`text.chart.${name}`), 200));
    this.headings = createHeadingFields(owner);
    const fields = create('div', {}, this.kind, ...this.words.map(field => field.dom));
    const group = { class: 'text-chart', contenteditable: 'false', role: 'group', 'aria-label': host.t('text.chart') };
    const help = create('p', { class: 'quiet' }, host.t('text.chart.help'));
    this.dom = create('div', group, fields, this.headings.dom, help, this.messages);
    // The article's language decides how numbers are read, and may have changed.
    this.dom.addEventListener('focusin', () => this.checkSoon());
  }

  show(table: Node): void {
    const kind = getText(table, 'data-chart') ?? '';
    const wasChart = this.shown && getText(this.shown, 'data-chart');
    if (table !== this.shown && (kind || wasChart)) this.checkSoon();
    this.shown = table;
    this.dom.hidden = kind === '';
    this.kind.value = kind;
    for (const field of [...this.words, this.headings]) field.update(table);
  }

  private chooseKind(): void {
    const { view } = this.owner;
    setAttribute(this.owner, 'data-chart', this.kind.value || null);
    if (this.kind.value) return;
    withNode(this.owner, (_, pos) => view.dispatch(moveCursor(view.state.tr, pos + 1)));
    view.focus();
  }

  private checkSoon(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => withNode(this.owner, table => void this.check(table)), checkDelayMs);
  }

  private async check(table: Node): Promise<void> {
    const { view, host } = this.owner;
    const html = writeTable(schema.nodes.caption.create(), table, new Map());
    let reading: ChartReading;
    try {
      reading = await host.readChart(html, getText(view.state.doc, 'language'));
    } catch (error) {
      return this.showMessages([host.t('text.chart.unchecked', (error as Error).message)]);
    }
    withNode(this.owner, (present, pos) => {
      // A newer check is on its way.
      if (present !== table) return;
      const cells = reading.doubts.flatMap(doubt => doubt.cell ?? []);
      markCells(view, table, pos, cells);
      this.headings.offer(reading.headings, table);
      this.showMessages(reading.doubts.map(doubt => doubt.message));
    });
  }

  // Unchanged messages stay, so that a screen reader does not repeat them.
  private showMessages(all: string[]): void {
    const some = all.slice(0, mostMessages);
    if (all.length > some.length) some.push(this.owner.host.t('text.chart.more', all.length - some.length));
    if (this.messages.textContent === some.join('')) return;
    this.messages.replaceChildren(...some.map(message => create('p', { class: 'notice warn' }, message)));
  }
}
