import { type Attrs, type DOMOutputSpec, type Node, type NodeSpec, Schema } from 'prosemirror-model';
import { isLinkable, readAttributes, textAttributes } from './attributes';
import { marks } from './marks';

/** The fields of the side panel, which are attributes of the document. */
export const panelFields = [
  'section',
  'topics',
  'bylines',
  'keyPoints',
  'language',
  'slug',
  'kind',
  'dateline',
  'urgency',
  'videos',
  'audio',
  'unpublishAt',
  'metaTitle',
  'metaDescription',
  'sharePicture',
  'canonicalUrl',
  'noIndex',
  'restrictedTo',
  'sponsoredBy',
  'template',
  'translationOf',
  'relatedIds',
] as const;

const direction = ['dir', 'lang'];

// See ChartMarkup.cs.
const chartAttributes = ['data-chart', 'data-unit', 'data-source'];
const chartCellAttributes = ['data-colour', 'data-omit'];

/** A node that is one element of a body, with the same attributes. */
function element(tag: string, names: string[], spec: NodeSpec): NodeSpec {
  return {
    tag,
    attrs: textAttributes(names),
    parseDOM: [{ tag, getAttrs: dom => readAttributes(dom, names) }],
    toDOM: node => (node.isLeaf ? [tag, node.attrs] : [tag, node.attrs, 0]),
    ...spec,
  };
}

/** A node that a body has in another form: see `readHtml` and `writeHtml`. This form is for the clipboard. */
function marked(tag: string, name: string, names: string[], spec: NodeSpec): NodeSpec {
  const prefixed = (attrs: Attrs) => Object.fromEntries(names.map(key => [`data-${key}`, attrs[key] as unknown]));
  return {
    attrs: textAttributes(names),
    parseDOM: [
      {
        tag: `${tag}[data-node=${name}]`,
        priority: 60,
        getAttrs: dom => Object.fromEntries(names.map(key => [key, dom.getAttribute(`data-${key}`)])),
      },
    ],
    toDOM: node => [tag, { 'data-node': name, ...prefixed(node.attrs) }, ...(node.isLeaf ? [] : [0])],
    ...spec,
  };
}

/** One line of plain text outside the body. */
function line(tag: string): NodeSpec {
  return { content: 'text*', marks: 'comment', isolating: true, selectable: false, toDOM: () => [tag, 0] };
}

function cell(tag: 'td' | 'th'): NodeSpec {
  const span = (dom: Element, name: string, most: number) =>
    Math.min(Math.max(parseInt(dom.getAttribute(name) ?? '') || 1, 1), most);
  const written = (value: unknown) => (value === 1 ? null : value);
  return {
    tag,
    content: 'block+',
    tableRole: tag === 'td' ? 'cell' : 'header_cell',
    isolating: true,
    attrs: {
      colspan: { default: 1, validate: 'number' },
      rowspan: { default: 1, validate: 'number' },
      colwidth: { default: null },
      ...textAttributes(chartCellAttributes),
    },
    parseDOM: [
      {
        tag,
        getAttrs: dom => ({
          colspan: span(dom, 'colspan', 100),
          rowspan: span(dom, 'rowspan', 1000),
          ...readAttributes(dom, chartCellAttributes),
        }),
      },
    ],
    toDOM: ({ attrs }) => [
      tag,
      { ...attrs, colspan: written(attrs.colspan), rowspan: written(attrs.rowspan), colwidth: null },
      0,
    ],
  };
}

// `alt` is empty for a decorative picture, and null until somebody has said. `media` is the URL of the site's copy.
const pictureAttributes = ['src', 'alt', 'width', 'height', 'media'];

const headingTag = (node: Node) => (node.attrs.level === 3 ? 'h3' : node.attrs.level === 4 ? 'h4' : 'h2');

const nodes = {
  doc: {
    content: 'headline standfirst lead body',
    allowGapCursor: false,
    attrs: Object.fromEntries(panelFields.map(name => [name, { default: null }])),
  },
  headline: line('h1'),
  standfirst: line('p'),
  // The article's pictures that are not in its text. The first leads; the site shows the others after the text.
  lead: { content: 'photo*', isolating: true, selectable: false, allowGapCursor: false, toDOM: () => ['div', 0] },
  photo: {
    content: 'photoCaption photoCredit',
    isolating: true,
    selectable: false,
    allowGapCursor: false,
    // `picture` has the fields of the API that the editor does not change.
    attrs: { picture: { default: {} }, ...textAttributes(['alt']) },
    toDOM: () => ['div', 0],
  },
  photoCaption: line('p'),
  photoCredit: line('p'),
  body: { content: '(block | paywall)+', isolating: true, selectable: false, toDOM: () => ['div', 0] },

  // The first of the group is the default block.
  paragraph: element('p', direction, { group: 'block', content: 'inline*' }),
  heading: {
    group: 'block',
    content: 'inline*',
    defining: true,
    attrs: { level: { default: 2, validate: 'number' }, ...textAttributes(direction) },
    parseDOM: [2, 2, 3, 4, 4, 4].map((level, index) => ({
      tag: `h${index + 1}`,
      getAttrs: (dom: HTMLElement) => ({ level, ...readAttributes(dom, direction) }),
    })),
    toDOM: (node): DOMOutputSpec => [headingTag(node), { ...node.attrs, level: null }, 0],
  },
  bulletList: element('ul', [], { group: 'block', content: 'listItem+' }),
  orderedList: element('ol', ['start', 'reversed', 'type'], { group: 'block', content: 'listItem+' }),
  listItem: element('li', ['value', ...direction], { content: 'block+', defining: true }),
  quote: element('blockquote', ['cite', ...direction], { group: 'block', content: 'block+', defining: true }),
  // A box that begins with a quote is a pull quote.
  box: element('aside', [], { group: 'block', content: 'block+', defining: true }),
  details: element('details', ['open'], { group: 'block', content: 'summary block+', defining: true }),
  summary: element('summary', direction, { content: 'inline*', isolating: true }),
  definitions: element('dl', [], { group: 'block', content: '(term | definition)+' }),
  term: element('dt', direction, { content: 'inline*', defining: true }),
  definition: element('dd', direction, { content: 'block+', defining: true }),
  codeBlock: element('pre', [], {
    group: 'block',
    content: 'text*',
    marks: 'comment',
    code: true,
    defining: true,
    parseDOM: [{ tag: 'pre', preserveWhitespace: 'full' }],
  }),
  rule: element('hr', [], { group: 'block' }),
  // Ends the teaser. It is not in the group of blocks, because the text can be cut only between those of the body.
  paywall: { parseDOM: [{ tag: 'hr#paywall', priority: 60 }], toDOM: () => ['hr', { id: 'paywall' }] },
  embed: marked('div', 'embed', ['href', 'title'], {
    group: 'block',
    draggable: true,
    leafText: ({ attrs }) => (isLinkable(attrs.href) ? attrs.href : ''),
  }),

  // An uploaded video or audio file. The body has only a link to it, and the rest is in `videos` or `audio`.
  recording: marked('div', 'recording', ['href', 'list', 'title', 'caption', 'credit', 'poster', 'subtitles', 'rest'], {
    group: 'block',
    draggable: true,
    leafText: ({ attrs }) => (isLinkable(attrs.href) ? attrs.href : ''),
  }),

  // A figure with several pictures is a gallery.
  figure: marked('figure', 'figure', [], {
    group: 'block',
    content: 'picture+ caption',
    isolating: true,
    draggable: true,
    allowGapCursor: false,
  }),
  // Its caption and credit are stored in the article's `pictures`: see `writePictures`.
  picture: marked('div', 'picture', [...pictureAttributes, 'href', 'caption', 'credit'], { selectable: false }),
  caption: marked('div', 'caption', direction, { content: 'block+', isolating: true }),

  // The table commands expect only rows in a table, so its caption stands beside it.
  tableFigure: marked('div', 'tableFigure', [], {
    group: 'block',
    content: 'caption table',
    isolating: true,
    allowGapCursor: false,
  }),
  table: element('table', chartAttributes, {
    content: 'row+',
    tableRole: 'table',
    isolating: true,
    toDOM: node => ['table', node.attrs, ['tbody', 0]],
  }),
  row: {
    content: '(cell | headerCell)*',
    tableRole: 'row',
    allowGapCursor: false,
    attrs: { isHead: { default: false, validate: 'boolean' } },
    parseDOM: [{ tag: 'tr', getAttrs: dom => ({ isHead: dom.matches('thead > *, [data-head]') }) }],
    toDOM: node => ['tr', { 'data-head': node.attrs.isHead ? '' : null }, 0],
  },
  cell: cell('td'),
  headerCell: cell('th'),

  // Footnotes have no numbers here. These follow from the order of the references: see `numberNotes`.
  notes: marked('div', 'notes', [], { group: 'block', content: 'note+', allowGapCursor: false }),
  note: marked('div', 'note', ['id', 'back'], { content: 'block+', isolating: true }),

  text: { group: 'inline' },
  noteReference: marked('sup', 'noteReference', ['note', 'id'], { group: 'inline', inline: true }),
  // The target of a link within the text.
  anchor: marked('span', 'anchor', ['id'], { group: 'inline', inline: true, selectable: false }),
  image: marked('span', 'image', pictureAttributes, { group: 'inline', inline: true, draggable: true }),
  lineBreak: element('br', [], {
    group: 'inline',
    inline: true,
    selectable: false,
    linebreakReplacement: true,
    leafText: () => '\n',
  }),
} satisfies Record<string, NodeSpec>;

/** The whole article as one document, so that every change is a step that can be shared and undone. */
export const schema = new Schema({ nodes, marks });
