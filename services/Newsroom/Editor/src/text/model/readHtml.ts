import { DOMParser as SchemaParser, type Fragment } from 'prosemirror-model';
import { findCopy, type Picture, toPictureKey } from './media';
import { schema } from './schema';
import { fitSpans } from './tableSpans';

export const embedSign = '▶ ';
export const backSign = '↩\uFE0E';

const attribute = /\s([\w:-]+)=("[^"]*"|'[^']*'|[^\s>]*)/g;
const disarm = (whole: string, name: string) => (/^(style$|on)/i.test(name) ? ` data-${whole.slice(1)}` : whole);

/** Parses HTML in a document that runs no script and loads nothing. */
export function parseInert(html: string): HTMLElement {
  // The page's Content-Security-Policy holds there too, and would report every style and event handler.
  const unstyled = html
    .replace(/<style\b[^]*?(<\/style>|$)/gi, '')
    .replace(/<[a-z][^<>]*>/gi, tag => tag.replace(attribute, disarm));
  const { body } = new DOMParser().parseFromString(`<!doctype html><body>${unstyled}`, 'text/html');
  for (const styled of body.querySelectorAll<HTMLElement>('[data-style]'))
    styled.dataset.style = styled.dataset.style?.replace(/\s/g, '').toLowerCase();
  return body;
}

/** Rewrites the elements that have another form in the schema: pictures, tables, embeds and footnotes. */
export function markNodes(root: HTMLElement, pictures: Picture[] = []): void {
  root.querySelectorAll('rp').forEach(bracket => bracket.remove());
  root.querySelectorAll('figure').forEach(markFigure);
  root.querySelectorAll('img').forEach(image => markImage(image, pictures));
  root.querySelectorAll('table').forEach(markTable);
  root.querySelectorAll('p').forEach(markEmbed);
  root.querySelectorAll('ol').forEach(list => markNotes(list, root));
  for (const anchor of root.querySelectorAll('a[id]:not([href]):empty'))
    anchor.replaceWith(create(anchor, 'span', 'anchor', { id: anchor.id }));
}

/** The blocks of marked HTML; at least an empty paragraph. */
export function readBlocks(root: Element): Fragment {
  collapseSpaces(root);
  const options = { topNode: schema.nodes.body.create(), preserveWhitespace: true };
  return SchemaParser.fromSchema(schema).parse(root, options).content;
}

// ProseMirror would also trim within the last link of a paragraph, which the server's cleaner does not.
function collapseSpaces(root: Element) {
  root.normalize();
  const texts = root.ownerDocument.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let text = texts.nextNode(); text; text = texts.nextNode()) {
    if (text.parentElement?.closest('pre')) continue;
    const isInBlock = text.parentElement?.matches('body, div, p, h1, h2, h3, h4, li, dt, dd, td, th, summary');
    let value = text.nodeValue?.replace(/[ \t\r\n\f]+/g, ' ') ?? '';
    if (isInBlock && !text.previousSibling) value = value.replace(/^ /, '');
    if (isInBlock && !text.nextSibling) value = value.replace(/ $/, '');
    text.nodeValue = value;
  }
}

function create(near: Element, tag: string, node: string, attributes: Record<string, string | null> = {}) {
  const element = near.ownerDocument.createElement(tag);
  element.dataset.node = node;
  for (const [name, value] of Object.entries(attributes)) if (value !== null) element.dataset[name] = value;
  return element;
}

function createCaption(owner: Element, source: Element | null) {
  const [dir = null, lang = null] = [source?.getAttribute('dir'), source?.getAttribute('lang')];
  const caption = create(owner, 'div', 'caption', { dir, lang });
  caption.append(...(source?.childNodes ?? []));
  source?.remove();
  return caption;
}

function markFigure(figure: HTMLElement) {
  const images = [...figure.querySelectorAll('img')].filter(image => !image.closest('figcaption'));
  if (images.length === 0) return;
  const marked = create(figure, 'figure', 'figure');
  for (const image of images) {
    const href = image.closest('a')?.getAttribute('href');
    if (href) image.dataset.href = href;
  }
  marked.append(...images, createCaption(figure, figure.querySelector('figcaption')));
  // Other words of a foreign figure follow it as text.
  figure.replaceWith(marked, ...(figure.textContent.trim() ? figure.childNodes : []));
}

function markImage(image: HTMLImageElement, pictures: Picture[]) {
  const src = image.getAttribute('src') ?? '';
  if (!/^(https?:)?\//i.test(src)) return image.remove();
  const listed = pictures.find(picture => toPictureKey(picture.address) === toPictureKey(src));
  const mediaId = /\/media\/([0-9a-f]{32})(\/|$)/.exec(src)?.[1];
  const [width, height, alt] = [image.getAttribute('width'), image.getAttribute('height'), image.getAttribute('alt')];
  const isInFigure = image.parentElement?.dataset.node === 'figure';
  // Many sources have the same words in the figure's caption and in the list.
  const said = image.parentElement?.lastElementChild?.textContent ?? '';
  const keepIfNew = (words?: string | null) => (!words || !isInFigure ? null : said.includes(words) ? '' : words);
  image.replaceWith(
    create(image, isInFigure ? 'div' : 'span', isInFigure ? 'picture' : 'image', {
      src,
      // The site falls back to the list in the same way.
      alt: alt || listed?.alt || alt,
      width,
      height,
      media: findCopy(listed?.mediaId ? listed : { mediaId, width: Number(width) }),
      href: image.dataset.href ?? null,
      caption: keepIfNew(listed?.caption),
      credit: keepIfNew(listed?.credit),
    }),
  );
}

function markTable(table: HTMLTableElement) {
  fitSpans(table);
  const figure = create(table, 'div', 'tableFigure');
  table.replaceWith(figure);
  figure.append(createCaption(table, table.caption), table);
}

function markEmbed(paragraph: HTMLElement) {
  const link = paragraph.firstChild;
  if (paragraph.childNodes.length !== 1 || !(link instanceof HTMLAnchorElement) || link.childElementCount > 0) return;
  const href = link.getAttribute('href') ?? '';
  if (link.text.startsWith(embedSign) && /^https?:/i.test(href))
    paragraph.replaceWith(create(link, 'div', 'embed', { href, title: link.text.slice(embedSign.length) }));
}

// Only notes in the editor's own form are numbered anew. Those of other systems stay links, with their own labels.
function markNotes(list: HTMLOListElement, root: HTMLElement) {
  const notes = [...list.children].flatMap((item, index) => {
    const anchor = item.querySelector('a[id]:empty');
    const back = [...item.querySelectorAll('a')].at(-1);
    if (!anchor || back?.text !== backSign) return [];
    const links = [...root.querySelectorAll(`a[href="#${CSS.escape(anchor.id)}"]`)];
    const isOwn = links.every(link => link.matches('sup > *') && link.parentNode?.textContent === `${index + 1}`);
    return isOwn && links.length > 0 ? [{ item, anchor, back, links }] : [];
  });
  if (notes.length === 0 || notes.length < list.children.length) return;
  const marked = create(list, 'div', 'notes');
  for (const { item, anchor, back, links } of notes) {
    for (const link of links)
      link.parentElement?.replaceWith(create(link, 'sup', 'noteReference', { note: anchor.id, id: link.id || null }));
    const note = create(item, 'div', 'note', { id: anchor.id, back: back.getAttribute('href')?.slice(1) ?? null });
    anchor.remove();
    back.remove();
    note.append(...item.childNodes);
    marked.append(note);
  }
  list.replaceWith(marked);
}
