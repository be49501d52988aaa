// The wire inbox: a live list beside the selected item, which one key decides.
import { ItemPane } from './inbox/pane';
import { find, h } from './page/dom';
import { LiveList } from './page/fragment';
import { request, RequestError } from './page/request';
import { enableShortcuts } from './page/shortcuts';
import { t } from './page/text';

interface Outcome {
  message: string;
  tone: string;
  url?: string;
}

const inbox = find('#inbox');
const rows = find('#rows');
const dialog = find<HTMLDialogElement>('#schedule');
const timeField = find<HTMLInputElement>('input', dialog);
const timeError = find('[role=alert]', dialog);
const pane = new ItemPane(find('#item'));
let selected: HTMLElement | undefined;
let isDeciding = false;

// The selected row stays when a colleague decides it, so that no other item takes its place under the person's keys.
const list = new LiveList(rows, `/inbox${location.search}`, find('#stale'), onRefresh, row => row === selected);

/** Whether list and item stand side by side. On a phone they take turns. */
const isWide = () => rows.offsetParent !== null && pane.element.offsetParent !== null;
const waitingRows = () => [...rows.querySelectorAll<HTMLElement>('li:not(.gone):has(button)')];

function onRefresh(): void {
  markSelection();
  if (isDeciding) return;
  // New items push the last one to the next page, where it still waits.
  if (rows.querySelector('.inbox-older') && !findNeighbour(1)) selected?.classList.remove('gone');
  if (selected?.classList.contains('gone')) pane.close(t('inbox.gone'));
  else if (!selected && waitingRows()[0] && isWide()) void select(waitingRows()[0]);
}

/** The list is one tab stop. */
function markSelection(): void {
  for (const button of rows.querySelectorAll('button')) {
    button.ariaCurrent = button.parentElement === selected ? 'true' : null;
    button.tabIndex = -1;
  }
  const stop = (selected ?? waitingRows()[0])?.querySelector('button');
  if (stop) stop.tabIndex = 0;
}

async function select(row: HTMLElement | undefined): Promise<void> {
  if (selected !== row && selected?.classList.contains('gone')) selected.remove();
  selected = row;
  markSelection();
  if (!row) inbox.classList.remove('open');
  await pane.show(row?.dataset['key']);
}

/** Selects a row at the person's request, and takes the focus along. */
function open(row: HTMLElement | undefined): void {
  // On a phone the item covers the list, so the browser's Back must lead there.
  if (!isWide() && history.state !== 'item') history.pushState('item', '');
  inbox.classList.add('open');
  void select(row);
  if (!row) return;
  if (isWide()) find('button', row).focus();
  else pane.element.focus();
}

function findNeighbour(step: 1 | -1): HTMLElement | undefined {
  const order = [...rows.children].filter(row => row === selected || row.matches(':not(.gone):has(button)'));
  return order[selected ? order.indexOf(selected) + step : 0] as HTMLElement | undefined;
}

function move(step: 1 | -1): void {
  const row = findNeighbour(step);
  if (row && !isDeciding) open(row);
}

function report({ message, tone, url }: Outcome): void {
  const link = url ? [' ', h('a', { href: url, target: '_blank' }, t('inbox.view'))] : [];
  find('#status').replaceChildren(h('p', { className: `notice ${tone}` }, message, ...link));
}

async function decide(action: string, time?: string): Promise<void> {
  const row = selected;
  if (!row || !pane.isReady || isDeciding) return;
  isDeciding = true;
  pane.lock();
  report({ message: t('inbox.sending'), tone: 'info' });
  try {
    const outcome = await request<Outcome>('POST', `/inbox/${row.dataset['key']}`, { ...pane.seen, action, time });
    dialog.close();
    report(outcome);
    row.classList.add('gone');
    open(findNeighbour(1) ?? findNeighbour(-1));
    if (!isWide()) scrollTo(0, 0);
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    fail(error, row);
  } finally {
    isDeciding = false;
  }
  await list.refresh();
}

function fail({ status, message }: RequestError, row: HTMLElement): void {
  if (dialog.open && status === 400) {
    find('#status').replaceChildren();
    timeError.textContent = message;
    timeError.hidden = false;
    return pane.unlock();
  }
  dialog.close();
  // Without a response, the decision may have been carried out.
  report({ message: t(status === 0 || status >= 500 ? 'inbox.unknown' : 'inbox.failed', message), tone: 'bad' });
  if (!isWide()) scrollTo(0, 0);
  // The item has changed, or has a new reason.
  if (status === 409 || status === 412) open(row);
  else if (status === 410) pane.close(message);
  else pane.unlock();
}

function askForTime(): void {
  find('[data-headline]', dialog).textContent = find('#headline').textContent;
  timeField.value = pane.suggestedTime;
  timeError.hidden = true;
  dialog.showModal();
}

function showList(): void {
  inbox.classList.remove('open');
  selected?.querySelector('button')?.focus();
}

addEventListener('popstate', showList);

inbox.addEventListener('click', event => {
  const button = (event.target as Element).closest('button');
  const action = button?.dataset['action'];
  if (button && rows.contains(button)) {
    if (!isDeciding) open(button.parentElement ?? undefined);
  } else if (action === 'next' || action === 'previous') {
    move(action === 'next' ? 1 : -1);
  } else if (action === 'back') {
    if (history.state === 'item') history.back();
    else showList();
  } else if (action && !pane.isReady) {
    event.preventDefault();
    pane.postpone();
  } else if (action === 'schedule') {
    askForTime();
  } else if (action === 'publish' || action === 'reject') {
    void decide(action);
  }
});

rows.addEventListener('keydown', event => {
  if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
  event.preventDefault();
  move(event.key === 'ArrowDown' ? 1 : -1);
});

dialog.addEventListener('submit', event => {
  if (event.submitter?.hasAttribute('formmethod')) return;
  event.preventDefault();
  void decide('schedule', timeField.value);
});

enableShortcuts(inbox, find('#keys'));
onRefresh();
