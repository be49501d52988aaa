import { uploadPicture } from '../library/picture-upload';
import { find, h } from '../page/dom';
import { isComposing } from '../page/keys';
import { RequestError } from '../page/request';
import { t } from '../page/text';
import { BodyField } from './body';
import { createPictureFields } from './picture';
import type { Content, Picture } from './post';

/** The form of a post. It uploads pictures, and checks the content before that is sent. */
export class Composer {
  private readonly headline: HTMLInputElement;
  private readonly keyEvent: HTMLInputElement;
  private readonly error: HTMLElement;
  private readonly body: BodyField;
  private pictures: Picture[] = [];
  private uploads = 0;
  private isSending = false;

  constructor(
    private readonly form: HTMLFormElement,
    private readonly onChange: () => void,
    private readonly send: (content: Content) => Promise<void>,
  ) {
    this.headline = find('[name=headline]', form);
    this.keyEvent = find('[name=isKeyEvent]', form);
    this.error = find('[role=alert]', form);
    this.body = new BodyField(form, onChange, message => this.showError(message));
    this.headline.oninput = this.keyEvent.oninput = onChange;
    const file = find<HTMLInputElement>('[type=file]', form);
    find('[data-add-picture]', form).onclick = () => file.click();
    file.onchange = () => {
      if (file.files?.[0]) void this.upload(file.files[0]);
      file.value = '';
    };
    form.addEventListener('submit', event => {
      event.preventDefault();
      if (event.target === form) void this.submit();
    });
    form.addEventListener('input', () => {
      if ([t('live.empty'), t('live.needsAlt')].includes(this.error.textContent)) this.showError('');
    });
    form.addEventListener('keydown', event => this.handleEnter(event), { capture: true });
  }

  get content(): Content {
    const pictures = structuredClone(this.pictures);
    return { headline: this.headline.value, body: this.body.html, pictures, isKeyEvent: this.keyEvent.checked };
  }

  set content({ headline, body, pictures, isKeyEvent }: Content) {
    this.headline.value = headline;
    this.body.html = body;
    this.keyEvent.checked = isKeyEvent;
    this.pictures = [];
    find('[data-pictures]', this.form).replaceChildren();
    for (const picture of pictures) this.addPicture({ ...picture });
    this.showError('');
  }

  /** Clears what has been posted, and keeps what was typed after it. Returns false if the posted text was edited. */
  removePosted(posted: Content): boolean {
    if (!this.body.removeStart(posted.body)) return false;
    if (this.headline.value === posted.headline) this.headline.value = '';
    if (posted.isKeyEvent) this.keyEvent.checked = false;
    const fields = this.form.querySelectorAll('.live-picture');
    const isPosted = ({ mediaId }: Picture) => posted.pictures.some(picture => picture.mediaId === mediaId);
    this.pictures.forEach((picture, index) => isPosted(picture) && fields[index]?.remove());
    this.pictures = this.pictures.filter(picture => !isPosted(picture));
    return true;
  }

  focus(): void {
    this.body.focus();
  }

  showError(message: string): void {
    Object.assign(this.error, { textContent: message, hidden: !message });
  }

  // Enter in a single-line field would submit the form, and publish half a post.
  private handleEnter(event: KeyboardEvent): void {
    const target = event.target as Element;
    if (event.key !== 'Enter' || isComposing(event)) return;
    if (event.ctrlKey || event.metaKey) void this.submit();
    else if (target === this.headline) this.focus();
    else if (!target.matches('.live-picture input, [name=isKeyEvent]')) return;
    event.preventDefault();
    event.stopPropagation();
  }

  private addPicture(picture: Picture): HTMLElement {
    const fields = createPictureFields(picture, this.onChange, () => {
      this.pictures = this.pictures.filter(other => other !== picture);
      fields.remove();
      find('[data-add-picture]', this.form).focus();
      this.onChange();
    });
    this.pictures.push(picture);
    find('[data-pictures]', this.form).append(fields);
    return fields;
  }

  private async upload(file: File): Promise<void> {
    const progress = h('p', { className: 'quiet', role: 'status' }, t('live.uploading'));
    find('[data-pictures]', this.form).append(progress);
    this.uploads++;
    try {
      const { id, rights, notice } = await uploadPicture(file);
      // The form may hold another post by now.
      if (!progress.isConnected) return;
      const fields = this.addPicture({ mediaId: id });
      if (notice) fields.append(h('p', { className: 'notice warn', role: 'status' }, notice));
      if (rights) fields.append(h('p', { className: 'notice warn', role: 'status' }, t('live.terms', rights)));
      if (document.activeElement?.matches('body, [data-add-picture]')) find('input', fields).focus();
      this.showError('');
      this.onChange();
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      this.showError(error.message);
    } finally {
      this.uploads--;
      progress.remove();
    }
  }

  private async submit(): Promise<void> {
    if (this.isSending) return;
    // The person must see a paste, and its warnings, before readers do.
    if (this.body.isPasting) return;
    const content = this.content;
    const undescribed = content.pictures.findIndex(picture => picture.alt === undefined);
    if (this.uploads > 0) return this.showError(t('live.uploading'));
    if (undescribed >= 0) {
      this.form.querySelectorAll<HTMLElement>('.live-picture [required]')[undescribed]?.focus();
      return this.showError(t('live.needsAlt'));
    }
    if (!content.body && content.pictures.length === 0) {
      this.focus();
      return this.showError(t('live.empty'));
    }
    const maxBody = Number(this.form.dataset['maxBody']);
    if (content.body.length > maxBody) return this.showError(t('live.tooLong', maxBody));
    this.showError('');
    this.isSending = true;
    this.form.ariaBusy = 'true';
    try {
      await this.send(content);
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      this.showError(t('live.kept', error.message));
    } finally {
      this.isSending = false;
      this.form.ariaBusy = null;
    }
  }
}
