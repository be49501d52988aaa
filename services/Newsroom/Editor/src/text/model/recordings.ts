import type { Node } from 'prosemirror-model';
import { findPart, getText } from './parts';
import { schema } from './schema';

/** The fields of an article that list recordings. */
export const recordingLists = ['videos', 'audio'] as const;
export type RecordingList = (typeof recordingLists)[number];

export interface SubtitleTrack {
  language?: string;
  text?: string;
  address?: string;
}

/** An entry of an article's `videos` or `audio`. */
export interface Recording {
  address: string;
  mediaId?: string;
  title?: string;
  caption?: string;
  credit?: string;
  poster?: string;
  captions?: SubtitleTrack[];
  [field: string]: unknown;
}

/** The id of an uploaded file in its URL. */
export const findMediaId = (url: string | null | undefined): string | undefined =>
  /\/media\/([0-9a-f]{32})(\/|$)/.exec(url ?? '')?.[1];

/** The recordings of a list. A program may have put anything into a draft. */
export const readList = (value: unknown): Recording[] =>
  Array.isArray(value) ? (value as (Recording | null)[]).filter(one => one !== null) : [];

/** The attributes of a block. They are all text, so that the clipboard carries them. */
export function toAttributes(list: RecordingList, recording: Recording): Record<string, string | null> {
  const { address, title = null, caption = null, credit = null, poster = null, captions, ...rest } = recording;
  // The site makes it from the poster.
  delete rest['still'];
  const subtitles = captions ? JSON.stringify(captions) : null;
  return { href: address, list, title, caption, credit, poster, subtitles, rest: JSON.stringify(rest) };
}

export const readSubtitles = (node: Node): SubtitleTrack[] => {
  const tracks = readJson(node, 'subtitles');
  return Array.isArray(tracks) ? (tracks as SubtitleTrack[]) : [];
};

/** Turns the embeds that lead to the article's uploads into blocks of their own. */
export function markRecordings(root: HTMLElement, article: Record<string, unknown>): void {
  for (const embed of root.querySelectorAll<HTMLElement>('[data-node=embed]'))
    for (const list of recordingLists) {
      const id = findMediaId(embed.dataset['href']);
      const recording = readList(article[list]).find(one => id && findMediaId(one.address) === id);
      if (!recording) continue;
      embed.dataset['node'] = 'recording';
      for (const [name, value] of Object.entries(toAttributes(list, recording)))
        if (value === null) embed.removeAttribute(`data-${name}`);
        else embed.dataset[name] = value;
    }
}

/** The recordings of a list that have no place in the text; null if there are none. */
export function listLoose(body: Node, list: RecordingList, value: unknown): Recording[] | null {
  const placed = listPlaced(body, list).map(({ address }) => findMediaId(address));
  const loose = readList(value).filter(({ address }) => !placed.includes(findMediaId(address) ?? ''));
  return loose.length > 0 ? loose : null;
}

/** An article's list: the recordings in the text, and then the others. Null if there are none. */
export function writeRecordings(doc: Node, list: RecordingList): Recording[] | null {
  const body = findPart(doc, 'body').node;
  const all = [...listPlaced(body, list), ...(listLoose(body, list, doc.attrs[list]) ?? [])];
  return all.length > 0 ? all : null;
}

function listPlaced(body: Node, list: RecordingList): Recording[] {
  const placed: Recording[] = [];
  body.descendants(node => {
    if (node.type !== schema.nodes.recording || getText(node, 'list') !== list) return !node.isTextblock;
    const address = getText(node, 'href') ?? '';
    if (placed.some(other => other.address === address)) return false;
    const recording: Recording = { ...(readJson(node, 'rest') as object | undefined), address };
    for (const name of ['title', 'caption', 'credit', 'poster'] as const) {
      const text = getText(node, name)?.trim();
      if (text) recording[name] = text;
    }
    const captions = readSubtitles(node);
    placed.push(captions.length > 0 ? { ...recording, captions } : recording);
    return false;
  });
  return placed;
}

// Pasted markup may have any text there.
function readJson(node: Node, name: string): unknown {
  try {
    return JSON.parse(getText(node, name) ?? '');
  } catch {
    return undefined;
  }
}
