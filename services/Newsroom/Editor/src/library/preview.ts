import { h } from '../page/dom';
import { request, RequestError } from '../page/request';
import { t } from '../page/text';
import type { EmbeddedTrack } from '../text/host';

/** See RecordingState.cs. */
interface RecordingState {
  path?: string;
  posterUrl?: string;
  state?: 'Waiting' | 'Converting' | 'Failed' | 'Unavailable';
  percent: number;
  message: string;
  omissions?: string[];
  subtitles?: EmbeddedTrack[];
}

const pollMs = 1_500;

/**
 * The player of a file in the library, with the progress of its conversion. It follows that while it is on the page.
 */
export class RecordingPreview {
  readonly dom: HTMLElement;
  /** Gets the embedded subtitles when the conversion has read them. */
  onSubtitles?: (tracks: EmbeddedTrack[]) => void;
  private readonly player: HTMLMediaElement;
  private readonly progress = h('progress', { max: 100 });
  private readonly message = h('span', { role: 'status' });
  private readonly retry = h('button', { type: 'button', className: 'plain' }, t('media.upload.convertAgain'));
  private readonly status = h('p', { hidden: true }, this.progress, this.message, this.retry);
  private readonly omissions = h('ul', { className: 'omissions' });
  private readonly path: string;
  private frame: string | undefined;
  private poster: string | undefined;

  constructor(id: string, kind: 'video' | 'audio', name: string) {
    this.path = `/media/${id}/conversion`;
    this.player = h(kind, { controls: true, preload: 'metadata', hidden: true, ariaLabel: name });
    this.progress.ariaLabel = name;
    this.dom = h('div', { className: 'recording-preview' }, this.player, this.status, this.omissions);
    this.retry.onclick = () =>
      request('POST', this.path).then(
        () => this.refresh(),
        (error: Error) => (this.message.textContent = error.message),
      );
    void this.refresh();
  }

  /** Shows a picture in place of the video's frame. */
  showPoster(url: string | undefined): void {
    this.poster = url;
    const shown = url ?? this.frame;
    if (!shown) this.player.removeAttribute('poster');
    else if (this.player.getAttribute('poster') !== shown) this.player.setAttribute('poster', shown);
  }

  private async refresh(): Promise<void> {
    let isPending;
    try {
      isPending = this.show(await request<RecordingState>('GET', this.path));
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      this.show({ percent: 0, message: error.message });
      isPending = error.status === 0 || error.status >= 500;
    }
    if (isPending) setTimeout(() => void (this.dom.isConnected && this.refresh()), pollMs);
  }

  private show({ path, posterUrl, state, percent, message, omissions = [], subtitles = [] }: RecordingState): boolean {
    const isPending = state === 'Waiting' || state === 'Converting';
    // A better file must not interrupt somebody who is watching.
    if (path && path !== this.player.getAttribute('src') && this.player.played.length === 0) this.player.src = path;
    this.player.hidden = !this.player.src;
    this.frame = posterUrl ?? this.frame;
    this.showPoster(this.poster);
    this.status.hidden = message === '';
    this.status.dataset['state'] = state ?? '';
    this.progress.hidden = !isPending;
    if (state === 'Converting') this.progress.value = percent;
    else this.progress.removeAttribute('value');
    if (this.message.textContent !== message) this.message.textContent = message;
    this.retry.hidden = state !== 'Failed';
    this.omissions.replaceChildren(...omissions.map(sentence => h('li', {}, sentence)));
    if (!isPending) this.onSubtitles?.(subtitles);
    return isPending;
  }
}
