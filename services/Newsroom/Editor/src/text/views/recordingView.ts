import type { Node } from 'prosemirror-model';
import type { EditorView, NodeViewConstructor } from 'prosemirror-view';
import { create, createButton } from '../dom';
import type { RecordingHost, TextHost } from '../host';
import { createIcon } from '../icons';
import { getText } from '../model/parts';
import { findMediaId } from '../model/recordings';
import { createField, createTool, guardControls, moveDown, moveUp, type Owner, remove, setAttribute } from './controls';
import { createSubtitleField } from './subtitleField';

/** The block of a video or an audio file: its player, its words, and a video's poster and subtitles. */
export function createRecordingView(host: TextHost, recordings: RecordingHost): NodeViewConstructor {
  return (first, view, getPos) => {
    const owner = { view, host, getPos };
    const kind = getText(first, 'list') === 'audio' ? 'audio' : 'video';
    const id = findMediaId(getText(first, 'href')) ?? '';
    const preview = recordings.createPreview(id, kind);
    const fields = [
      createField(owner, 'caption', host.t('text.recordingCaption'), 2000),
      createField(owner, 'credit', host.t('text.recordingCredit'), 300),
      createField(owner, 'title', host.t('text.recordingTitle'), 500),
    ];
    const head = create(
      'div',
      { class: 'text-recording-head' },
      createIcon(kind),
      create('b', {}, host.t(`text.${kind}`)),
      createTool(owner, 'up', 'moveRecordingUp', (node, pos) => moveUp(view, node, pos)),
      createTool(owner, 'down', 'moveRecordingDown', (node, pos) => moveDown(view, node, pos)),
      createTool(owner, 'remove', 'removeRecording', (_, pos) => remove(view, pos, pos + 1)),
    );
    const words = create('div', { class: 'text-recording-words' }, ...fields.map(field => field.dom));
    const dom = create('div', { class: 'text-recording', contenteditable: 'false' }, head, preview.dom, words);
    const parts: { update(node: Node): void }[] = [...fields];
    if (kind === 'video') {
      const poster = createPosterField(owner, recordings, url => preview.showPoster(url));
      const subtitles = createSubtitleField(owner, recordings);
      preview.onSubtitles = tracks => subtitles.offer(id, tracks);
      const actions = create('div', { class: 'text-recording-actions' }, ...poster.controls, ...subtitles.controls);
      dom.append(actions, ...subtitles.parts);
      dom.addEventListener('drop', event => subtitles.handleDrop(event));
      parts.push(poster, subtitles);
    }
    const update = (node: Node) => {
      // Another file needs another player.
      if (node.type !== first.type || node.attrs.href !== first.attrs.href) return false;
      for (const part of parts) part.update(node);
      return true;
    };
    update(first);
    words.dataset['href'] = getText(first, 'href') ?? '';
    return { dom, update, destroy: () => keepTyping(view, words), ...guardControls() };
  };
}

/** A colleague's move replaces the block by their copy of it, which lacks what is being typed here. */
function keepTyping(view: EditorView, words: HTMLElement): void {
  const field = document.activeElement;
  if (!(field instanceof HTMLInputElement) || !words.contains(field)) return;
  const listAll = () => [...view.dom.querySelectorAll<HTMLElement>('.text-recording-words')];
  const before = listAll();
  const { selectionStart, selectionEnd } = field;
  queueMicrotask(() => {
    const moved = listAll().find(other => !before.includes(other) && other.dataset['href'] === words.dataset['href']);
    const next = moved?.children[[...words.children].indexOf(field)];
    if (!(next instanceof HTMLInputElement)) return;
    next.focus();
    next.value = field.value;
    next.setSelectionRange(selectionStart, selectionEnd);
    next.dispatchEvent(new Event('input'));
  });
}

function createPosterField(owner: Owner, recordings: RecordingHost, show: (url: string | undefined) => void) {
  const { host } = owner;
  const choose = createButton({ class: 'text-button' }, [host.t('text.choosePoster')], () => {
    recordings.pickPoster().then(
      url => url && setAttribute(owner, 'poster', url),
      (error: Error) => host.notify(error.message),
    );
  });
  const reset = createButton({ class: 'text-button' }, [host.t('text.removePoster')], () => {
    setAttribute(owner, 'poster', null);
    choose.focus();
  });
  const update = (node: Node) => {
    const poster = getText(node, 'poster');
    // The editor loads nothing from other hosts.
    const id = findMediaId(poster);
    show(id && `/newsroom/media/${id}/preview`);
    reset.hidden = !poster;
  };
  return { controls: [choose, reset], update };
}
