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

export function restoreAlert(form: HTMLFormElement, alert: Alert | null): void {
  if (!alert || !readAlert(form)) return;
  findField(form, 'alerts').checked = !alert.isWithheld;
  findField(form, 'alertTitle').value = alert.title ?? '';
  findField(form, 'alertText').value = alert.text ?? '';
  showAlert(form);
}

export function showAlert(form: HTMLFormElement): void {
  const words = form.querySelector<HTMLElement>('#publish-alert > div');
  if (words) words.hidden = !findField(form, 'alerts').checked;
}

const findField = (root: HTMLElement, name: string) => find<HTMLInputElement>(`[name=${name}]`, root);
