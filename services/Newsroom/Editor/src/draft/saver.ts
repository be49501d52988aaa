import type { Transaction } from 'prosemirror-state';
import { request, RequestError } from '../page/request';
import type { Journal, JournalEntry } from './journal';
import type { Colleague, Draft, DraftText } from './model';
import type { Outbox } from './outbox';
import { Confirmed, type Replica, type Save } from './replica';

/** The place of the newest letter: on the server, only in this browser's storage, or only in this page. */
export type SaveStatus = 'saved' | 'device' | 'unsaved';

/** The page around the saver. */
export interface SaverHost {
  getCursor(): number;
  showStatus(status: SaveStatus, error: RequestError | undefined): void;
  showDraft(draft: Draft, colleagues?: Colleague[]): void;
  notify(message: string): void;
}

interface SyncResponse {
  saves: Save[];
  draft: Draft;
  people: Colleague[];
}

const pauseMs = 400;
const longestUnsentMs = 2_000;
const pollMs = { together: 600, alone: 2_500, hidden: 15_000 };
const retryMs = { first: 300, longest: 2_500 };
const timeoutMs = 10_000;
// JsonBody.MaxBytes, less room for the rest of the request.
const maxSaveBytes = 7_999_000;

/** Writes each change to the journal at once, and sends it to the server, one request at a time. */
export class Saver {
  private status: SaveStatus = 'saved';
  private error: RequestError | undefined;
  private failures = 0;
  private timer: number | undefined;
  private unsentSince: number | undefined;
  private exchange: Promise<void> | undefined;
  private needsSnapshot = false;
  private isEditedSinceRejection = false;
  private leftovers: JournalEntry[] = [];
  private isTogether = false;
  private isBehind = false;

  constructor(
    private readonly path: string,
    private readonly tab: string,
    private readonly replica: Replica,
    private readonly outbox: Outbox,
    private readonly journal: Journal,
    private readonly host: SaverHost,
  ) {
    outbox.onChange = () => this.noteChange();
  }

  /** Whether something on the screen is not on the server. */
  get hasUnsent(): boolean {
    return this.replica.unsent !== '' || !this.outbox.isEmpty;
  }

  private get hasSendable(): boolean {
    return this.replica.unsent !== '' || this.outbox.hasSendable;
  }

  /** Begins with the work that earlier visits have left in the journal. */
  start(leftovers: JournalEntry[]): void {
    this.leftovers = leftovers;
    this.adoptNext();
    addEventListener('online', () => this.schedule(0));
    document.addEventListener('visibilitychange', () => this.schedule(0));
    // Colleagues see at once that this tab has left.
    addEventListener('pagehide', () => {
      const farewell = JSON.stringify({ version: this.replica.confirmed.version, tab: this.tab });
      navigator.sendBeacon(`/newsroom/api${this.path}/sync`, farewell);
    });
    this.show();
    this.schedule(0);
  }

  /** Takes a change that was made in this tab. */
  record(transaction: Transaction): void {
    this.replica.record(transaction);
    this.isEditedSinceRejection = true;
    this.noteChange();
  }

  private noteChange(): void {
    this.store();
    this.unsentSince ??= performance.now();
    if (this.failures === 0) this.schedule(Math.min(pauseMs, this.unsentSince + longestUnsentMs - performance.now()));
  }

  /**
   * Resolves when the server has everything that was entered, or throws its error.
   * @param withSnapshot Sends the text even without steps, so that the server has just what this person sees.
   */
  async flush(withSnapshot = false): Promise<void> {
    await this.exchange;
    this.needsSnapshot ||= withSnapshot;
    while (this.hasSendable || this.needsSnapshot) {
      await this.run();
      if (this.error) throw this.error;
    }
  }

  private schedule(delayMs: number): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => void this.run(), delayMs);
  }

  private run(): Promise<void> {
    return (this.exchange ??= this.tryExchange().finally(() => {
      this.exchange = undefined;
      this.tellNotices();
      this.show();
      this.schedule(this.findDelay());
    }));
  }

  private findDelay(): number {
    if (this.failures > 0) return Math.min(retryMs.first * 2 ** (this.failures - 1), retryMs.longest);
    if (this.isBehind) return 0;
    if (this.hasSendable) return pauseMs;
    return document.hidden ? pollMs.hidden : this.isTogether ? pollMs.together : pollMs.alone;
  }

  private async tryExchange(): Promise<void> {
    try {
      if (this.error?.status === 413) {
        const isStillTooLarge = !this.isEditedSinceRejection || !this.replica.compact(maxSaveBytes);
        this.isEditedSinceRejection = false;
        if (isStillTooLarge) return;
        this.store();
      }
      await this.exchangeSteps();
      // The steps go first, because the section decides who can be assigned or mentioned.
      if (!this.isBehind) await this.outbox.send();
      if (!this.hasSendable) this.adoptNext();
      [this.error, this.failures] = [undefined, 0];
    } catch (error) {
      this.error = error instanceof RequestError ? error : new RequestError(String(error), 500);
      this.failures++;
    }
  }

  private async exchangeSteps(): Promise<void> {
    const { version } = this.replica.confirmed;
    // While the server is away, a question without the whole text finds out when it is back.
    const isProbe = this.error?.status === 0 || this.error?.status === 503;
    const save = !isProbe && (this.replica.unsent || this.needsSnapshot) ? this.replica.createSave() : undefined;
    const cursor = document.hidden ? null : this.host.getCursor();
    this.unsentSince = undefined;
    let response: SyncResponse;
    this.isBehind = isProbe;
    try {
      // A slow line gets a second more for each 10 KB.
      const waitMs = Math.ceil(timeoutMs + (save ? (save.document.length * 2 + save.steps.length) / 10 : 0));
      response = await request('POST', `${this.path}/sync`, { version, tab: this.tab, cursor, save }, waitMs);
      if (save) this.needsSnapshot = false;
    } catch (error) {
      if (error instanceof RequestError && error.status === 410) return this.restart();
      if (!(error instanceof RequestError) || error.status !== 409) throw error;
      response = error.problem as unknown as SyncResponse;
      this.isBehind = true;
    }
    try {
      this.replica.receive(response.saves);
    } catch {
      return this.restart();
    }
    if (response.saves.length > 0) this.store();
    this.isBehind ||= response.draft.version > this.replica.confirmed.version;
    this.isTogether = response.people.length > 0;
    this.host.showDraft(response.draft, response.people);
  }

  private async restart(): Promise<void> {
    const text = await request<DraftText>('GET', `${this.path}/document`);
    this.replica.restart(Confirmed.fromServer(text));
    this.store();
    this.host.showDraft(text.draft);
  }

  private tellNotices(): void {
    const notices = this.outbox.takeNotices();
    if (notices) this.host.notify(notices);
  }

  private adoptNext(): void {
    const entry = this.leftovers.shift();
    if (!entry) return;
    this.replica.adopt(entry);
    if (entry.outbox) this.outbox.adopt(entry.outbox);
    for (const words of entry.rescued ?? []) this.outbox.rescueWords(words);
    this.isEditedSinceRejection = this.isBehind = true;
    this.store(entry.key);
  }

  private store(adopted?: string): void {
    if (this.hasUnsent && this.status === 'saved') this.show('unsaved');
    const write = () => {
      const outbox = this.outbox.isEmpty ? undefined : this.outbox.content;
      return this.journal.write(this.replica.confirmed, this.replica.unsent, outbox, adopted);
    };
    void write()
      .then(isStored => isStored || write())
      .then(isStored => this.show(isStored ? 'device' : 'unsaved'));
  }

  private show(status = this.status): void {
    this.status = this.hasUnsent ? status : 'saved';
    this.host.showStatus(this.status, this.error);
  }
}
