// Shows the readers' page in a frame, and lays each row of the editor over its story. Without a page they stay a list.
import { find, h } from '../page/dom';

const timeoutMs = 15_000;
// An editor with a wide window arranges the page that wide windows get, made smaller to fit.
const desktopWidth = 1200;
const leastScaledWidth = 600;
const margin = 4;
const cardHook = ':is([data-card], .card)';

const frame = find('#front-frame');
const iframe = find<HTMLIFrameElement>('iframe', frame);
let loadedVersion: string | undefined;

/** Loads the page of a version of the draft, unless it is there already. */
export async function loadPage(version: string | undefined): Promise<void> {
  if (loadedVersion === version) return;
  skipViewTransition();
  const isLoaded = await new Promise(resolve => {
    iframe.onload = () => resolve(true);
    setTimeout(resolve, timeoutMs, false);
    // Setting `src` would add to the browser's history.
    iframe.contentWindow?.location.replace(iframe.dataset['src'] ?? '');
  });
  loadedVersion = isLoaded ? version : undefined;
}

// Readers' pages fade into each other. Resizing the frame would abort that with an error.
function skipViewTransition(): void {
  const view = iframe.contentDocument?.defaultView;
  if (!view || !('CSSViewTransitionRule' in view)) return;
  const sheet = new view.CSSStyleSheet();
  sheet.replaceSync('@view-transition { navigation: none; }');
  view.document.adoptedStyleSheets = [sheet];
  // The rule counts only once styles are computed, and the next page may arrive before the browser does that by itself.
  view.document.firstElementChild?.getBoundingClientRect();
}

export function placeRows(): void {
  const list = find('#front-rows');
  for (const other of list.querySelectorAll('.other')) other.remove();
  const page = loadedVersion === undefined ? null : iframe.contentDocument;
  const cards = listCards(page);
  frame.hidden = cards.size === 0;
  list.style.paddingBlockEnd = '';
  if (!page || frame.hidden) return;
  // An uploaded font loads only once the page is shown, and then moves the stories.
  page.fonts.onloadingdone = placeRows;

  const rows = [...list.children] as HTMLElement[];
  const placed = new Map<HTMLElement, Element>();
  for (const [id, card] of cards) {
    // A story further down the page has no row, but can be dragged into one.
    const row = rows.find(({ dataset }) => dataset['article'] === id) ?? list.appendChild(createOther(id));
    row.classList.add('is-placed');
    // A tap then focuses the row, which shows its buttons.
    if (!row.ariaHidden) row.tabIndex = -1;
    placed.set(row, card);
  }
  // An automatic story for which the layout has no card holds no place.
  for (const row of rows) row.hidden = row.matches('.automatic[data-article]') && !placed.has(row);

  const width = list.clientWidth;
  const scale = width < leastScaledWidth ? 1 : Math.min(1, width / desktopWidth);
  Object.assign(iframe.style, { width: `${width / scale}px`, height: '0', scale: `${scale}` });
  // The footer has no stories.
  const pageHeight = Math.ceil(find('main', page).getBoundingClientRect().bottom);
  iframe.style.height = `${pageHeight}px`;
  // Rows that readers do not get stand above the page.
  const top = list.offsetHeight > 0 ? list.offsetHeight + 3 * margin : 0;
  list.style.paddingBlockEnd = `${top - list.offsetHeight + pageHeight * scale}px`;
  setBox(frame, 0, 0, width, pageHeight * scale);
  const [wanted, actual] = [list.getBoundingClientRect(), frame.getBoundingClientRect()];
  setBox(frame, wanted.left - actual.left, wanted.top + top - actual.top, width, pageHeight * scale);
  for (const [row, card] of placed) {
    const box = card.getBoundingClientRect();
    const [left, right] = [Math.max(0, box.left * scale - margin), Math.min(width, box.right * scale + margin)];
    setBox(row, left, top + box.top * scale - margin, right - left, box.height * scale + 2 * margin);
  }
}

/** The first card of each article. Its URL ends with its id. */
function listCards(page: Document | null): Map<string, Element> {
  const cards = new Map<string, Element>();
  const links = `main ${cardHook} :is(h2, h3) > a, main ${cardHook} a:has(h2, h3), main a${cardHook}`;
  for (const link of page?.querySelectorAll<HTMLAnchorElement>(links) ?? []) {
    const [id, card] = [link.pathname.split(/[/-]/).at(-1), link.closest(cardHook)];
    if (id && card && !cards.has(id)) cards.set(id, card);
  }
  return cards;
}

function createOther(id: string): HTMLElement {
  const row = h('li', { className: 'fronts-row other', ariaHidden: 'true', draggable: true });
  row.dataset['article'] = id;
  return row;
}

function setBox(element: HTMLElement, left: number, top: number, width: number, height: number): void {
  Object.assign(element.style, { left: `${left}px`, top: `${top}px`, width: `${width}px`, height: `${height}px` });
}
