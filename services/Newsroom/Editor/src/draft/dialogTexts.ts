import { find, h } from '../page/dom';
import { readAlertChanges, restoreAlert } from './alert';
import { readFrontHeadlines, restoreFrontHeadlines } from './fronts';
import type { Outbox } from './outbox';
import { readSocialChoices, restoreSocialChoices } from './social';

type Texts = ReturnType<typeof readTexts>;

/** Keeps what was entered in the publishing dialog until it is sent, because people leave it to fix the text. */
export class DialogTexts {
  // The journal keeps the text of controls, and the dialog's own are replaced whenever it opens.
  private readonly control = h('input', { name: 'publishing' });
  private readonly noteTyped: () => void;
  private texts: Texts | undefined;

  constructor(outbox: Outbox) {
    this.noteTyped = outbox.keepTyped(this.control, json => this.set(JSON.parse(json) as Texts));
  }

  keep(form: HTMLFormElement): void {
    this.set(readTexts(form));
  }

  clear(): void {
    this.set(undefined);
  }

  restore(form: HTMLFormElement): void {
    if (!this.texts) return;
    const { note, social, alert, fronts, choices, storedTime } = this.texts;
    // If a colleague has moved the story since, their time shows.
    if (storedTime === readStoredTime(form)) writeChoices(form, choices);
    restoreSocialChoices(form, social);
    restoreAlert(form, alert);
    restoreFrontHeadlines(form, fronts);
    const fields = form.querySelector<HTMLDetailsElement>('.publish-note');
    if (!fields || !note) return;
    fields.open = true;
    find<HTMLTextAreaElement>('[name=note]', fields).value = note.text;
    find<HTMLSelectElement>('[name=noteKind]', fields).value = note.kind;
    find<HTMLInputElement>('[name=showChanges]', fields).checked = note.showChanges;
  }

  private set(texts: Texts | undefined): void {
    this.texts = texts;
    this.control.value = texts && hasWords(texts) ? JSON.stringify(texts) : '';
    this.noteTyped();
  }
}

/** The note for readers; null if there is none. */
export function readNote(form: HTMLFormElement) {
  const values = new FormData(form);
  const text = (values.get('note') as string | null)?.trim();
  return text ? { kind: values.get('noteKind') as string, text, showChanges: values.has('showChanges') } : null;
}

/** The time and the newsletter. "Now" is left out: it may be only the default, and an embargo can have come since. */
export function readChoices(values: FormData): [name: string, value: string][] {
  return ['when', 'time', 'date', 'newsletter'].flatMap(name => {
    const value = values.get(name) as string | null;
    return value && (name !== 'when' || value !== 'now') ? [[name, value]] : [];
  });
}

export function writeChoices(form: HTMLFormElement, choices: [name: string, value: string][]): void {
  for (const [name, value] of choices) {
    const control = form.elements.namedItem(name) as HTMLInputElement | null;
    if (control) control.value = value;
  }
}

function readStoredTime(form: HTMLFormElement): string {
  return form.querySelector<HTMLInputElement>('[name=time]')?.defaultValue ?? '';
}

function readTexts(form: HTMLFormElement) {
  return {
    note: readNote(form),
    social: readSocialChoices(form),
    alert: readAlertChanges(form),
    fronts: readFrontHeadlines(form),
    choices: readChoices(new FormData(form)),
    storedTime: readStoredTime(form),
  };
}

function hasWords({ note, social, alert, fronts }: Texts): boolean {
  const posts = social.map(post => post.text);
  const headlines = fronts.map(front => front.headline);
  return [note, alert.alertTitle, alert.alertText, ...posts, ...headlines].some(Boolean);
}
