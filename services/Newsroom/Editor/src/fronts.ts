// The editor of a front. Its forms work without this script, which sends them without leaving the page, and adds
// dragging and Alt+arrow keys. The server decides every move; the script shows the page that it responds with.
import { loadPage, placeRows } from './fronts/layout';
import { find, h } from './page/dom';
import { t } from './page/text';

type Fields = Record<string, string>;

const timeoutMs = 30_000;
const status = find('#front-status');
const path = location.pathname;
let queue = Promise.resolve(true);
let waiting = 0;
let dragged: HTMLElement | undefined;

/** Sends one action after the other. A failure drops those that wait, because they were meant for another draft. */
function send(method: 'GET' | 'POST', fields: Fields): void {
  const before = waiting++ === 0 ? queue.then(() => true) : queue;
  queue = before.then(isFine => isFine && load(method, fields)).finally(() => waiting--);
}

async function load(method: 'GET' | 'POST', fields: Fields): Promise<boolean> {
  // A move may follow a move at once. All else counts only for the version that was on the screen.
  const isStep = fields['action'] === 'up' || fields['action'] === 'down';
  const body = new URLSearchParams(isStep ? { ...fields, version: getVersion() } : fields);
  const signal = AbortSignal.timeout(timeoutMs);
  let response: Response;
  let page: Document;
  try {
    const url = method === 'GET' ? `${path}?${body.toString()}` : path;
    response = await fetch(url, { method, body: method === 'GET' ? null : body, signal });
    page = new DOMParser().parseFromString(await response.text(), 'text/html');
  } catch {
    return fail(t('error.offline'));
  }
  const fresh = page.querySelector<HTMLElement>('#front');
  if (!fresh) {
    const isSignedOut = new URL(response.url).pathname !== path;
    return fail(isSignedOut ? t('error.signedOut') : (page.querySelector('main p')?.textContent ?? t('error.down')));
  }
  // The rows and the page below them change together.
  await loadPage(fresh.dataset['version']);
  show(fresh, fields);
  announce(page.querySelector('#front-status span')?.textContent ?? '');
  const words = fields['q'];
  history.replaceState(null, '', words ? `${path}?${new URLSearchParams({ q: words }).toString()}` : path);
  return response.ok;
}

function show(fresh: HTMLElement, fields: Fields): void {
  const old = find('#front');
  const focused = document.activeElement instanceof HTMLElement ? document.activeElement.dataset['focus'] : undefined;
  for (const input of old.querySelectorAll<HTMLInputElement>('input[data-focus]'))
    if (input.name !== 'time' || fields['action'] !== 'schedule')
      find<HTMLInputElement>(`input[name=${input.name}][data-focus]`, fresh).value = input.value;
  fresh.querySelector('details')?.toggleAttribute('open', old.querySelector('details')?.open ?? false);
  const scrolled = old.querySelector('.fronts-found')?.scrollTop ?? 0;
  old.replaceWith(fresh);
  if (fields['action']) fresh.querySelector('.fronts-found')?.scrollTo(0, scrolled);
  allowDragging();
  placeRows();
  // A button may be gone, like that of a removed row. The focus then stays as near as it can.
  const id = fields['article'];
  const near = focused || id ? [focused, `${id} up`, `${id} pin`, 'draft'] : [];
  const targets = near.map(key => `[data-focus="${CSS.escape(key ?? '')}"]:not(:disabled)`);
  ['[aria-invalid]', '#front-problem', ...targets]
    .map(selector => fresh.querySelector<HTMLElement>(selector))
    .find(target => target !== null)
    ?.focus();
}

// A new node is announced even if it has the words of the last one.
function announce(message: string, className = ''): void {
  status.replaceChildren(...(message ? [h('span', { className }, message)] : []));
}

function fail(message: string): boolean {
  announce(message, 'bad');
  return false;
}

function getVersion(): string {
  return find('#front').dataset['version'] ?? '';
}

/** The fields that move the article of a row, or of a search result. */
function describe(row: HTMLElement): Fields {
  return {
    version: getVersion(),
    article: row.dataset['article'] ?? '',
    from: row.dataset['index'] ?? '',
    q: new URLSearchParams(location.search).get('q') ?? '',
  };
}

function findRow(event: Event, selector: string): HTMLElement | undefined {
  return (event.target instanceof Element && event.target.closest<HTMLElement>(selector)) || undefined;
}

function allowDragging(): void {
  for (const row of document.querySelectorAll<HTMLElement>('#front [data-article]')) row.draggable = true;
}

/** The row whose place a dragged article would take: the nearest, so that no drop is lost. */
function findDrop(event: DragEvent): HTMLElement | undefined {
  if (!dragged || !findRow(event, '#front-rows')) return undefined;
  const getDistance = (row: HTMLElement) => {
    const { left, right, top, bottom } = row.getBoundingClientRect();
    const [x, y] = [event.clientX, event.clientY];
    return Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom));
  };
  const rows = [...document.querySelectorAll<HTMLElement>('#front-rows > :not(.pin, .other)')];
  return rows.sort((one, other) => getDistance(one) - getDistance(other))[0];
}

function clearMarks(): void {
  document.querySelector('.is-target')?.classList.remove('is-target');
}

document.addEventListener('submit', event => {
  const form = event.target as HTMLFormElement;
  if (!form.closest('#front')) return;
  event.preventDefault();
  const fields = Object.fromEntries(new FormData(form, event.submitter)) as Fields;
  const isRepeated = waiting > 0 && form.method === 'post' && !['up', 'down'].includes(fields['action'] ?? '');
  // The page is about to change, so a double click must not act on it unseen, nor report a conflict with oneself.
  if (isRepeated) announce(t('fronts.script.busy'));
  else send(form.method === 'post' ? 'POST' : 'GET', fields);
});

document.addEventListener('keydown', event => {
  const action = event.key === 'ArrowUp' ? 'up' : event.key === 'ArrowDown' ? 'down' : undefined;
  const row = findRow(event, '#front-rows > [data-article][data-index]');
  if (!action || !row || !event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  send('POST', { ...describe(row), action });
});

document.addEventListener('dragstart', event => {
  dragged = findRow(event, '#front [data-article]');
  if (!dragged || !event.dataTransfer) return;
  event.dataTransfer.effectAllowed = 'move';
  event.dataTransfer.setData('application/x-broadsheet-article', dragged.dataset['article'] ?? '');
  dragged.classList.add('is-dragged');
});

document.addEventListener('dragover', event => {
  const drop = findDrop(event);
  clearMarks();
  if (!drop) return;
  event.preventDefault();
  drop.classList.add('is-target');
});

document.addEventListener('drop', event => {
  const drop = findDrop(event);
  if (!drop || !dragged || drop === dragged) return;
  event.preventDefault();
  // A search result may be in the list already.
  const id = CSS.escape(dragged.dataset['article'] ?? '');
  const row = document.querySelector<HTMLElement>(`#front-rows > [data-article="${id}"]`) ?? dragged;
  send('POST', { ...describe(row), action: 'move', to: drop.dataset['index'] ?? '0' });
});

document.addEventListener('dragend', () => {
  dragged?.classList.remove('is-dragged');
  dragged = undefined;
  clearMarks();
});

allowDragging();
addEventListener('resize', placeRows);
// The list would jump into the page's shape under the pointer.
find('#front-rows').ariaBusy = 'true';
queue = loadPage(getVersion()).then(() => {
  find('#front-rows').ariaBusy = null;
  placeRows();
  return true;
});
