import type { Node } from 'prosemirror-model';
import { type Picture, toPictureKey } from './media';
import { numberNotes } from './notes';
import { findPart } from './parts';
import { listInText, writePictures } from './pictures';
import { markNodes, parseInert, readBlocks } from './readHtml';
import { listLoose, markRecordings, writeRecordings } from './recordings';
import { panelFields, schema } from './schema';
import { writeNode } from './writeHtml';

/** An article as the API has it: see docs/reference/article-fields.md. Other fields pass through unchanged. */
export interface Article {
  headline?: string | null;
  standfirst?: string | null;
  body?: string | null;
  pictures?: Picture[] | null;
  section?: string | string[] | null;
  topics?: string[] | null;
  bylines?: (string | { name: string })[] | null;
  keyPoints?: string[] | null;
  language?: string | null;
  slug?: string | null;
  kind?: string | null;
  dateline?: string | null;
  urgency?: number | null;
  source?: { address?: string | null; [field: string]: unknown } | null;
  [field: string]: unknown;
}

/** An article as it was opened. */
interface Original {
  doc: Node;
  /** The stored HTML of the body's blocks. */
  sources: Map<Node, string>;
  /** The blocks as the editor writes them. */
  blocks: string[];
}

const originals = new WeakMap<Article, Original>();
const writtenBlocks = new WeakMap<Node, string>();
const noArticle: Article = {};
// The newsroom may have a host name of its own, which readers must not get.
const siteOrigin = document.querySelector<HTMLElement>('[data-site]')?.dataset['site'] ?? location.origin;

/** Converts an article to a document. Every browser gets the same one, because steps name positions in it. */
export function parseArticle(article: Article): Node {
  return readOriginal(article).doc;
}

/** Returns `base` with the fields that were edited. All others keep their exact value. `base` must never change. */
export function serializeArticle(doc: Node, base: Article = noArticle): Article {
  let original = originals.get(base);
  if (!original) originals.set(base, (original = readOriginal(base)));
  const article = { ...base };
  const [before, after] = [readFields(original.doc), readFields(doc)];
  for (const [name, value] of Object.entries(after)) {
    if (isSame(value, before[name])) continue;
    if (value === null) Reflect.deleteProperty(article, name);
    else article[name] = value;
  }
  const blocks = writeBlocks(doc);
  if (blocks.join('') !== original.blocks.join('')) article.body = writeBody(blocks, original, base);
  const pictures = writePictures(doc, original.doc, base.pictures ?? [], base.source?.address ? siteOrigin : '');
  if (!isSame(pictures, base.pictures ?? [])) article.pictures = pictures;
  return article;
}

const isSame = (one: unknown, other: unknown) => JSON.stringify(one) === JSON.stringify(other);

function readOriginal(article: Article): Original {
  const pictures = article.pictures ?? [];
  const sources = new Map<Node, string>();
  const body = schema.node('body', null, readBody(article, sources));
  const inText = listInText(body);
  const photos = pictures
    .filter(picture => !inText.has(toPictureKey(picture.address)))
    .map(({ caption, credit, alt, ...picture }) =>
      schema.node('photo', { picture, alt: alt ?? null }, [line('photoCaption', caption), line('photoCredit', credit)]),
    );
  const { section, bylines } = article;
  const attrs = {
    ...Object.fromEntries(panelFields.map(name => [name, article[name] ?? null])),
    section: typeof section === 'string' ? section.split('/').map(name => name.trim()) : (section ?? null),
    videos: listLoose(body, 'videos', article['videos']),
    audio: listLoose(body, 'audio', article['audio']),
    bylines: bylines?.map(byline => (typeof byline === 'string' ? byline : byline.name)) ?? null,
  };
  const head = [line('headline', article.headline), line('standfirst', article.standfirst)];
  const doc = schema.node('doc', attrs, [...head, schema.node('lead', null, photos), body]);
  return { doc, sources, blocks: writeBlocks(doc) };
}

function line(type: string, text: string | null | undefined): Node {
  return schema.node(type, null, text ? schema.text(text) : undefined);
}

function readBody(article: Article, sources: Map<Node, string>): readonly Node[] {
  const root = parseInert(article.body ?? '');
  if (root.childElementCount === 0)
    return root.textContent
      .trim()
      .split(/\s*\n\s*/)
      .map(text => line('paragraph', text));
  const stored = [...root.children].map(element => element.outerHTML);
  markNodes(root, article.pictures ?? []);
  markRecordings(root, article);
  const blocks = readBlocks(root).content;
  // In a stored body, each element is one block.
  if (blocks.length === stored.length && [...root.childNodes].every(node => !node.nodeValue?.trim()))
    blocks.forEach((block, index) => sources.set(block, stored[index] ?? ''));
  return blocks;
}

function readFields(doc: Node): Record<string, unknown> {
  return {
    ...doc.attrs,
    videos: writeRecordings(doc, 'videos'),
    audio: writeRecordings(doc, 'audio'),
    headline: findPart(doc, 'headline').node.textContent.trim(),
    standfirst: findPart(doc, 'standfirst').node.textContent.trim() || null,
  };
}

function writeBlocks(doc: Node): string[] {
  const body = findPart(doc, 'body').node;
  const notes = numberNotes(body);
  // The numbers of footnotes depend on other blocks.
  if (notes.size > 0) return body.children.map(block => writeNode(block, notes));
  return body.children.map(block => {
    const html = writtenBlocks.get(block) ?? writeNode(block, notes);
    writtenBlocks.set(block, html);
    return html;
  });
}

// A document cannot tell two emphases in a row from one. Untouched blocks keep their stored HTML, so that the version
// history shows only what was edited.
function writeBody(blocks: string[], original: Original, base: Article): string {
  const unused = new Map<string, string[]>();
  findPart(original.doc, 'body').node.forEach((block, _, index) => {
    const [written, source] = [original.blocks[index], original.sources.get(block)];
    if (written && source) unused.set(written, [...(unused.get(written) ?? []), source]);
  });
  const html = blocks.flatMap(block => unused.get(block)?.shift() ?? (block || [])).join('\n');
  // The API resolves relative URLs against the original's, if the article has one.
  return base.source?.address ? html.replace(/<(img src|a href)="(?=\/(?!\/))/g, `$&${siteOrigin}`) : html;
}
