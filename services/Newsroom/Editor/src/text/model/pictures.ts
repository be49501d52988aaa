import type { Node } from 'prosemirror-model';
import { type Picture, toPictureKey } from './media';
import { findPart, getText } from './parts';
import { schema } from './schema';

/** The words of a picture in the text. Null leaves the listed ones; empty means that it has none of its own. */
interface Words {
  address: string;
  caption: string | null;
  credit: string | null;
  /** The caption of its figure. */
  said: string;
}

const isSame = (one: unknown, other: unknown) => JSON.stringify(one) === JSON.stringify(other);
const resolve = (address: string, origin: string) => (/^\/(?!\/)/.test(address) ? origin + address : address);
const hasWords = (words: Picture | Words | undefined) => Boolean(words?.caption) || Boolean(words?.credit);

/** The pictures of a body by their keys, in order. */
export function listInText(body: Node, origin = ''): Map<string, Words> {
  const found = new Map<string, Words>();
  body.descendants((node, _, parent) => {
    const address = resolve(getText(node, 'src') ?? '', origin);
    if (!address || hasWords(found.get(toPictureKey(address)))) return;
    const said = node.type === schema.nodes.picture ? (parent?.lastChild?.textContent ?? '') : '';
    const [caption, credit] = [getText(node, 'caption'), getText(node, 'credit')];
    found.set(toPictureKey(address), { address, caption, credit, said });
  });
  return found;
}

/**
 * The article's `pictures`: those outside the text, and the captions and credits of those within it.
 * @param origin Precedes the relative URLs of the text when it is stored.
 */
export function writePictures(doc: Node, original: Node, listed: Picture[], origin: string): Picture[] {
  const before = listInText(findPart(original, 'body').node, origin);
  const after = listInText(findPart(doc, 'body').node, origin);
  const getKey = ({ address }: Picture) => toPictureKey(resolve(address ?? '', origin));
  // The site would show a picture that was deleted from the text as the lead.
  const kept = listed
    .filter(picture => !before.has(getKey(picture)) || after.has(getKey(picture)))
    .map(picture => {
      const words = after.get(getKey(picture));
      return words && !isSame(words, before.get(getKey(picture))) ? withWords(picture, words) : picture;
    });
  const unlisted = [...after]
    .filter(([key]) => !listed.some(picture => getKey(picture) === key))
    .map(([, words]) => withWords({ address: words.address }, words));
  // The first of the list stands for the article on fronts, so none is left out.
  const added = unlisted.some(hasWords) ? unlisted : [];
  const photos = writePhotos(doc);
  return isSame(photos, writePhotos(original))
    ? [...kept, ...added]
    : [...photos, ...kept.filter(picture => before.has(getKey(picture))), ...added];
}

function withWords(picture: Picture, words: Words): Picture {
  const changed = { ...picture };
  for (const name of ['caption', 'credit'] as const) {
    const own = words[name]?.trim();
    if (own) changed[name] = own;
    else if (own === '' && !words.said.includes(picture[name] ?? '')) Reflect.deleteProperty(changed, name);
  }
  return changed;
}

function writePhotos(doc: Node): Picture[] {
  return findPart(doc, 'lead').node.children.map(photo => {
    const [caption, credit] = photo.children.map(text => text.textContent.trim());
    const alt = getText(photo, 'alt');
    const picture = photo.attrs.picture as Picture;
    return { ...picture, ...(caption && { caption }), ...(credit && { credit }), ...(alt !== null && { alt }) };
  });
}
