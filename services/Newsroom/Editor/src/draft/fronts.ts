import { find } from '../page/dom';

interface FrontHeadline {
  front: string | undefined;
  replaces: string | undefined;
  headline: string | null;
}

/** Reads PublishFrontFields.razor. A front whose fields are untouched is left out. */
export function readFrontHeadlines(form: HTMLFormElement): FrontHeadline[] {
  return listFronts(form).flatMap(fields => {
    const headline = findHeadline(fields).value.trim();
    if (headline === '' && !findKept(fields)?.checked) return [];
    const { front, replaces } = fields.dataset;
    return [{ front, replaces, headline: headline === '' ? null : headline }];
  });
}

export function restoreFrontHeadlines(form: HTMLFormElement, headlines: FrontHeadline[]): void {
  for (const fields of listFronts(form)) {
    const { front, replaces } = fields.dataset;
    const typed = headlines.find(one => one.front === front && one.replaces === replaces);
    findHeadline(fields).value = typed?.headline ?? '';
    const kept = findKept(fields);
    if (kept) kept.checked = typed?.headline === null;
  }
}

/** A front's headline changes at once, so it cannot go with a scheduled change. */
export function showFrontHeadlines(form: HTMLFormElement, isNow: boolean): void {
  for (const fields of listFronts(form)) fields.hidden = !isNow;
}

const listFronts = (form: HTMLFormElement) => [...form.querySelectorAll<HTMLElement>('[data-front]')];
const findHeadline = (fields: HTMLElement) => find<HTMLInputElement>('[name=frontHeadline]', fields);
const findKept = (fields: HTMLElement) => fields.querySelector<HTMLInputElement>('[name=frontKept]');
