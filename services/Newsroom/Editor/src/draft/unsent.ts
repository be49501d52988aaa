import { h } from '../page/dom';
import { request } from '../page/request';
import { t } from '../page/text';
import { Journal } from './journal';
import type { Draft } from './model';

/** Names the drafts whose last words are only on this device. Safari deletes them after a week without a visit. */
export async function showUnsent(notice: HTMLElement): Promise<void> {
  const links = [];
  for (const id of await Journal.listDrafts(notice.dataset['person'] ?? '')) {
    // A draft that has been deleted cannot take the words.
    const draft = await request<Draft>('GET', `/drafts/${id}`).catch(() => null);
    if (draft)
      links.push(h('a', { href: `/newsroom/drafts/${id}`, dir: 'auto' }, draft.headline || t('desk.untitled')));
  }
  notice.replaceChildren(h('span', {}, t('desk.unsent')), ...links);
  notice.hidden = links.length === 0;
}
