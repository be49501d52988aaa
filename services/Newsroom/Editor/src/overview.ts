// Keeps the overview's reads of the last hour and of today up to date.
import { find } from './page/dom';
import { LiveList } from './page/fragment';

const list = new LiveList(find('#recent'), '/recent-reads', find('#stale'));
const follows = find<HTMLInputElement>('#follows');

// Gateways report once a minute.
list.intervalMs = 15_000;
follows.onchange = () => (list.isPaused = !follows.checked);
