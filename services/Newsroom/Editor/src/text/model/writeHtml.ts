import type { Attrs, Mark, Node } from 'prosemirror-model';
import { getText } from './parts';
import { backSign, embedSign } from './readHtml';
import { schema } from './schema';

type NoteNumbers = Map<string | null, number>;

const entities: Record<string, string> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
const escape = (text: string) => text.replace(/[&<>"]/g, sign => entities[sign] ?? sign);

function startTag(tag: string, attrs: Attrs = {}): string {
  const given = Object.entries(attrs).filter(([, value]) => value !== null);
  return `<${tag}${given.map(([name, value]) => ` ${name}="${escape(String(value))}"`).join('')}>`;
}

/** An element, or nothing if it would be empty. */
function wrap(tag: string, attrs: Attrs, content: string): string {
  return content && `${startTag(tag, attrs)}${content}</${tag}>`;
}

/** The HTML of a node of the body, in the form of `Article.Body`. Empty blocks and comments are left out. */
export function writeNode(node: Node, notes: NoteNumbers): string {
  const { attrs } = node;
  const tag = node.type.spec.tag as string;
  switch (node.type) {
    case schema.nodes.text:
      return escape(node.text ?? '');
    case schema.nodes.heading:
      return wrap(`h${Number(attrs.level)}`, { ...attrs, level: null }, writeContent(node, notes));
    case schema.nodes.listItem:
    case schema.nodes.definition:
      return wrap(tag, attrs, writeCompact(node, notes));
    case schema.nodes.rule:
    case schema.nodes.lineBreak:
      return startTag(tag);
    case schema.nodes.paywall:
      return startTag('hr', { id: 'paywall' });
    case schema.nodes.anchor:
      return `${startTag('a', attrs)}</a>`;
    case schema.nodes.embed:
    case schema.nodes.recording:
      return writeEmbed(node);
    case schema.nodes.image:
    case schema.nodes.picture:
      return writePicture(node);
    case schema.nodes.figure:
      return writeFigure(node, notes);
    case schema.nodes.tableFigure:
      return writeTable(node.child(0), node.child(1), notes);
    case schema.nodes.noteReference:
      return writeNoteReference(node, notes);
    case schema.nodes.notes:
      return writeNotes(node, notes);
    default:
      return wrap(tag, attrs, writeContent(node, notes));
  }
}

function writeContent(node: Node, notes: NoteNumbers): string {
  return node.inlineContent
    ? writeInline(node.children, [], notes)
    : node.children.map(child => writeNode(child, notes)).join('');
}

// The first paragraph of an item, a cell or a caption has no element of its own.
function writeCompact(node: Node, notes: NoteNumbers): string {
  const isBare = (child: Node, index: number) => index === 0 && child.type === schema.nodes.paragraph;
  return node.children.map((child, index) => (isBare(child, index) ? writeContent : writeNode)(child, notes)).join('');
}

// The mark that reaches furthest is written outside, so that a link with a bold word in it stays one link.
function writeInline(nodes: readonly Node[], open: Mark[], notes: NoteNumbers): string {
  let html = '';
  for (let start = 0, first = nodes[0]; first; first = nodes[start]) {
    let outer: Mark | undefined;
    let end = start + 1;
    for (const mark of first.marks.filter(mark => mark.type.spec.tag && !mark.isInSet(open))) {
      let reach = start + 1;
      while (mark.isInSet(nodes[reach]?.marks ?? [])) reach++;
      if (!outer || reach > end || (reach === end && mark.attrs.depth < outer.attrs.depth))
        [outer, end] = [mark, reach];
    }
    html += outer
      ? wrap(
          outer.type.spec.tag as string,
          { ...outer.attrs, depth: null },
          writeInline(nodes.slice(start, end), [...open, outer], notes),
        )
      : writeNode(first, notes);
    start = end;
  }
  return html;
}

function writeEmbed(node: Node): string {
  const href = getText(node, 'href') ?? '';
  const words = getText(node, 'title')?.trim() || getText(node, 'caption')?.trim();
  const title = words || (/\/\/([^/?#:]+)/.exec(href)?.[1] ?? href);
  return wrap('p', {}, wrap('a', { href }, escape(embedSign + title)));
}

function writePicture(node: Node): string {
  if (!node.attrs.src) return '';
  const image = startTag('img', { ...node.attrs, media: null, href: null, caption: null, credit: null });
  const href = getText(node, 'href');
  return href ? wrap('a', { href }, image) : image;
}

function writeFigure(figure: Node, notes: NoteNumbers): string {
  const caption = figure.child(figure.childCount - 1);
  const pictures = figure.children.slice(0, -1).map(writePicture).join('');
  return pictures
    ? wrap('figure', {}, pictures + wrap('figcaption', caption.attrs, writeCompact(caption, notes)))
    : writeContent(caption, notes);
}

export function writeTable(caption: Node, table: Node, notes: NoteNumbers): string {
  const writeCell = (cell: Node) => {
    const tag = cell.type.spec.tag as string;
    const given = Object.entries(cell.attrs).filter(([name, value]) => name !== 'colwidth' && value !== 1);
    return `${startTag(tag, Object.fromEntries(given))}${writeCompact(cell, notes)}</${tag}>`;
  };
  const rows = table.children.map(row => `<tr>${row.children.map(writeCell).join('')}</tr>`);
  const head = rows.splice(0, countHeadRows(table));
  const title = wrap('caption', caption.attrs, writeCompact(caption, notes));
  return wrap('table', table.attrs, title + wrap('thead', {}, head.join('')) + wrap('tbody', {}, rows.join('')));
}

// A browser ends each span with the head, so the head takes the rows that its cells were merged with.
function countHeadRows(table: Node): number {
  let count = 0;
  for (const [at, row] of table.children.entries()) {
    if (at >= count && !row.attrs.isHead) break;
    count = Math.max(count, at + 1, ...row.children.map(cell => at + Number(cell.attrs.rowspan)));
  }
  return count;
}

function writeNoteReference(reference: Node, notes: NoteNumbers): string {
  const note = getText(reference, 'note');
  return wrap('sup', {}, wrap('a', { href: `#${note}`, id: getText(reference, 'id') }, `${notes.get(note) ?? ''}`));
}

// A note whose reference was deleted is kept in the draft, in case the reference is pasted elsewhere.
function writeNotes(list: Node, notes: NoteNumbers): string {
  const getNumber = (note: Node) => notes.get(getText(note, 'id')) ?? 0;
  const items = list.children
    .filter(getNumber)
    .sort((one, other) => getNumber(one) - getNumber(other))
    .map(note => {
      const anchor = `${startTag('a', { id: getText(note, 'id') })}</a>`;
      const back = wrap('a', { href: `#${getText(note, 'back')}` }, backSign);
      return `<li>${anchor}${writeCompact(note, notes).replace(/(<\/p>)?$/, end => ` ${back}${end}`)}</li>`;
    });
  return wrap('ol', {}, items.join(''));
}
