import type { TextValues } from '../page/text';

/** A stored picture, with the words from its file or from the media library. */
export interface StoredPicture {
  id: string;
  width?: number;
  height?: number;
  caption?: string;
  credit?: string;
  alt?: string;
  /** Instructions, such as an embargo, and the copyright notice. */
  rights?: string;
  /** Names the parts of an upload that readers do not get. */
  notice?: string;
}

/** A link to a stored document. Its text names the type and the size. */
export interface Download {
  href: string;
  text: string;
}

/** A stored video or audio file. */
export interface StoredRecording {
  id: string;
  /** Its absolute URL. */
  url: string;
  kind: 'video' | 'audio';
  caption?: string | undefined;
  credit?: string | undefined;
}

/** Subtitles in an uploaded video, which readers get only if they are added to the article. */
export interface EmbeddedTrack {
  number: number;
  language?: string;
}

/** Subtitles as WebVTT. `unreadLines` have cues that were left out. */
export interface Subtitles {
  text: string;
  cues: number;
  unreadLines: number[];
  codePage?: string;
}

/** A player that follows the conversion of its file. */
export interface Preview {
  dom: HTMLElement;
  showPoster(url: string | undefined): void;
  onSubtitles?: (tracks: EmbeddedTrack[]) => void;
}

/** The services for the recordings and live channels of an article. */
export interface RecordingHost {
  channels: { name: string; url: string }[];
  /** The progress goes from 0 to 1. */
  upload(file: File, signal: AbortSignal, onProgress: (share: number) => void): Promise<StoredRecording>;
  /** Lets the user choose from the media library or the device; null if they cancel. */
  pick(kind: 'video' | 'audio'): Promise<StoredRecording | File | null>;
  /** Lets the user choose a picture, and returns its absolute URL; null if they cancel. */
  pickPoster(): Promise<string | null>;
  readSubtitles(file: File, language: string): Promise<Subtitles>;
  readEmbeddedSubtitles(id: string, track: EmbeddedTrack): Promise<Subtitles>;
  createPreview(id: string, kind: 'video' | 'audio'): Preview;
}

/** A cell of a table, by its row and its place in that row. */
export interface CellPlace {
  row: number;
  index: number;
  text: string;
}

/** The way in which the site reads a table's chart. A doubt without a cell is about the whole table. */
export interface ChartReading {
  headings: CellPlace[];
  doubts: { cell?: CellPlace | null; message: string }[];
}

/** The services that a paste from another program needs. */
export type PasteHost = Pick<TextHost, 't' | 'upload' | 'clean' | 'notify'>;

/** The services that the editor needs from the page around it. A rejection's `message` is shown to the user. */
export interface TextHost {
  /** The UI text of a key, with its placeholders replaced. */
  t(key: string, values?: TextValues): string;
  upload(file: File): Promise<StoredPicture>;
  uploadDocument(file: File): Promise<Download>;
  /** Lets the user choose from the media library; none if they cancel. */
  pickPictures(isMultiple: boolean): Promise<StoredPicture[]>;
  pickDocument(): Promise<Download | null>;
  /** A static page has none. */
  recordings?: RecordingHost | undefined;
  /** The site's own articles; the latest if there are no words. */
  searchArticles(words: string): Promise<{ headline: string; url: string }[]>;
  /** Converts foreign HTML or Markdown to the subset of a body. `changes` says what was left out. */
  clean(paste: { html: string } | { markdown: string }): Promise<{ html: string; changes: string[] }>;
  readChart(html: string, language: string | null): Promise<ChartReading>;
  /** Starts a comment on a passage. A page without comments leaves it out. */
  comment?(from: number, to: number): void;
  /** The access level that a new paywall gives a free article. A text that cannot be restricted has none. */
  accessLevel?: string | undefined;
  notify(message: string): void;
}
