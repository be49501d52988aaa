import { find, h } from '../page/dom';
import { request, type RequestError } from '../page/request';
import { t } from '../page/text';
import type { Draft } from './model';
import type { SaveStatus } from './saver';
import { attempt, notify, type Session, setText } from './session';

interface StoredState {
  state?: string;
  plans?: number;
  stoppedPlans?: number;
  article?: { isRetracted: boolean };
}

// By the state of a draft, or that of its article.
const tones: Record<string, string | undefined> = {
  InReview: 'info',
  Returned: 'warn',
  Ready: 'good',
  Binned: 'bad',
  published: 'good',
  embargoed: 'info',
  killed: 'bad',
};

/** The state of the review and of the saving, in the top bar and the alert below it. */
export class Bar {
  private readonly status = find('#status');
  private readonly alert = find('#alert');
  private shownAlert = '';
  private error: RequestError | undefined;
  private wasOffline = false;
  private shownState = '';

  constructor(private readonly session: Session) {
    session.watch(draft => this.showDraft(draft));
  }

  showStatus(status: SaveStatus, error: RequestError | undefined): void {
    const isOffline = error !== undefined && (error.status === 0 || error.status >= 502) && error.status !== 507;
    if (this.status.dataset['status'] !== status) this.status.dataset['status'] = status;
    setText(this.status, t(`draft.status.${isOffline && status === 'device' ? 'offline' : status}`));
    if (isOffline && status !== 'saved' && !this.wasOffline) {
      notify(t(status === 'device' ? 'draft.offline' : 'draft.noDevice'));
      this.wasOffline = true;
    } else if (!error && status === 'saved' && this.wasOffline) {
      notify(t('draft.online'));
      this.wasOffline = false;
    }
    this.error = isOffline ? undefined : error;
    this.showAlert();
  }

  /** Shows a message about the saving, which the news that the connection is back must not replace. */
  tell(message: string): void {
    this.wasOffline = false;
    notify(message);
  }

  private showDraft(draft: Draft): void {
    if (this.shownState !== `${draft.state} ${draft.articleId ?? draft.pageId}`) this.showState(draft);
    const isSubmitted = !this.session.start.mayPublish && (draft.state === 'InReview' || draft.state === 'Ready');
    find('#open-publish').classList.toggle('primary', !isSubmitted);
    const title = document.title.replace(/^.*(?= · )/s, () => draft.headline || t('draft.untitled'));
    if (title !== document.title) document.title = title;
    this.showAlert();
  }

  /** Shows the step of the review, or the state of the article. */
  showState({ state, articleId, pageId }: Draft): void {
    const storedId = articleId ?? pageId;
    const shown = (this.shownState = `${state} ${storedId}`);
    const show = (key: string, tone = '') =>
      Object.assign(find('#state'), { textContent: t(key), className: `badge ${tone}` });
    show(state === 'Draft' && storedId ? 'draft.edits' : `state.${state}`, tones[state]);
    if (!storedId) return;
    const path = articleId ? `/articles/${articleId}` : `${this.session.path}/schedule`;
    request<StoredState>('GET', path).then(
      article => {
        if (shown !== this.shownState || !article.state) return;
        const isOnSite = article.state === 'published' || article.state === 'embargoed';
        if (this.session.start.mayPublish)
          setText(find('#open-publish'), t(isOnSite ? 'publish.update' : 'publish.open'));
        // The step of the review matters more, unless readers do not get the article.
        if (state !== 'Published' && (state !== 'Draft' || isOnSite)) return;
        const isPlanned = (article.plans ?? 0) > (article.stoppedPlans ?? 0);
        if (article.state === 'published' && article.article?.isRetracted) show('publish.kind.Retraction', 'bad');
        else if (article.state === 'published' && isPlanned) show('draft.article.planned', 'info');
        else show(`draft.article.${article.state}`, tones[article.state]);
      },
      // The draft's own state stays, which is true too.
      () => undefined,
    );
  }

  private showAlert(): void {
    const isKept = this.status.dataset['status'] === 'device';
    const message = this.error
      ? `${this.error.message} ${isKept ? t('draft.kept') : ''}`
      : this.session.draft.state === 'Binned'
        ? t('draft.binned')
        : '';
    if (message === this.shownAlert) return;
    this.shownAlert = message;
    const restore = () => attempt(() => this.session.send('PATCH', '', { state: 'Draft' }));
    const action = !this.error
      ? h('button', { onclick: restore }, t('draft.restore'))
      : this.error.status === 401
        ? h('a', { className: 'button', href: '/newsroom/sign-in', target: '_blank' }, t('draft.signIn'))
        : '';
    this.alert.replaceChildren(message && h('div', { className: 'notice bad row' }, h('span', {}, message), action));
  }
}
