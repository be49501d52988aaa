import type { EditorView } from 'prosemirror-view';
import { find } from '../page/dom';
import { request } from '../page/request';
import { locale } from '../page/text';
import type { Draft, DraftText } from './model';
import { Outbox } from './outbox';

/** The data that the server puts into the page, see EditorPage.razor. */
export interface Start extends DraftText {
  personId: string;
  mayPublish: boolean;
  timeZone: string;
  siteUrl: string;
  channels: { name: string; url: string }[];
}

/** The open draft, as the panel and the dialogs share it. */
export class Session {
  readonly path: string;
  readonly outbox: Outbox = new Outbox(this);
  draft: Draft;
  private readonly listeners: ((draft: Draft) => void)[] = [];

  constructor(
    readonly start: Start,
    readonly view: EditorView,
    /** Resolves when the server has the whole text, and what the outbox can send. */
    readonly flush: (withSnapshot?: boolean) => Promise<void>,
  ) {
    this.draft = start.draft;
    this.path = `/drafts/${start.draft.id}`;
  }

  /** Calls the listener now, and whenever the server has sent the draft or the outbox has changed by itself. */
  watch(listener: (draft: Draft) => void): void {
    this.listeners.push(listener);
    listener(this.draft);
  }

  update(draft: Draft): void {
    this.draft = draft;
    for (const listener of this.listeners) listener(draft);
  }

  /** Sends a request that changes the draft, after the text that was typed before it. */
  async send(method: string, path: string, body?: unknown): Promise<void> {
    await this.flush();
    this.update(await request<Draft>(method, this.path + path, body));
  }

  formatTime(time: string): string {
    const { timeZone } = this.start;
    // The server's pages put the day first.
    return new Date(time).toLocaleString(locale === 'en' ? 'en-GB' : locale, {
      timeZone,
      dateStyle: 'medium',
      timeStyle: 'short',
      hourCycle: 'h23',
    });
  }
}

const toastMs = 10_000;
let toastTimer: number | undefined;

/** Shows a message for a while, and has screen readers say it. */
export function notify(message: string): void {
  const toast = find('#toast');
  toast.textContent = message;
  clearTimeout(toastTimer);
  toastTimer = setTimeout(() => (toast.textContent = ''), toastMs);
}

export const describe = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Runs an action of the person, and tells them if it fails. */
export function attempt(action: () => Promise<unknown>, tell = notify): void {
  action().catch((error: unknown) => tell(describe(error)));
}

/** Sets a text unless it is there already, because screen readers say each change and layout is repeated. */
export function setText(element: HTMLElement, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}
