// Dragging and dialogs of the calendar. Adding and moving are plain forms, and the server writes every entry.
import { find } from './page/dom';

const days = find('#days');
const dialog = find<HTMLDialogElement>('#move');
const form = find<HTMLFormElement>('form', dialog);
let dragged: HTMLElement | null = null;

days.onclick = ({ target }) => {
  const entry = findAbove(target, '[data-entry]');
  if (entry && findAbove(target, '[data-move]')) {
    prepareMove(entry, readDay(entry));
    dialog.showModal();
  }
  if (findAbove(target, '[data-add]')) {
    find<HTMLInputElement>('#add [name=plannedDay]').value = readDay(target);
    find('#add [name=line]').focus();
  }
};

days.ondragstart = ({ target, dataTransfer }) => {
  dragged = findAbove(target, '[draggable=true]');
  // Safari starts no drag without data. A headline is left out, because another program could take it.
  dataTransfer?.setData('text/plain', ' ');
};
days.ondragend = () => {
  dragged = null;
  markTarget(null);
};
days.ondragover = event => {
  const day = findTarget(event);
  markTarget(day);
  if (day) event.preventDefault();
};
days.ondrop = event => {
  const day = findTarget(event);
  if (!day || !dragged) return;
  event.preventDefault();
  prepareMove(dragged, readDay(day));
  form.submit();
};

// A second press of Enter would plan the story twice.
const add = document.querySelector<HTMLFormElement>('#add');
add?.addEventListener('submit', () => (find<HTMLButtonElement>('button', add).disabled = true));
addEventListener('pageshow', () => add?.querySelector('button')?.removeAttribute('disabled'));

const confirmation = document.querySelector<HTMLDialogElement>('#confirm');
if (confirmation) {
  history.replaceState(null, '', confirmation.dataset['calendar']);
  confirmation.onclose = () => focusEntry(confirmation.dataset['for']);
  confirmation.showModal();
} else if (new URLSearchParams(location.search).get('done') !== 'added') {
  focusEntry(days.dataset['shown']);
}

function prepareMove(entry: HTMLElement, day: string): void {
  find('[data-title]', form).textContent = find('a', entry).textContent;
  find<HTMLInputElement>('[name=entry]', form).value = entry.dataset['entry'] ?? '';
  find<HTMLInputElement>('[name=day]', form).value = day;
}

function findTarget({ target }: DragEvent): HTMLElement | null {
  const day = findAbove(target, '[data-day]');
  return dragged && !day?.contains(dragged) ? day : null;
}

function markTarget(target: HTMLElement | null): void {
  for (const day of days.children) day.classList.toggle('calendar-target', day === target);
}

function focusEntry(key = ''): void {
  days.querySelector<HTMLElement>(`[data-entry="${CSS.escape(key)}"] [data-move]`)?.focus();
}

function readDay(element: EventTarget | null): string {
  return findAbove(element, '[data-day]')?.dataset['day'] ?? '';
}

function findAbove(target: EventTarget | null, selector: string): HTMLElement | null {
  return target instanceof Element ? target.closest<HTMLElement>(selector) : null;
}
