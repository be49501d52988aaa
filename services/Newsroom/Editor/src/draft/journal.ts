import type { Article } from '../text';
import type { OutboxContent } from './outbox';

/** The version on which unsent steps build. */
export interface JournalBase {
  version: number;
  document: unknown;
  article: Article;
}

/** The unsent work of one browser tab. `steps` is a JSON array without its brackets, so that it grows cheaply. */
export interface JournalEntry {
  key: string;
  base: JournalBase;
  steps: string;
  outbox?: OutboxContent;
  /** Words to keep as comments, in an entry of release 0.7 or earlier. */
  rescued?: string[];
}

const stores = ['steps', 'bases'] as const;
const sparePrefix = 'newsroom.journal.';

/**
 * Keeps a tab's unsent work in IndexedDB. Each key press writes it. The base is large, and is written only when
 * it has changed. Where IndexedDB fails, the whole entry goes to `localStorage`. Where that fails too, the status
 * says so.
 */
export class Journal {
  private writtenBase: object | undefined;
  private connecting: Promise<void> | undefined;
  private writes = 0;

  private constructor(
    private database: IDBDatabase | undefined,
    private readonly prefix: string,
    private readonly key: string,
  ) {}

  static async open(personId: string, draftId: string, tab: string): Promise<Journal> {
    const prefix = `${personId}/${draftId}/`;
    return new Journal(await connect(), prefix, prefix + tab);
  }

  /** The ids of the drafts for which this device has unsent work of a person. */
  static async listDrafts(personId: string): Promise<Set<string>> {
    const entries = await new Journal(await connect(), `${personId}/`, '').listOthers();
    return new Set(entries.flatMap(({ key }) => key.split('/')[1] ?? []));
  }

  /** The entries that other tabs have left for this draft, or are still working on. */
  async listOthers(): Promise<JournalEntry[]> {
    // A spare entry is newer than the database's.
    const entries = new Map([...(await this.listStored()), ...listSpares(this.prefix)].map(one => [one.key, one]));
    return [...entries.values()].filter(({ key }) => key !== this.key);
  }

  private async listStored(): Promise<JournalEntry[]> {
    if (!this.database) return [];
    const transaction = this.database.transaction(stores);
    const range = IDBKeyRange.bound(this.prefix, `${this.prefix}\uffff`);
    const [rows, bases] = await Promise.all(
      stores.map(name => finish<{ key: string }[]>(transaction.objectStore(name).getAll(range))),
    );
    return (rows ?? []).flatMap(row => {
      const base = bases?.find(({ key }) => key === row.key);
      return base ? [{ ...row, base } as unknown as JournalEntry] : [];
    });
  }

  /**
   * Stores this tab's work, or removes its entry if there is none. Resolves to whether that succeeded.
   * @param base Names the base by its identity, and serialises it.
   * @param adopted The key of an entry whose work this tab has taken over.
   */
  async write(...entry: Parameters<Journal['writeOnce']>): Promise<boolean> {
    const number = ++this.writes;
    const [base, steps, outbox, adopted] = entry;
    let isStored = await this.writeOnce(...entry);
    // Safari cuts the connection of a tab in the background.
    if (!isStored) await (this.connecting ??= this.reconnect());
    // An older entry must not replace a newer one.
    if (!isStored && number === this.writes) isStored = await this.writeOnce(...entry);
    if (!isStored && number !== this.writes) return false;
    const isNeeded = !isStored && (steps !== '' || outbox !== undefined);
    const isSpared = writeSpare(this.key, isNeeded ? { key: this.key, base: base.toJournal(), steps, outbox } : null);
    if (adopted && (isStored || isSpared)) writeSpare(adopted, null);
    return isStored || isSpared;
  }

  private async reconnect(): Promise<void> {
    const database = await connect();
    this.database?.close();
    [this.database, this.connecting] = [database, undefined];
  }

  private writeOnce(
    base: { toJournal(): JournalBase },
    steps: string,
    outbox: OutboxContent | undefined,
    adopted?: string,
  ): Promise<boolean> {
    return new Promise(resolve => {
      const fail = () => {
        this.writtenBase = undefined;
        resolve(false);
      };
      if (!this.database) return fail();
      try {
        const transaction = this.database.transaction(stores, 'readwrite');
        const [rows, bases] = [transaction.objectStore('steps'), transaction.objectStore('bases')];
        const isEmpty = steps === '' && outbox === undefined;
        for (const key of [adopted, isEmpty && this.key]) if (key) [rows, bases].forEach(store => store.delete(key));
        if (!isEmpty) rows.put({ key: this.key, steps, outbox }, this.key);
        if (!isEmpty && this.writtenBase !== base) bases.put({ key: this.key, ...base.toJournal() }, this.key);
        this.writtenBase = isEmpty ? undefined : base;
        const count = bases.count(this.key);
        transaction.onabort = fail;
        // Another tab has adopted the entry if its base is gone.
        transaction.oncomplete = () => (isEmpty || count.result > 0 ? resolve(true) : fail());
        // Otherwise the browser waits for this script before it commits, and a reload would abort the write.
        transaction.commit();
      } catch {
        fail();
      }
    });
  }
}

function listSpares(prefix: string): JournalEntry[] {
  try {
    const names = Object.keys(localStorage).filter(name => name.startsWith(sparePrefix + prefix));
    return names.map(name => JSON.parse(localStorage.getItem(name) ?? '') as JournalEntry);
  } catch {
    return [];
  }
}

function writeSpare(key: string, entry: JournalEntry | null): boolean {
  try {
    if (entry) localStorage.setItem(sparePrefix + key, JSON.stringify(entry));
    else localStorage.removeItem(sparePrefix + key);
    return true;
  } catch {
    return false;
  }
}

async function connect(): Promise<IDBDatabase | undefined> {
  try {
    const opening = indexedDB.open('broadsheet-newsroom', 1);
    opening.onupgradeneeded = () => stores.forEach(name => opening.result.createObjectStore(name));
    return await finish(opening);
  } catch {
    return undefined;
  }
}

function finish<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error ?? new Error('IndexedDB failed.'));
  });
}
