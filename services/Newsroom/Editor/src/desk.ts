// Selection and keys of the desk's list. The list, its filters and its bulk actions are plain forms.
import { showUnsent } from './draft/unsent';
import { find } from './page/dom';
import { t } from './page/text';
import { proposeTimeZone } from './page/zone';

const storageKey = 'newsroom-letter-keys';

const form = document.querySelector<HTMLFormElement>('#rows');
if (form) {
  followSelection(form);
  listenToKeys(form);
}

const unsent = document.querySelector<HTMLElement>('#unsent');
if (unsent) void showUnsent(unsent);

proposeTimeZone();

/** Shows the number of selected rows, and only the actions that fit one of them. */
function followSelection(form: HTMLFormElement): void {
  const boxes = [...form.querySelectorAll<HTMLInputElement>('[name=item]')];
  function update(): void {
    const selected = boxes.filter(box => box.checked);
    const actions = new Set(selected.flatMap(box => box.dataset['actions']?.split(' ')));
    for (const button of form.querySelectorAll<HTMLButtonElement>('[name=action]')) {
      button.hidden = !actions.has(button.value);
    }
    find('#selected').textContent = t('bulk.selected', selected.length);
  }
  form.addEventListener('change', update);
  // The bar disappears, and would take the focus with it.
  form.addEventListener('reset', () => boxes.find(box => box.checked)?.focus());
  // Browsers restore the boxes of a page that one goes back to.
  window.addEventListener('pageshow', update);
  find('#select-all').addEventListener('click', () => {
    for (const box of boxes) box.checked = true;
    update();
  });
}

function listenToKeys(form: HTMLFormElement): void {
  const rows = [...form.querySelectorAll<HTMLElement>('.desk-row')];
  // Speech input types letters by accident, so these shortcuts can be turned off (WCAG 2.1.4).
  const letterKeys = find<HTMLInputElement>('#letter-keys');
  letterKeys.checked = localStorage.getItem(storageKey) !== 'off';
  letterKeys.addEventListener('change', () => localStorage.setItem(storageKey, letterKeys.checked ? 'on' : 'off'));

  document.addEventListener('keydown', event => {
    const target = event.target as HTMLElement;
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (target.closest('input:not([type=checkbox]), select, dialog')) return;
    const key = getLatinKey(event);
    if (key.length === 1 && !letterKeys.checked) return;
    const row = target.closest<HTMLElement>('.desk-row');
    const move = (step: number) => rows[row ? rows.indexOf(row) + step : 0]?.querySelector('a')?.focus();
    if (key === 'j' || (row && key === 'ArrowDown')) move(1);
    else if (key === 'k' || (row && key === 'ArrowUp')) move(-1);
    else if (key === 'x') row?.querySelector('input')?.click();
    else if (key === 'a') form.querySelector<HTMLElement>('[name=action]:not([hidden])')?.focus();
    else if (key === '/') find('[name=q]').focus();
    // Enter on a checkbox would submit the first bulk action.
    else if (key === 'Enter' && row && target.matches('input')) find('a', row).click();
    else if (key === 'Escape' && form.contains(target)) form.reset();
    else return;
    event.preventDefault();
  });
}

/** The key, or on a keyboard of another script the Latin letter in its place. */
function getLatinKey(event: KeyboardEvent): string {
  return /^[ -~]+$/.test(event.key) ? event.key : event.code.replace('Key', '').toLowerCase();
}

// On a phone the views are one row that scrolls.
const currentView = document.querySelector<HTMLElement>(".desk-views [aria-current]");
const views = currentView?.parentElement;
views?.scrollBy((currentView?.getBoundingClientRect().left ?? 0) - views.clientWidth / 2, 0);
