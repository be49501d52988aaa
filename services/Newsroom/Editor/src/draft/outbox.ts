import { request, RequestError } from '../page/request';
import { t } from '../page/text';
import { describeField, toWallTime } from './fields';
import { toStored } from './merge';
import { createId, type Draft } from './model';
import type { Session } from './session';

/** The fields that are stored beside the text, so that no save and no restored version undoes them. */
export type PlanField = 'assigneeId' | 'plannedDay' | 'deadline' | 'brief';

interface PlanEdit {
  value: string | null;
  /** The stored value that the person saw, and their own values that may have been stored since. */
  replaces: (string | null)[];
}

/** A comment to add, see NewComment.cs. */
export interface NewComment {
  id: string;
  text: string;
  quote?: string;
  parent?: string;
}

/** The journal's form of an outbox. */
export interface OutboxContent {
  edits: Partial<Record<PlanField, PlanEdit>>;
  /** The notice is for the person, once the comment is stored. */
  comments: (NewComment & { notice?: string })[];
  /** The text that waits in a control for Enter or a button, by the control's name. */
  typed: Record<string, string>;
}

/** The unsent work of this tab apart from the steps: fields of the plan, comments, and text that is not entered yet. */
export class Outbox {
  readonly content: OutboxContent = { edits: {}, comments: [], typed: {} };

  /** Is called after each change of the content. */
  onChange: () => void = () => undefined;

  private readonly restorers = new Map<string, (text: string) => void>();
  private readonly notices = new Set<string>();
  private held: PlanField | undefined;

  constructor(private readonly session: Session) {}

  get isEmpty(): boolean {
    const { edits, comments, typed } = this.content;
    return comments.length === 0 && Object.keys({ ...edits, ...typed }).length === 0;
  }

  get hasSendable(): boolean {
    return this.content.comments.length > 0 || this.listSendable().length > 0;
  }

  /** A field as this person has set it, or else as it is stored. */
  readField(name: PlanField): string | null {
    const edit = this.content.edits[name];
    return edit ? edit.value : this.readStored(name);
  }

  /** @param isHeld Keeps the value on the device until `release` is called. */
  writeField(name: PlanField, value: string | null, isHeld = false): void {
    const { edits } = this.content;
    edits[name] = { value: toStored(value), replaces: edits[name]?.replaces ?? [this.readStored(name)] };
    if (isHeld) this.held = name;
    this.onChange();
  }

  release(): void {
    this.held = undefined;
    this.onChange();
  }

  addComment(comment: NewComment): void {
    this.content.comments.push(comment);
    this.announce();
  }

  /** Keeps words as comments, because their place in the text is gone. */
  rescueWords(words: string): void {
    this.rescue(words, t('draft.rescuedQuote'), t('draft.rescued'));
  }

  /** Keeps values as a comment, because a colleague's were stored first. */
  rescueFields(lines: string[]): void {
    this.rescue(lines.join('\n'), t('draft.fieldsRescuedQuote'), t('draft.fieldsRescued'));
  }

  /**
   * Keeps the text of a control until it is entered. Returns the function to call when a script has changed that text.
   * @param restore Takes the text that an earlier visit has left.
   */
  keepTyped(control: HTMLElement & { name: string; value: string }, restore: (text: string) => void): () => void {
    const { typed } = this.content;
    const note = () => {
      if (control.value.trim()) typed[control.name] = control.value;
      else Reflect.deleteProperty(typed, control.name);
      this.onChange();
    };
    control.addEventListener('input', note);
    this.restorers.set(control.name, restore);
    return note;
  }

  /** Continues the work of another tab. This tab must have nothing to send. */
  adopt({ edits, comments, typed }: OutboxContent): void {
    this.content.edits = { ...edits, ...this.content.edits };
    this.content.comments.push(...comments);
    for (const [name, text] of Object.entries(typed)) this.restorers.get(name)?.(text);
    this.announce();
  }

  /** Sends what waits. The session's draft must be fresh. Throws if the server does not answer. */
  async send(): Promise<void> {
    await this.sendEdits();
    for (const comment of [...this.content.comments]) await this.sendComment(comment);
  }

  /** The messages for the person since the last call, as one text. */
  takeNotices(): string {
    const text = [...this.notices].join(' ');
    this.notices.clear();
    return text;
  }

  private async sendEdits(): Promise<void> {
    for (const name of this.listSendable()) {
      const edit = this.content.edits[name];
      if (!edit || name === this.held) continue;
      const stored = this.readStored(name);
      if (edit.value === stored) this.dropEdit(name);
      else if (edit.replaces.includes(stored)) await this.sendEdit(name, edit);
      else {
        this.rescueFields([describeField(name, edit.value)]);
        this.dropEdit(name);
      }
    }
  }

  private async sendEdit(name: PlanField, { value, replaces }: PlanEdit): Promise<void> {
    // If the response is lost, this value must not pass for a colleague's.
    if (!replaces.includes(value)) replaces.push(value);
    this.onChange();
    const headers = { 'If-Match': `"${this.session.draft.revision}"` };
    try {
      const saved = await request<Draft>('PATCH', this.session.path, { [name]: value ?? '' }, undefined, headers);
      this.session.draft = saved;
      replaces.splice(0, replaces.length, this.readStored(name));
    } catch (error) {
      // The next exchange brings the newer draft.
      if (error instanceof RequestError && error.status === 412) return;
      if (!isRejection(error)) throw error;
      if (this.readField(name) === value)
        this.rescue(describeField(name, value), error.message, `${error.message} ${t('draft.rejectedRescued')}`);
    }
    // The person may have typed on meanwhile.
    if (this.readField(name) === value) this.dropEdit(name);
    else this.announce();
  }

  private async sendComment({ notice, ...comment }: OutboxContent['comments'][number]): Promise<void> {
    try {
      this.session.draft = await request<Draft>('POST', `${this.session.path}/comments`, comment);
      if (notice) this.notices.add(notice);
    } catch (error) {
      if (!isRejection(error)) throw error;
      // Sending it again would hold up everything behind it.
      this.restorers.get('comment')?.(comment.text);
      this.notices.add(error.message);
    }
    this.content.comments = this.content.comments.filter(({ id }) => id !== comment.id);
    this.announce();
  }

  private rescue(words: string, quote: string, notice: string): void {
    // A comment has at most 10,000 characters, and a character outside the BMP counts twice.
    for (const text of words.match(/.{1,5000}/gsu) ?? [])
      this.content.comments.push({ id: createId(), text, quote, notice });
  }

  private dropEdit(name: PlanField): void {
    Reflect.deleteProperty(this.content.edits, name);
    this.announce();
  }

  private announce(): void {
    this.onChange();
    this.session.update(this.session.draft);
  }

  private listSendable(): PlanField[] {
    return (Object.keys(this.content.edits) as PlanField[]).filter(name => name !== this.held);
  }

  private readStored(name: PlanField): string | null {
    const value = this.session.draft[name] ?? null;
    return value && name === 'deadline' ? toWallTime(value, this.session.start.timeZone) : value;
  }
}

// Other errors, such as an ended session, are no verdict on what was sent.
function isRejection(error: unknown): error is RequestError {
  return error instanceof RequestError && [400, 404, 409, 413].includes(error.status);
}
