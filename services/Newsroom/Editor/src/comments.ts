// The keys of the comment queue. Each presses a button of the selected comment, so the page works without them too.
import { find } from './page/dom';
import { enableShortcuts } from './page/shortcuts';

const sentKey = 'newsroom.comment.sent';
const root = find('#comments');
const items = [...root.querySelectorAll<HTMLElement>('.moderation-item')];
let selected: HTMLElement | undefined;

function select(item: HTMLElement | undefined): void {
  if (!item || item === selected) return;
  for (const button of selected?.querySelectorAll('[data-key]') ?? []) button.removeAttribute('data-shortcut');
  selected?.classList.remove('selected');
  selected = item;
  item.classList.add('selected');
  for (const button of item.querySelectorAll<HTMLElement>('[data-key]'))
    button.dataset['shortcut'] = button.dataset['key'];
}

function move(step: 1 | -1): void {
  items[selected ? items.indexOf(selected) + step : 0]?.focus();
}

for (const item of items) {
  item.addEventListener('focusin', () => select(item));
  // Opening a fold by its key leads on to its first control.
  for (const fold of item.querySelectorAll('details'))
    fold.addEventListener('toggle', () => {
      if (fold.open && item === selected) fold.querySelector<HTMLElement>('button, textarea')?.focus();
    });
}

// Every decision loads the page anew, which must not cost a reply that is half written.
function keepDraft(field: HTMLTextAreaElement, form: HTMLFormElement): void {
  const data = new FormData(form);
  const key = `newsroom.comment.${String(data.get('articleId'))}.${String(data.get('replyTo'))}`;
  field.value ||= sessionStorage.getItem(key) ?? '';
  const fold = field.closest('details');
  if (fold && field.value) fold.open = true;
  field.addEventListener('input', () => sessionStorage.setItem(key, field.value));
  form.addEventListener('submit', () => sessionStorage.setItem(sentKey, key));
}

if (new URLSearchParams(location.search).get('done') === 'written') {
  sessionStorage.removeItem(sessionStorage.getItem(sentKey) ?? '');
  sessionStorage.removeItem(sentKey);
}
for (const field of root.querySelectorAll('textarea')) if (field.form) keepDraft(field, field.form);

if (items.length > 0) {
  find('#next').addEventListener('click', () => move(1));
  find('#previous').addEventListener('click', () => move(-1));
  const all = find<HTMLInputElement>('#all');
  all.addEventListener('change', () => {
    for (const box of root.querySelectorAll<HTMLInputElement>('[type=checkbox][form=bulk]')) box.checked = all.checked;
  });
  for (const control of root.querySelectorAll<HTMLElement>('[data-needs-script]')) control.hidden = false;
  enableShortcuts(root, find('#keys'));
  // After a decision, the URL names the comment that followed.
  const following = items.find(item => `#${item.id}` === location.hash);
  if (following) following.focus();
  select(following ?? items[0]);
}
