import type { EditorView } from 'prosemirror-view';
import { pickMedia, pickRecording } from '../library/picker';
import { RecordingPreview } from '../library/preview';
import { transfer } from '../library/transfer';
import { find, h } from '../page/dom';
import { request } from '../page/request';
import { t } from '../page/text';
import {
  chooseRecording,
  findMediaId,
  insertRecording,
  readList,
  type RecordingHost,
  type RecordingList,
  recordingLists,
  type TextHost,
} from '../text';
import type { Start } from './session';

/** Joins the editor's blocks for video and audio to the media library. */
export function createRecordingHost({ siteUrl, channels }: Start): RecordingHost {
  const toUrl = (path: string) => new URL(path, siteUrl).href;
  return {
    channels,
    async upload(file, signal, onProgress) {
      const { id, url = '', type } = await transfer(file, signal, onProgress);
      return { id, url: toUrl(url), kind: type?.startsWith('audio/') ? 'audio' : 'video' };
    },
    async pick(kind) {
      const picked = await pickRecording(kind);
      if (!picked || picked instanceof File) return picked;
      return { id: picked.id, url: toUrl(picked.url), kind, caption: picked.caption, credit: picked.credit };
    },
    pickPoster: () => pickMedia('picture').then(picked => picked && toUrl(picked.url)),
    readSubtitles: (file, language) => request('POST', `/subtitles?${new URLSearchParams({ language })}`, file),
    readEmbeddedSubtitles: (id, track) => request('GET', `/media/${id}/subtitles/${track.number}`),
    createPreview: (id, kind) => new RecordingPreview(id, kind, t(`text.${kind}`)),
  };
}

/**
 * Binds the panel's part for video and audio. It lists those that have no place in the text, as programs and feeds send
 * them. Returns the function that shows them.
 */
export function bindRecordings(view: EditorView, host: TextHost): () => void {
  const read = (list: RecordingList) => readList(view.state.doc.attrs[list]);
  const remove = (list: RecordingList, address: string) => {
    const rest = read(list).filter(other => other.address !== address);
    view.dispatch(view.state.tr.setDocAttribute(list, rest.length > 0 ? rest : null));
    find(list === 'videos' ? '#add-video' : '#add-audio').focus();
  };
  const createRows = (list: RecordingList) =>
    read(list).map(recording => {
      const { address, title, caption } = recording;
      const name = title ?? caption ?? address.slice(address.lastIndexOf('/') + 1);
      const place = h('button', { className: 'plain', hidden: !findMediaId(address) }, t('draft.place'));
      place.onclick = () => {
        insertRecording(view, list, recording, view.state.selection.to);
        remove(list, address);
      };
      const removal = h('button', { className: 'plain', ariaLabel: t('draft.remove', name) }, '×');
      removal.onclick = () => remove(list, address);
      return h('li', {}, h('bdi', {}, name), place, removal);
    });
  for (const kind of ['video', 'audio'] as const)
    find(`#add-${kind}`).onclick = () => chooseRecording(view, host, kind);
  let shown: string | undefined;
  return () => {
    const state = JSON.stringify(recordingLists.map(read));
    if (state === shown) return;
    shown = state;
    find('#recordings').replaceChildren(...recordingLists.flatMap(createRows));
  };
}
