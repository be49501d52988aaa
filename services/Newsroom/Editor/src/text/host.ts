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
}

/** A link to a stored document. Its text names the type and the size. */
export interface Download {
  href: string;
  text: string;
}

/** The services that the editor needs from the page around it. A rejection's `message` is shown to the user. */
export interface TextHost {
  /** The UI text of a key, with {0}, {1} and so on replaced. */
  t(key: string, ...values: (string | number)[]): string;
  upload(file: File): Promise<StoredPicture>;
  uploadDocument(file: File): Promise<Download>;
  /** Lets the user choose from the media library; none if they cancel. */
  pickPictures(isMultiple: boolean): Promise<StoredPicture[]>;
  pickDocument(): Promise<Download | null>;
  /** The site's own articles; the latest if there are no words. */
  searchArticles(words: string): Promise<{ headline: string; url: string }[]>;
  /** Converts foreign HTML or Markdown to the subset of a body. `changes` says what was left out. */
  clean(paste: { html: string } | { markdown: string }): Promise<{ html: string; changes: string[] }>;
  /** Starts a comment on a passage. A page without comments leaves it out. */
  comment?(from: number, to: number): void;
  /** The access level that a new paywall gives a free article. A text that cannot be restricted has none. */
  accessLevel?: string | undefined;
  notify(message: string): void;
}
