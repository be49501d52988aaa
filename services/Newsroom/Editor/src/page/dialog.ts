import { h } from './dom';
import { t } from './text';

/** Asks in a dialog. Resolves to the UI text key of the chosen answer, or to "" if the person cancels. */
export function showDialog(title: string, content: HTMLElement, answers: string[]): Promise<string> {
  const buttons = answers.map((key, index) => h('button', { value: key, className: index ? '' : 'primary' }, t(key)));
  const cancel = h('button', { value: '', autofocus: true, formNoValidate: true }, t('copy.cancel'));
  const form = h('form', { method: 'dialog', className: 'stack' }, h('h2', {}, t(title)), content);
  form.append(h('div', { className: 'row' }, ...buttons, cancel));
  const dialog = h('dialog', { ariaLabel: t(title) }, form);
  document.body.append(dialog);
  dialog.showModal();
  return new Promise(resolve =>
    dialog.addEventListener('close', () => {
      dialog.remove();
      resolve(dialog.returnValue);
    }),
  );
}
