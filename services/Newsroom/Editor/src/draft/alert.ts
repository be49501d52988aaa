import { find } from '../page/dom';

interface Alert {
  isWithheld: true | null;
  title: string | null;
  text: string | null;
  at: string | null;
}

/** Reads PublishAlertFields.razor; null if this publication notifies nobody. */
export function readAlert(form: HTMLFormElement): Alert | null {
  const fields = form.querySelector<HTMLElement>('#publish-alert');
  if (!fields) return null;
  const read = (name: string) => findField(fields, name).value.trim() || null;
  return {
    isWithheld: findField(fields, 'alerts').checked ? null : true,
    title: read('alertTitle'),
    text: read('alertText'),
    at: fields.dataset['at'] ?? null,
  };
}

/** Takes over what the person has changed in an earlier form. The rest may have been changed by a colleague. */
export function restoreAlert(form: HTMLFormElement, earlier: HTMLFormElement): void {
  if (!readAlert(earlier) || !readAlert(form)) return;
  const box = findField(earlier, 'alerts');
  if (box.checked !== box.defaultChecked) findField(form, 'alerts').checked = box.checked;
  for (const name of ['alertTitle', 'alertText']) {
    const { value, defaultValue } = findField(earlier, name);
    if (value !== defaultValue) findField(form, name).value = value;
  }
}

export function showAlert(form: HTMLFormElement): void {
  const words = form.querySelector<HTMLElement>('#publish-alert > div');
  if (words) words.hidden = !findField(form, 'alerts').checked;
}

const findField = (root: HTMLElement, name: string) => find<HTMLInputElement>(`[name=${name}]`, root);
