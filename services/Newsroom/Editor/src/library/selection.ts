import { showDialog } from '../page/dialog';
import { find, h } from '../page/dom';
import { t } from '../page/text';

/** Counts the selected files, and asks before they are deleted. */
export function followSelection(form: HTMLFormElement): void {
  const showCount = () => (find('b', form).textContent = t('bulk.selected', new FormData(form).getAll('id').length));
  document.addEventListener('change', showCount);
  addEventListener('pageshow', showCount);
  // The bar disappears, and would take the focus with it.
  form.onreset = () => document.querySelector<HTMLElement>('.library-select :checked')?.focus();
  form.onsubmit = async event => {
    event.preventDefault();
    const help = h('p', {}, t('media.deleteUnusedHelp'));
    if (await showDialog('media.deleteUnusedQuestion', help, ['media.deleteUnused'])) form.submit();
  };
}
