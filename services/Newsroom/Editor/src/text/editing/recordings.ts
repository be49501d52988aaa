import type { EditorView } from 'prosemirror-view';
import { create, createButton } from '../dom';
import type { RecordingHost, StoredRecording, TextHost } from '../host';
import { type Recording, type RecordingList, toAttributes } from '../model/recordings';
import { schema } from '../model/schema';
import { insertBlock } from './blocks';
import { awaitAt } from './pending';

/** Lets the user choose or upload a video or an audio file, and places it at the cursor. */
export function chooseRecording(view: EditorView, host: TextHost, kind: 'video' | 'audio'): void {
  host.recordings?.pick(kind).then(
    picked => {
      if (picked instanceof File) addRecordings(view, host, [picked], view.state.selection.to);
      else if (picked) insertStored(view, picked, view.state.selection.to);
    },
    (error: Error) => host.notify(error.message),
  );
}

/** Uploads video and audio files, and places each when it has arrived. The user writes on meanwhile. */
export function addRecordings(view: EditorView, host: TextHost, files: File[], pos: number): void {
  if (files.length === 0 || !view.editable) return;
  if (!host.recordings) return host.notify(host.t('text.noRecordings'));
  for (const file of files) upload(view, host, host.recordings, file, pos);
}

/** Places an entry of an article's list. */
export function insertRecording(view: EditorView, list: RecordingList, recording: Recording, pos: number): void {
  const { tr } = view.state;
  insertBlock(tr, pos, schema.nodes.recording.create(toAttributes(list, recording)));
  view.dispatch(tr);
}

function upload(view: EditorView, host: TextHost, recordings: RecordingHost, file: File, pos: number): void {
  const cancellation = new AbortController();
  const bar = create('progress');
  const button = createButton({ class: 'text-button' }, [host.t('text.cancelUpload')], () => cancellation.abort());
  const stored = recordings
    .upload(file, cancellation.signal, share => (bar.value = share))
    .catch((error: Error) => {
      host.notify(host.t('text.uploadFailed', { name: file.name, reason: error.message }));
      return undefined;
    });
  const place = (recording: StoredRecording | undefined, at: number) => {
    if (recording) insertStored(view, recording, at);
  };
  void awaitAt(view, pos, host.t('text.uploading', file.name), stored, place, { bar, button });
}

function insertStored(view: EditorView, { id, url, kind, caption, credit }: StoredRecording, pos: number): void {
  const recording = { address: url, mediaId: id, ...(caption && { caption }), ...(credit && { credit }) };
  insertRecording(view, kind === 'video' ? 'videos' : 'audio', recording, pos);
}
