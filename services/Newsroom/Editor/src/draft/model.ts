import type { Article } from '../text';

/** A comment, see DraftComment.cs. */
export interface Comment {
  id: string;
  author: string;
  time: string;
  text: string;
  quote?: string;
  parent?: string;
  isResolved: boolean;
  waitsFor?: string[];
  unreached?: string[];
}

/** A draft, see DraftReport.cs. */
export interface Draft {
  id: string;
  articleId?: string;
  isPage?: boolean;
  pageId?: string;
  isQuickFix?: boolean;
  state: 'Draft' | 'InReview' | 'Returned' | 'Ready' | 'Published' | 'Binned';
  version: number;
  revision: string;
  headline: string;
  assigneeId?: string;
  assigneeName?: string;
  brief?: string;
  plannedDay?: string;
  deadline?: string;
  comments: Comment[];
  shareUrl?: string;
  shareExpires?: string;
}

/** A person who may read the draft. */
export interface Person {
  id: string;
  name: string;
}

/** A draft with its text. Without a document, the text is read from the article. */
export interface DraftText {
  draft: Draft & { article: Article };
  document?: string;
}

/** A colleague who has the draft open. The cursor is a position in that version. */
export interface Colleague {
  name: string;
  version: number;
  cursor: number;
}

/** A random id. `crypto.randomUUID` is missing on sites without HTTPS. */
export function createId(): string {
  return [...crypto.getRandomValues(new Uint32Array(3))].map(part => part.toString(36)).join('');
}
