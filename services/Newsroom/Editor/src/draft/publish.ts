import { find, h } from '../page/dom';
import { request, RequestError } from '../page/request';
import { t } from '../page/text';
import { focusTarget, isPending, waitForPending } from '../text';
import { readAlert, showAlert } from './alert';
import { DialogTexts, readChoices, readNote, writeChoices } from './dialogTexts';
import { readFrontHeadlines, showFrontHeadlines } from './fronts';
import type { Panel } from './panel';
import { type PublishReport, showReceipts } from './receipts';
import { attempt, describe, notify, type Session } from './session';
import { readSocialChoices } from './social';

const checkTimeoutMs = 30_000;

/** The publishing dialog. The server writes its form, see PublishForm.razor. */
export class PublishDialog {
  private readonly dialog = find<HTMLDialogElement>('#publish');
  private readonly texts: DialogTexts;

  constructor(
    private readonly session: Session,
    private readonly panel: Panel,
  ) {
    this.texts = new DialogTexts(session.outbox);
    find('#open-publish').onclick = () => this.open();
    this.dialog.onclick = ({ target }) => {
      const button = (target as Element).closest<HTMLElement>('[data-close], [data-target]');
      if (button) this.dialog.close();
      if (button?.dataset['target']) this.jump(button.dataset['target']);
    };
  }

  open(): void {
    if (document.querySelector('dialog[open]')) return;
    // Leaving a field of the panel enters its text.
    find('#open-publish').focus();
    this.showMessage(t('publish.checking'));
    this.dialog.showModal();
    attempt(
      () => this.load(),
      message => this.showMessage(message),
    );
  }

  private showMessage(message: string): void {
    const close = h('button', { className: 'plain', onclick: () => this.dialog.close() }, t('publish.back'));
    const actions = h('div', { className: 'row publish-actions' }, close);
    this.dialog.replaceChildren(h('p', { id: 'publish-title', role: 'alert' }, message), actions);
  }

  private async load(): Promise<HTMLFormElement> {
    if (isPending(this.session.view)) {
      this.showMessage(t('publish.waiting'));
      await waitForPending(this.session.view);
    }
    await this.session.flush(true);
    const response = await fetch(`/newsroom${this.session.path}/check`, {
      signal: AbortSignal.timeout(checkTimeoutMs),
    }).catch(() => Promise.reject(new Error(t('error.offline'))));
    if (!response.ok || response.redirected) {
      const problem = (await response.json().catch(() => ({}))) as { detail?: string };
      throw new Error(problem.detail ?? t('error.down'));
    }
    this.dialog.innerHTML = await response.text();
    const form = find<HTMLFormElement>('form', this.dialog);
    form.onchange = () => showChoice(form);
    form.oninput = () => {
      form.querySelector('[aria-invalid]')?.removeAttribute('aria-invalid');
      find('[role=alert]', form).hidden = true;
      this.texts.keep(form);
    };
    form.onsubmit = event => {
      event.preventDefault();
      void this.submit(form);
    };
    // A suggestion must not become the field's default, which stands for a time that the server already has.
    const time = form.querySelector<HTMLInputElement>('[data-suggested]');
    if (time?.dataset['suggested']) time.value = time.dataset['suggested'];
    this.texts.restore(form);
    showChoice(form);
    find('#publish-title').focus();
    return form;
  }

  private async submit(form: HTMLFormElement): Promise<void> {
    if (form.ariaBusy) return;
    form.ariaBusy = 'true';
    find('[role=alert]', form).hidden = true;
    const values = new FormData(form);
    try {
      if (this.session.start.mayPublish) {
        const report = await request<PublishReport>('POST', `${this.session.path}/publish`, createOrder(form, values));
        this.texts.clear();
        const { articleId, pageId } = report;
        if (report.outcome !== 'pending')
          this.session.update({ ...this.session.draft, articleId, pageId, state: 'Published' });
        if (!this.dialog.open) this.dialog.showModal();
        return showReceipts(this.dialog, this.session, report);
      }
      await this.session.send('PATCH', '', { state: 'InReview' });
      this.dialog.close();
      notify(t('publish.submitted'));
    } catch (error) {
      // The person has not seen what the server has now.
      const isOutdated = error instanceof RequestError && [409, 412, 422].includes(error.status);
      const shown = isOutdated ? await this.load().catch(() => form) : form;
      if (shown !== form) {
        restoreChoices(shown, values);
        for (const box of listNoteBoxes(shown))
          box.checked = listNoteBoxes(form).find(old => old.value === box.value)?.checked ?? true;
      }
      showError(shown, error);
    } finally {
      form.ariaBusy = null;
    }
  }

  private jump(target: string): void {
    const control = document.querySelector<HTMLElement>(`#details [name="${target}"]`);
    if (target === 'comments') return this.panel.open('review').focus();
    if (control) {
      this.panel.open('details');
      control.closest('details')?.setAttribute('open', '');
      return control.focus();
    }
    this.panel.uncoverText();
    focusTarget(this.session.view, target);
  }
}

function showError(form: HTMLFormElement, error: unknown): void {
  const notice = Object.assign(find('[role=alert]', form), { hidden: false, textContent: describe(error) });
  const field = error instanceof RequestError ? error.problem['field'] : undefined;
  const input = [...form.querySelectorAll('input')].find(one => one.name === field && one.required);
  (input ?? find('.publish-actions', form)).before(notice);
  input?.setAttribute('aria-invalid', 'true');
  input?.focus();
}

function showChoice(form: HTMLFormElement): void {
  const when = new FormData(form).get('when');
  for (const input of form.querySelectorAll<HTMLInputElement>('[name=time], [name=date]')) {
    input.required = when === (input.name === 'time' ? 'later' : 'earlier');
    find(`#publish-${input.name}`).hidden = !input.required;
  }
  showOvertaking(form, when === 'later');
  showMissedEnd(form, when === 'later');
  showFrontHeadlines(form, when !== 'later');
  showAlert(form);
  const button = form.querySelector<HTMLElement>('[data-now]');
  if (button) button.textContent = button.dataset[when === 'later' ? 'later' : 'now'] ?? '';
}

// A translation needs a confirmation for any time before its original's. Wall times of one zone sort as text.
function showOvertaking(form: HTMLFormElement, isLater: boolean): void {
  const notice = form.querySelector<HTMLElement>('#publish-ahead');
  if (!notice) return;
  const until = notice.dataset['until'] ?? '';
  notice.hidden = isLater && until !== '' && find<HTMLInputElement>('[name=time]', form).value >= until;
  find<HTMLInputElement>('input', notice).required = !notice.hidden;
}

function showMissedEnd(form: HTMLFormElement, isLater: boolean): void {
  for (const notice of form.querySelectorAll<HTMLElement>('[data-from]'))
    notice.hidden = !isLater || find<HTMLInputElement>('[name=time]', form).value < (notice.dataset['from'] ?? '');
}

const listNoteBoxes = (form: HTMLFormElement) => [...form.querySelectorAll<HTMLInputElement>('[name=keptNote]')];

function createOrder(form: HTMLFormElement, values: FormData) {
  const version = Number(form.dataset['version']);
  const time = form.querySelector<HTMLInputElement>('[name=time]');
  const confirmed = { version, overwrites: values.has('overwrites'), confirmsHolds: values.has('confirmsHolds') };
  // Only a static page has no time.
  if (!time) return { ...confirmed, isInFooter: values.has('isInFooter') };
  const isLater = values.get('when') === 'later';
  return {
    ...confirmed,
    firstPublished: values.get('when') === 'earlier' ? values.get('date') : null,
    // The field has no seconds, so sending an unchanged embargo back could bring it forward.
    time: isLater && time.value !== time.defaultValue ? time.value : null,
    liftsEmbargo: !isLater && time.defaultValue !== '',
    newsletter: values.get('newsletter') === '' ? null : values.get('newsletter'),
    alert: readAlert(form),
    social: readSocialChoices(form),
    frontHeadlines: isLater ? [] : readFrontHeadlines(form),
    removedNotes: listNoteBoxes(form).flatMap(box => (box.checked ? [] : [box.value])),
    note: readNote(form),
  };
}

function restoreChoices(form: HTMLFormElement, values: FormData): void {
  writeChoices(form, readChoices(values));
  for (const box of form.querySelectorAll<HTMLInputElement>('[name=isInFooter]'))
    box.checked = values.has(box.name);
  showChoice(form);
}
