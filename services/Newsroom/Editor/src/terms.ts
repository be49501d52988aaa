// Updates the progress of renames and merges until the last one is done.
import { find } from './page/dom';
import { loadFragment } from './page/fragment';
import { RequestError } from './page/request';

const refreshMs = 2_000;
const moves = find<HTMLElement>('#moves');

async function refresh(): Promise<void> {
  try {
    if (!document.hidden) moves.replaceChildren(await loadFragment(moves.dataset['path'] ?? ''));
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    for (const note of moves.querySelectorAll('.quiet')) note.textContent = error.message;
  }
  if (moves.querySelector('[data-running]')) setTimeout(() => void refresh(), refreshMs);
}

setTimeout(() => void refresh(), refreshMs);
