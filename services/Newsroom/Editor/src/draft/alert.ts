import { find } from '../page/dom';

interface Alert {
  isWithheld: true | null;
  title: string | null;
  text: string | null;
  at: string | null;
}

interface AlertChanges {
  alerts?: boolean;
  alertTitle?: string;
  alertText?: string;
}

const wordFields = ['alertTitle', 'alertText'] as const;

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

/** The fields that the person has changed, by name. The others may be changed by a colleague. */
export function readAlertChanges(form: HTMLFormElement): AlertChanges {
  if (!readAlert(form)) return {};
  const box = findField(form, 'alerts');
  const changes: AlertChanges = box.checked === box.defaultChecked ? {} : { alerts: box.checked };
  for (const name of wordFields) {
    const { value, defaultValue } = findField(form, name);
    if (value !== defaultValue) changes[name] = value;
  }
  return changes;
}

export function restoreAlert(form: HTMLFormElement, changes: AlertChanges): void {
  if (!readAlert(form)) return;
  if (changes.alerts !== undefined) findField(form, 'alerts').checked = changes.alerts;
  for (const name of wordFields) {
    const field = findField(form, name);
    field.value = changes[name] ?? field.value;
  }
}

export function showAlert(form: HTMLFormElement): void {
  const words = form.querySelector<HTMLElement>('#publish-alert > div');
  if (words) words.hidden = !findField(form, 'alerts').checked;
}

const findField = (root: HTMLElement, name: string) => find<HTMLInputElement>(`[name=${name}]`, root);
