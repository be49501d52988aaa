import { pickMedia } from '../library/picker';
import { find, h } from '../page/dom';
import { isComposing } from '../page/keys';
import { t } from '../page/text';
import type { Picture } from '../text';
import { isSame, listFields, mergeField, toStored } from './merge';
import type { Outbox } from './outbox';
import { attempt, type Session } from './session';
import { suggestNames } from './site';

type Control = HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement;

// The value of a ticked box. An urgency of 1 is breaking news.
const tickedValues: Record<string, unknown> = { urgency: 1, noIndex: true };
const separators: Record<string, string | undefined> = { section: ' / ', keyPoints: '\n' };
const planLabels: Record<string, string | undefined> = {
  assigneeId: 'draft.assignee',
  plannedDay: 'plan.day',
  deadline: 'plan.deadline',
  brief: 'plan.brief',
};

/**
 * Binds the panel's controls to the attributes of the document. So they are saved, shared and kept offline by the same
 * steps as the text. Returns the function that shows the document's values.
 */
export function bindFields({ view, outbox, start }: Session): () => void {
  const read = (name: string): unknown => view.state.doc.attrs[name];
  const write = (name: string, value: unknown) =>
    view.dispatch(view.state.tr.setDocAttribute(name, toStored(value)).setMeta('addToHistory', false));
  const displays = [...find('#details').querySelectorAll<Control>('[name]')].map(control => {
    const { name } = control;
    if (control.closest('[data-list]'))
      return bindList(
        control,
        outbox,
        () => (read(name) as string[] | null) ?? [],
        items => write(name, items),
      );
    if (control instanceof HTMLInputElement && control.closest('#access')) {
      const levels = () => [(read(name) as string | string[] | null) ?? []].flat();
      const offered = [...find('#access').querySelectorAll('input')];
      control.onchange = () => write(name, offered.flatMap(box => (box.checked ? [box.value] : [])).sort());
      return () => (control.checked = levels().includes(control.value));
    }
    if (control instanceof HTMLInputElement && control.type === 'checkbox') {
      control.onchange = () => write(name, control.checked ? tickedValues[name] : null);
      return () => (control.checked = read(name) === tickedValues[name]);
    }
    return bindText(
      control,
      start.timeZone,
      () => read(name),
      value => write(name, name === 'slug' ? respell(value as string, view.dom.lang) : value),
    );
  });
  const sharePicture = document.querySelector<HTMLElement>('#share-picture');
  if (sharePicture)
    displays.push(
      bindPicture(
        sharePicture,
        () => read('sharePicture') as Picture | null,
        picture => write('sharePicture', picture),
      ),
    );
  let shown: unknown;
  return () => {
    if (shown === view.state.doc.attrs) return;
    shown = view.state.doc.attrs;
    for (const display of displays) display();
  };
}

/** Binds a control whose whole text is a field. Returns the function that shows the field's value. */
export function bindText(
  control: Control,
  timeZone: string,
  read: () => unknown,
  write: (value: string | unknown[]) => void,
): () => void {
  const { name } = control;
  const separator = separators[name];
  const isList = listFields.has(name);
  // The value that the control's text stands for.
  let shown: unknown;
  let isWriting = false;
  control.oninput = () => {
    const typed = separator ? split(control.value, separator.trim() || separator) : control.value.trim();
    isWriting = true;
    write(isList ? ((mergeField(name, shown, toStored(typed), read()).value ?? []) as unknown[]) : typed);
    isWriting = false;
    shown = isList ? toStored(typed) : read();
  };
  const display = () => {
    // The field that is being typed in keeps its spaces and its cursor. But a single value that a colleague has
    // changed must show, or the next key would replace it unseen.
    if (isWriting || (control === document.activeElement && (isList || isSame(shown, read())))) return;
    shown = read();
    const value = [shown ?? []].flat().join(separator);
    if (control instanceof HTMLSelectElement && ![...control.options].some(option => option.value === value))
      control.add(new Option(value, value));
    control.value = control.type === 'datetime-local' ? toWallTime(value, timeZone) : value;
  };
  control.onblur = display;
  return display;
}

/** A field's label and value in the words of the panel, so that a person can enter it again. */
export function describeField(name: string, value: unknown): string {
  const choices = document.querySelectorAll<HTMLOptionElement | HTMLInputElement>(
    `#panel [name=${name}] option, #panel [name=${name}][type=checkbox]`,
  );
  const describeItem = (item: unknown) => {
    const choice = [...choices].find(one => one.value === item);
    if (choice) return (choice instanceof HTMLOptionElement ? choice : choice.parentElement)?.textContent.trim();
    if (typeof item === 'string') return item.replace(/^(\d{4}-\d\d-\d\d)T(?=\d\d:\d\d$)/, '$1 ');
    const { mediaId } = item as Picture;
    return mediaId ? `${location.origin}/newsroom/media/${mediaId}` : JSON.stringify(item);
  };
  const items = [value ?? []].flat().map(describeItem);
  return `${t(planLabels[name] ?? `field.${name}`)}: ${items.join(separators[name] ?? ', ') || '—'}`;
}

// The API only drops the accents of a given slug, so that a program that sends one again does not move its URL.
function respell(slug: string, language: string): string {
  const primary = language.split('-')[0] ?? '';
  if (slug.includes('/')) return slug;
  if (['fr', 'it', 'ca'].includes(primary)) return slug.replace(/['’]/g, '-');
  if (primary !== 'de') return slug;
  return slug.normalize().toLowerCase().replaceAll('ä', 'ae').replaceAll('ö', 'oe').replaceAll('ü', 'ue');
}

/** A stored time has an offset. A typed one has none, and is in the publication's zone. */
export function toWallTime(time: string, timeZone: string): string {
  if (!/(Z|[+-]\d\d:\d\d)$/.test(time)) return time;
  // Swedish dates are those of ISO 8601.
  return new Date(time).toLocaleString('sv', { timeZone }).replace(' ', 'T').slice(0, -':00'.length);
}

function bindPicture(row: HTMLElement, read: () => Picture | null, write: (picture: Picture | null) => void) {
  const [choose, remove, image] = [find('[data-choose]', row), find('[data-remove]', row), h('img', { alt: '' })];
  choose.onclick = () =>
    attempt(async () => {
      const picked = await pickMedia('picture');
      if (picked) write({ mediaId: picked.id });
    });
  remove.onclick = () => {
    write(null);
    choose.focus();
  };
  return () => {
    const id = read()?.mediaId;
    remove.hidden = !read();
    if (!id) return image.remove();
    const url = `/newsroom/media/${encodeURIComponent(id)}/preview`;
    if (image.getAttribute('src') !== url) image.src = url;
    if (!image.isConnected) choose.before(image);
  };
}

function split(text: string, separator: string): string[] {
  return text
    .split(separator)
    .map(part => part.trim())
    .filter(part => part !== '');
}

// A name may contain a comma, so only Enter and leaving the field end one.
function bindList(input: Control, outbox: Outbox, read: () => string[], write: (items: string[]) => void): () => void {
  const addItem = (text: string) => {
    const item = text.trim();
    if (item && !read().includes(item)) write([...read(), item]);
  };
  const noteTyped = outbox.keepTyped(input, addItem);
  const add = () => {
    addItem(input.value);
    input.value = '';
    noteTyped();
  };
  input.onblur = add;
  input.onkeydown = event => (event.key === 'Enter' && !isComposing(event) ? add() : undefined);
  suggestNames(input);
  const list = find(`[data-list=${input.name}] ul`);
  let shown: string | undefined;
  return () => {
    if (shown === JSON.stringify(read())) return;
    shown = JSON.stringify(read());
    list.replaceChildren(
      ...read().map(item => {
        const remove = () => {
          write(read().filter(other => other !== item));
          input.focus();
        };
        const button = h('button', { className: 'plain', ariaLabel: t('draft.remove', item), onclick: remove }, '×');
        return h('li', {}, h('bdi', {}, item), button);
      }),
    );
  };
}
