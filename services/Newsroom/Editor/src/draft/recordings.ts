import type { EditorView } from 'prosemirror-view';
import { pickMedia } from '../library/picker';
import { find, h } from '../page/dom';
import { t } from '../page/text';
import { attempt } from './session';

/** An entry of an article's `videos` or `audio`. */
interface Recording {
  address: string;
  title?: string;
  [field: string]: unknown;
}

const kinds = [
  ['videos', 'video'],
  ['audio', 'audio'],
] as const;

/** Binds the panel's videos and audio files to the document. Returns the function that shows them. */
export function bindRecordings(view: EditorView, siteUrl: string): () => void {
  const read = (field: string) => (view.state.doc.attrs[field] as Recording[] | null | undefined) ?? [];
  const without = (field: string, address: string) => read(field).filter(other => other.address !== address);
  const write = (field: string, list: Recording[]) =>
    view.dispatch(view.state.tr.setDocAttribute(field, list.length > 0 ? list : null).setMeta('addToHistory', false));
  // An article does not keep the names of its files.
  const names = new Map<string, string | undefined>();
  for (const [field, kind] of kinds)
    find(`#add-${kind}`).onclick = () =>
      attempt(async () => {
        const picked = await pickMedia(kind);
        if (!picked) return;
        const { id, url, caption, fileName, type, size, duration, width, height } = picked;
        const address = new URL(url, siteUrl).href;
        const own = { address, mediaId: id, type, size, duration, ...(kind === 'video' && { width, height }) };
        names.set(address, fileName);
        write(field, [...without(field, address), { ...own, ...(caption && { title: caption }) }]);
      });
  let shown: string | undefined;
  return () => {
    const state = JSON.stringify(kinds.map(([field]) => read(field)));
    if (state === shown) return;
    shown = state;
    find('#recordings').replaceChildren(
      ...kinds.flatMap(([field, kind]) =>
        read(field).map(({ address, title }) => {
          const name = title ?? names.get(address) ?? address.slice(address.lastIndexOf('/') + 1);
          const remove = () => {
            write(field, without(field, address));
            find(`#add-${kind}`).focus();
          };
          const button = h('button', { className: 'plain', ariaLabel: t('draft.remove', name), onclick: remove }, '×');
          return h('li', {}, h('bdi', {}, name), button);
        }),
      ),
    );
  };
}
