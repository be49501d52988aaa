import type { Attrs, MarkSpec, TagParseRule } from 'prosemirror-model';
import { isLinkable, readAttributes, textAttributes } from './attributes';

// Marks have no order. `depth` remembers whether bold was inside a link or around it, so that saving keeps that.
const depthSpec = { depth: { default: null, validate: 'number|null' } };

function readMark(element: Element, names: string[]): Attrs {
  let depth = 0;
  for (let outer = element.parentElement; outer?.matches(inlineTags); outer = outer.parentElement) depth++;
  return { ...readAttributes(element, names), depth };
}

const inlineTags = 'a, em, strong, s, mark, del, ins, sub, sup, abbr, cite, q, time, code, ruby, rt';

/** An inline element with its attributes. `aliases` are selectors of foreign HTML that mean the same. */
function inline(tag: string, own: string[] = [], aliases: string[] = []): MarkSpec {
  const names = [...own, 'dir', 'lang'];
  return {
    tag,
    attrs: { ...textAttributes(names), ...depthSpec },
    parseDOM: [
      { tag, getAttrs: element => readMark(element, names) },
      ...aliases.map((alias): TagParseRule => ({ tag: alias, consuming: false })),
    ],
    toDOM: mark => [tag, { ...mark.attrs, depth: null }, 0],
  };
}

const linkAttributes = ['href', 'id', 'rel', 'dir', 'lang'];

/** The inline elements of a body. Of two new ones on the same text, the earlier is written outside. */
export const marks = {
  sup: inline('sup', [], ["span[data-style*='vertical-align:super']"]),
  sub: inline('sub', [], ["span[data-style*='vertical-align:sub']"]),
  link: {
    tag: 'a',
    attrs: { ...textAttributes(linkAttributes), ...depthSpec },
    inclusive: false,
    parseDOM: [{ tag: 'a[href]', getAttrs: a => isLinkable(a.getAttribute('href')) && readMark(a, linkAttributes) }],
    toDOM: ({ attrs }) => ['a', { ...attrs, depth: null, href: isLinkable(attrs.href) ? attrs.href : null }, 0],
  },
  // Google Docs wraps everything in a <b> of normal weight.
  strong: inline(
    'strong',
    [],
    [
      "b:not([data-style*='font-weight:normal'])",
      "span[data-style*='font-weight:700'], span[data-style*='font-weight:bold']",
    ],
  ),
  em: inline('em', [], ['i', "span[data-style*='font-style:italic']"]),
  strike: inline('s', [], ['strike', "span[data-style*='line-through']"]),
  highlight: inline('mark'),
  deleted: inline('del'),
  inserted: inline('ins'),
  cite: inline('cite'),
  quotation: inline('q', ['cite']),
  abbreviation: { ...inline('abbr', ['title']), inclusive: false },
  time: { ...inline('time', ['datetime']), inclusive: false },
  code: { ...inline('code', [], ['kbd, tt, samp']), code: true },
  ruby: { ...inline('ruby'), inclusive: false },
  reading: { ...inline('rt'), inclusive: false },
  // Without `tag` it is never written into an article, and without `parseDOM` it is never pasted.
  comment: {
    attrs: { id: {} },
    excludes: '',
    inclusive: false,
    toDOM: mark => ['span', { class: 'comment', 'data-comment': String(mark.attrs.id) }, 0],
  },
} satisfies Record<string, MarkSpec>;
