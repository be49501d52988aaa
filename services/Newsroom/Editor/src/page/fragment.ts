import { RequestError } from './request';
import { t } from './text';

const timeoutMs = 30_000;
const refreshMs = 2_000;

/** Loads HTML that the server has rendered, from below /newsroom/api. */
export async function loadFragment(path: string): Promise<DocumentFragment> {
  let response: Response;
  let body: string;
  try {
    response = await fetch(`/newsroom/api${path}`, { signal: AbortSignal.timeout(timeoutMs) });
    body = await response.text();
  } catch {
    throw new RequestError(t('error.offline'), 0);
  }
  if (!response.ok) {
    const isProblem = response.headers.get('Content-Type')?.includes('json');
    const detail = isProblem ? (JSON.parse(body) as { detail?: string }).detail : undefined;
    throw new RequestError(detail ?? t('error.down'), response.status);
  }
  const template = document.createElement('template');
  template.innerHTML = body;
  return template.content;
}

/** A list that follows the server. Its rows have a data-key. Unchanged rows are not touched, so the focus stays. */
export class LiveList {
  intervalMs = refreshMs;
  isPaused = false;
  private readonly sources = new WeakMap<Element, string>();
  private requests = 0;

  /**
   * @param stale Shows the reason while the list cannot be updated.
   * @param isKept Whether a row stays although the server lists it no more. It gets the class "gone".
   */
  constructor(
    private readonly list: HTMLElement,
    private readonly path: string,
    private readonly stale: HTMLElement,
    private readonly onRefresh: () => void = () => {},
    private readonly isKept: (row: HTMLElement) => boolean = () => false,
  ) {
    for (const row of list.children) this.sources.set(row, row.outerHTML);
    const poll = async () => {
      if (!document.hidden && !this.isPaused) await this.refresh();
      setTimeout(() => void poll(), this.intervalMs);
    };
    setTimeout(() => void poll(), refreshMs);
    document.addEventListener('visibilitychange', () => void (document.hidden || this.isPaused || this.refresh()));
  }

  async refresh(): Promise<void> {
    const number = ++this.requests;
    try {
      const fresh = await loadFragment(this.path);
      // A late response would bring back a row that a newer one has removed.
      if (number !== this.requests) return;
      this.merge([...fresh.children] as HTMLElement[]);
      this.stale.hidden = true;
      this.onRefresh();
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      if (number !== this.requests || !this.stale.hidden) return;
      this.stale.textContent = t('copy.stale', error.message);
      this.stale.hidden = false;
    }
  }

  private merge(fresh: HTMLElement[]): void {
    const focused = document.activeElement as HTMLElement | null;
    const focusedRow = focused?.closest<HTMLElement>('[data-key]');
    const focusIndex = focusedRow && focused ? findControls(focusedRow).indexOf(focused) : -1;
    const rows = new Map(([...this.list.children] as HTMLElement[]).map(row => [row.dataset['key'], row]));
    const keys = new Set(fresh.map(row => row.dataset['key']));
    for (const [key, row] of rows) {
      row.classList.toggle('gone', !keys.has(key));
      if (!keys.has(key) && !this.isKept(row)) row.remove();
    }
    let place = this.list.firstElementChild;
    for (const next of fresh) {
      const source = next.outerHTML;
      const row = rows.get(next.dataset['key']) ?? next;
      if (row !== next && this.sources.get(row) !== source) row.replaceChildren(...next.childNodes);
      this.sources.set(row, source);
      while (place?.classList.contains('gone')) place = place.nextElementSibling;
      if (row === place) place = row.nextElementSibling;
      else this.list.insertBefore(row, place);
    }
    // A row that was changed or moved has lost the focus.
    if (focusedRow && document.activeElement !== focused)
      findControls(focusedRow)[focusIndex]?.focus({ preventScroll: true });
  }
}

function findControls(row: HTMLElement): HTMLElement[] {
  return [...row.querySelectorAll<HTMLElement>('a, button')];
}
