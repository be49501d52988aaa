import { request, RequestError } from '../page/request';
import { t } from '../page/text';
import { Composer } from './composer';
import { DeviceCopy } from './device';
import { type Content, emptyContent, isSame } from './post';
import { ask } from './question';

/** A request that has created a post, or may have. Sending its guid again changes that post. */
interface Attempt {
  guid: string;
  content: Content;
}

/** Writes new posts. Text and attempt stay on the device until the server has confirmed them. */
export class NewPost {
  private readonly composer: Composer;
  private readonly device: DeviceCopy<{ content: Content; attempt: Attempt | undefined }>;
  private attempt: Attempt | undefined;

  constructor(
    form: HTMLFormElement,
    private readonly path: string,
    storageKey: string,
    private readonly onPosted: () => void,
  ) {
    this.composer = new Composer(
      form,
      () => this.store(),
      content => this.send(content),
    );
    this.device = new DeviceCopy(storageKey, () => this.composer.showError(t('live.notStored')));
    const stored = this.device.read();
    this.attempt = stored?.attempt;
    if (stored) this.composer.content = stored.content;
  }

  get isEmpty(): boolean {
    return isSame(this.composer.content, emptyContent);
  }

  private store(): void {
    const isNeeded = !this.isEmpty || this.attempt;
    this.device.write(isNeeded ? { content: this.composer.content, attempt: this.attempt } : undefined);
  }

  private async send(content: Content): Promise<void> {
    // Only the person knows whether this corrects the earlier post, or must not overwrite it.
    if (this.attempt && !isSame(this.attempt.content, content)) {
      const answer = await ask('live.retryQuestion', 'live.retryHelp', 'live.samePost', 'live.otherPost');
      if (!answer) return;
      if (answer === 'live.otherPost') this.attempt = undefined;
    }
    const earlier = this.attempt;
    const guid = earlier?.guid ?? crypto.getRandomValues(new Uint32Array(4)).join('-');
    this.attempt = { guid, content };
    this.store();
    try {
      await request('POST', `${this.path}/posts`, { guid, ...content });
      // Words typed while the request was on its way must not be cleared.
      if (isSame(this.composer.content, content)) this.composer.content = emptyContent;
      else if (!this.composer.removePosted(content)) this.composer.showError(t('live.typedMeanwhile'));
      this.attempt = undefined;
      this.onPosted();
    } catch (error) {
      // A rejected request has posted nothing. With 409, the guid's post is withdrawn or was never made.
      if (error instanceof RequestError && error.status >= 400 && error.status < 500)
        this.attempt = error.status === 409 ? undefined : earlier;
      throw error;
    } finally {
      this.store();
    }
  }
}
