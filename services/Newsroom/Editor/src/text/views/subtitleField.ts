import type { Node } from 'prosemirror-model';
import { isSubtitles, subtitleEndings } from '../../library/files';
import { create, createButton } from '../dom';
import { chooseFiles } from '../editing/uploads';
import type { EmbeddedTrack, RecordingHost, Subtitles } from '../host';
import { createIconButton } from '../icons';
import { getText } from '../model/parts';
import { readSubtitles, type SubtitleTrack } from '../model/recordings';
import { type Owner, setAttribute, withNode } from './controls';

// The article API keeps no more.
const maxTracks = 10;
const maxNamedLines = 10;

/** The subtitles of a video: one track for each language, each shown with its first words. */
export function createSubtitleField(owner: Owner, recordings: RecordingHost) {
  const { view, host } = owner;
  const tracks = create('ul', { class: 'text-tracks' });
  const offers = create('div', { class: 'text-recording-actions' });
  const notice = create('p', { class: 'text-track-notice', role: 'status' });
  const label = host.t('text.subtitleLanguage');
  const language = create('input', {
    type: 'text',
    dir: 'ltr',
    size: '5',
    maxlength: '35',
    'aria-label': label,
    title: label,
  });
  const choose = () => chooseFiles(view, subtitleEndings.join(), false, ([file]) => void (file && addFile(file)));
  const button = createButton({ class: 'text-button' }, [host.t('text.addSubtitles')], choose);
  const getDefault = () => view.dom.lang;
  let shown: string | null | undefined;

  const change = (edit: (present: SubtitleTrack[]) => SubtitleTrack[]) =>
    withNode(owner, node => {
      const next = edit(readSubtitles(node));
      if (next.length > maxTracks) notice.textContent = host.t('text.tooManySubtitles');
      else setAttribute(owner, 'subtitles', next.length > 0 ? JSON.stringify(next) : null);
    });

  function addFile(file: File): Promise<void> {
    const tag = language.value.trim() || getDefault();
    return add(file.name, tag, recordings.readSubtitles(file, tag));
  }

  function createOffer(id: string, track: EmbeddedTrack): HTMLElement {
    const name = track.language ? `${track.number} (${track.language})` : `${track.number}`;
    return createButton({ class: 'text-button' }, [host.t('text.addEmbeddedSubtitles', name)], () => {
      const tag = language.value.trim() || (track.language ?? getDefault());
      void add(name, tag, recordings.readEmbeddedSubtitles(id, track));
    });
  }

  async function add(name: string, tag: string, reading: Promise<Subtitles>): Promise<void> {
    try {
      const { text, cues, unreadLines, codePage } = await reading;
      const lines = unreadLines.slice(0, maxNamedLines).join(', ');
      notice.textContent = [
        host.t('text.subtitlesAdded', cues),
        unreadLines.length > 0 ? host.t('text.subtitlesUnread', { count: unreadLines.length, line: lines }) : '',
        codePage ? host.t('text.subtitlesCodePage', codePage) : '',
      ].join(' ');
      const isOther = (track: SubtitleTrack) => (track.language ?? getDefault()).toLowerCase() !== tag.toLowerCase();
      change(present => [...present.filter(isOther), { language: tag, text }]);
    } catch (error) {
      const reason = error instanceof Error ? error.message : '';
      notice.textContent = host.t('text.uploadFailed', { name, reason });
    }
  }

  function createRow(track: SubtitleTrack, index: number): HTMLElement {
    const name = track.language ?? getDefault();
    const words = /-->.*\n(.*)/.exec(track.text ?? '')?.[1]?.replace(/<[^>]*>/g, '') ?? track.address ?? '';
    const removal = createIconButton('remove', host.t('text.removeSubtitles', name), () => {
      notice.textContent = '';
      change(present => present.filter((_, other) => other !== index));
      button.focus();
    });
    return create('li', {}, create('b', {}, name), create('bdi', {}, words), removal);
  }

  return {
    controls: [button, language],
    parts: [offers, tracks, notice],
    /** Shows a button for each track of subtitles in the video's own file. */
    offer(id: string, embedded: EmbeddedTrack[]): void {
      offers.replaceChildren(...embedded.map(track => createOffer(id, track)));
    },
    /** Takes a dropped file of subtitles, and leaves others to the text. */
    handleDrop(event: DragEvent): void {
      const file = [...(event.dataTransfer?.files ?? [])].find(isSubtitles);
      if (!file) return;
      event.preventDefault();
      event.stopPropagation();
      void addFile(file);
    },
    update(node: Node): void {
      language.placeholder = getText(view.state.doc, 'language') ?? document.documentElement.lang;
      if (shown === getText(node, 'subtitles')) return;
      shown = getText(node, 'subtitles');
      tracks.replaceChildren(...readSubtitles(node).map(createRow));
    },
  };
}
