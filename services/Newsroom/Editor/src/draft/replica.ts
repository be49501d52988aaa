import { collab, receiveTransaction, sendableSteps } from 'prosemirror-collab';
import type { Attrs, Node } from 'prosemirror-model';
import { EditorState, type Transaction } from 'prosemirror-state';
import { Mapping, Step, Transform } from 'prosemirror-transform';
import type { EditorView } from 'prosemirror-view';
import { type Article, parseArticle, schema, serializeArticle } from '../text';
import { type BlockEdit, describeAttribute, describeAttributes, listBlockEdits } from './blockEdits';
import { describeField } from './fields';
import type { JournalBase, JournalEntry } from './journal';
import { isSame, mergeField } from './merge';
import { createId, type DraftText } from './model';
import type { Outbox } from './outbox';
import { findSteps, readInsertedText } from './steps';

/** A save of the server's log: steps, or an article that replaced the text. See DraftSave.cs. */
export interface Save {
  steps?: string;
  article?: string;
}

/** A step with the id of the transaction that made it. */
type SentStep = [id: string, step: unknown];

const ownClient = 'own';

/** The editor's plugin that tracks unsent steps. */
export const unsentSteps = collab({ clientID: ownClient });

/** A version that the server has confirmed. */
export class Confirmed {
  constructor(
    readonly version: number,
    readonly doc: Node,
    readonly article: Article,
  ) {}

  static fromServer({ draft, document }: DraftText): Confirmed {
    const doc = document ? schema.nodeFromJSON(JSON.parse(document)) : parseArticle(draft.article);
    return new Confirmed(draft.version, doc, draft.article);
  }

  toJournal(): JournalBase {
    return { version: this.version, document: this.doc.toJSON(), article: this.article };
  }
}

/**
 * This tab's copy of the draft: a confirmed version, and unsent steps on top of it. Steps are recognised by their ids
 * and not by their sender. So a lost response, or two tabs that send the same recovered steps, never double a letter.
 */
export class Replica {
  /** The unsent steps as JSON without the brackets of the array. */
  unsent = '';

  private readonly ids = new WeakMap<Transaction, string>();

  constructor(
    private readonly view: EditorView,
    public confirmed: Confirmed,
    private readonly outbox: Outbox,
  ) {}

  /** Notes a change that was made in this tab. */
  record(transaction: Transaction, id = createId()): void {
    this.ids.set(transaction, id);
    for (const step of transaction.steps) this.unsent += (this.unsent && ',') + JSON.stringify([id, step.toJSON()]);
  }

  /** The unsent steps with the text that they lead to, which the server cannot work out. */
  createSave() {
    const { doc } = this.view.state;
    return {
      steps: `[${this.unsent}]`,
      document: JSON.stringify(doc.toJSON()),
      article: serializeArticle(doc, this.confirmed.article),
    };
  }

  /** Applies the next saves of the server's log, and moves the unsent steps behind them. Throws if one does not fit. */
  receive(saves: Save[]): void {
    const mine = this.view.state.doc.attrs;
    let base = this.confirmed.doc.attrs;
    const blockEdits = saves.length > 0 ? listBlockEdits(this.confirmed.doc, this.listUnsent()) : [];
    try {
      for (const save of saves) base = this.receiveSave(save) ?? base;
    } finally {
      // Once for all saves, because a value through which a colleague only passed is no conflict.
      this.mergeFields(base, mine);
      if (blockEdits.length > 0) this.mergeBlocks(blockEdits);
    }
  }

  // Returns the fields after this tab's own steps, if the save has any.
  private receiveSave(save: Save): Attrs | undefined {
    const article = save.article ? (JSON.parse(save.article) as Article) : this.confirmed.article;
    const sent = JSON.parse(save.steps ?? '[]') as SentStep[];
    const steps = save.article
      ? findSteps(this.confirmed.doc, parseArticle(article))
      : sent.map(([, step]) => Step.fromJSON(schema, step));
    const { doc, docs } = steps.reduce((transform, step) => transform.step(step), new Transform(this.confirmed.doc));
    const before = this.listUnsent();
    const [own, saved] = [new Set(before.map(({ id }) => id)), new Set(sent.map(([id]) => id))];
    const senders = steps.map((_, index) => (own.has(sent[index]?.[0] ?? '') ? ownClient : 'other'));
    const transaction = receiveTransaction(this.view.state, steps, senders, { mapSelectionBackward: true });
    this.confirmed = new Confirmed(this.confirmed.version + 1, doc, article);
    this.view.dispatch(transaction.setMeta('remote', true));
    const after = this.listUnsent();
    const kept = new Set(after.map(({ id }) => id));
    this.rescue(before.filter(({ id }) => !kept.has(id) && !saved.has(id)).map(({ step }) => step));
    this.unsent = JSON.stringify(after.map(({ id, step }) => [id, step.toJSON() as unknown])).slice(1, -1);
    const lastOwn = senders.lastIndexOf(ownClient);
    return lastOwn < 0 ? undefined : (docs[lastOwn + 1] ?? doc).attrs;
  }

  // A step sets a whole field, so an unsent one would undo what colleagues have done to that field.
  private mergeFields(base: Attrs, mine: Attrs): void {
    const transaction = this.view.state.tr.setMeta('addToHistory', false);
    const lost: string[] = [];
    for (const [name, theirs] of Object.entries(this.confirmed.doc.attrs)) {
      const { value, isLost } = mergeField(name, base[name], mine[name], theirs);
      if (isLost) lost.push(describeField(name, mine[name]));
      if (!isSame(value, transaction.doc.attrs[name])) transaction.setDocAttribute(name, value);
    }
    this.outbox.rescueFields(lost);
    if (transaction.docChanged) this.view.dispatch(transaction);
  }

  // As with fields, a step that would overwrite a value which this person has not seen gives way to it.
  private mergeBlocks(before: BlockEdit[]): void {
    const seen = new Map(before.map(({ id, name, replaced }) => [id + name, replaced]));
    const lost = listBlockEdits(this.confirmed.doc, this.listUnsent()).filter(
      ({ id, name, replaced, value }) => replaced !== value && !isSame(replaced, seen.get(id + name)),
    );
    if (lost.length === 0) return;
    const transaction = this.view.state.tr.setMeta('addToHistory', false);
    for (const { position, name, replaced } of lost) transaction.setNodeAttribute(position, name, replaced);
    this.outbox.rescueFields(lost.map(({ name, value }) => describeAttribute(name, value)));
    this.view.dispatch(transaction);
  }

  /** Continues the work of another tab. This tab must have no unsent steps. */
  adopt({ base, steps }: JournalEntry): void {
    if (steps === '') return;
    const sent = (JSON.parse(`[${steps}]`) as SentStep[]).map(([id, step]) => ({
      id,
      step: Step.fromJSON(schema, step),
    }));
    this.reset(new Confirmed(base.version, schema.nodeFromJSON(base.document), base.article), sent);
  }

  /** Starts again from the server's text, when the steps that lead there are missing or do not fit. */
  restart(confirmed: Confirmed): void {
    const base = this.confirmed.doc.attrs;
    const mine = this.view.state.doc.attrs;
    this.rescue(this.listUnsent().map(({ step }) => step));
    this.reset(confirmed, []);
    this.mergeFields(base, mine);
  }

  /**
   * Replaces the unsent steps by their net effect, so that a huge paste that was removed again is not sent. That ends
   * the undo history, so it is done only if the save then has at most this size. Returns whether it was done.
   */
  compact(maxBytes: number): boolean {
    const id = createId();
    const steps = findSteps(this.confirmed.doc, this.view.state.doc);
    const save = { ...this.createSave(), steps: JSON.stringify(steps.map(step => [id, step])) };
    if (new Blob([JSON.stringify(save)]).size > maxBytes) return false;
    this.reset(
      this.confirmed,
      steps.map(step => ({ id, step })),
    );
    return true;
  }

  /** The place in this tab's text of a position in the confirmed version. */
  mapPosition(position: number): number {
    return new Mapping(this.listUnsent().map(({ step }) => step.getMap())).map(position, -1);
  }

  private reset(confirmed: Confirmed, steps: { id: string; step: Step }[]): void {
    let state = EditorState.create({ doc: confirmed.doc, plugins: this.view.state.plugins });
    const transactions = steps.map(({ id, step }) => {
      const transaction = state.tr.step(step).setMeta('remote', true).setMeta('addToHistory', false);
      state = state.apply(transaction);
      return { id, transaction };
    });
    this.unsent = '';
    for (const { id, transaction } of transactions) this.record(transaction, id);
    this.confirmed = confirmed;
    const { selection } = this.view.state;
    this.view.updateState(state);
    // The transaction also tells the page of the new text.
    const cursor = selection.getBookmark();
    const restored = selection.to <= state.doc.content.size ? cursor.resolve(state.doc) : state.selection;
    this.view.dispatch(state.tr.setSelection(restored).setMeta('reset', true));
  }

  private listUnsent(): { id: string; step: Step }[] {
    const sendable = sendableSteps(this.view.state);
    const ids = sendable?.origins.map(origin => this.ids.get(origin)) ?? [];
    return sendable?.steps.map((step, index) => ({ id: ids[index] ?? '', step })) ?? [];
  }

  private rescue(steps: Step[]): void {
    this.outbox.rescueWords([readInsertedText(steps), ...describeAttributes(steps)].join('\n').trim());
  }
}
