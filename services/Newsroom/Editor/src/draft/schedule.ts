import { showDialog } from '../page/dialog';
import { find, h } from '../page/dom';
import { request } from '../page/request';
import { t } from '../page/text';
import type { Draft } from './model';
import { attempt, notify, type Session } from './session';

/** See DraftSchedule.cs. */
interface ScheduleState {
  state?: string;
  time?: string;
  stoppedTime?: string;
  endTime?: string;
}

// A colleague may change the schedule, and its time may come.
const refreshMs = 30_000;

/** Keeps the draft's schedule in sight, and offers to unschedule and to unpublish. */
export class Schedule {
  private readonly notice = find('#schedule');
  private readonly unpublish = find('#unpublish');
  private readonly quickFix = find<HTMLAnchorElement>('#open-fix');
  private known = '';
  private shown = '';
  private state: string | undefined;
  private requests = 0;
  private hasEarlierEdits: boolean;

  constructor(
    private readonly session: Session,
    private readonly onChange: () => void,
  ) {
    this.hasEarlierEdits = session.draft.state !== 'Published';
    session.watch(({ state, articleId, pageId }) => {
      if (this.known !== (this.known = `${state} ${articleId} ${pageId}`)) this.refresh();
    });
    setInterval(() => (document.hidden ? undefined : this.refresh()), refreshMs);
    addEventListener('focus', () => this.refresh());
    this.unpublish.onclick = () =>
      attempt(async () => {
        if (await showDialog('draft.unpublishQuestion', h('p', {}, t('draft.unpublishHelp')), ['draft.unpublish']))
          await this.takeBack('unpublish', 'draft.unpublished');
      });
  }

  /** The last known state stays while the server cannot be reached. */
  refresh(): void {
    this.load().catch(() => undefined);
  }

  /** Asks what is to become of a schedule. Resolves to whether it stops, or to null if the person cancels. */
  async askWhetherToStop(): Promise<boolean | null | undefined> {
    const { time } = await this.load();
    if (!time) return undefined;
    const help = h('p', {}, t('draft.scheduleHelp', this.session.formatTime(time)));
    const answers = [...(this.session.start.mayPublish ? ['draft.unschedule'] : []), 'draft.keepSchedule'];
    const answer = await showDialog('draft.scheduleQuestion', help, answers);
    return answer === '' ? null : answer === 'draft.unschedule';
  }

  private async load(): Promise<ScheduleState> {
    const number = ++this.requests;
    const { draft, path } = this.session;
    const isStored = draft.articleId ?? draft.pageId;
    const schedule = isStored ? await request<ScheduleState>('GET', `${path}/schedule`) : {};
    if (number === this.requests) this.show(schedule, this.session.draft);
    return schedule;
  }

  private show({ state, time, stoppedTime, endTime }: ScheduleState, draft: Draft): void {
    if (this.state && this.state !== state) this.onChange();
    this.state = state;
    const { mayPublish } = this.session.start;
    this.unpublish.hidden = !mayPublish || state !== 'published';
    this.quickFix.hidden = state !== 'published' || !draft.articleId || draft.isQuickFix === true;
    if (draft.articleId) this.quickFix.href = `/newsroom/articles/${draft.articleId}/fix`;
    const key = state === 'embargoed' ? 'draft.schedule.embargoed' : 'draft.schedule.change';
    const edits = draft.state === 'Published' ? '' : t('draft.schedule.edits');
    // Edits that were here before may be a colleague's. Those of this visit need no notice.
    if (draft.state === 'Published') this.hasEarlierEdits = false;
    const pending = this.hasEarlierEdits && !this.quickFix.hidden ? t('draft.schedule.pending') : '';
    const stopped = stoppedTime && t('draft.schedule.stopped', this.session.formatTime(stoppedTime));
    const start = time ? `${t(key, this.session.formatTime(time))} ${edits}` : (stopped ?? pending);
    const message = endTime ? `${start} ${t('draft.schedule.end', this.session.formatTime(endTime))}` : start;
    if (this.shown === (this.shown = message)) return;
    const onclick = () => attempt(() => this.takeBack('unschedule', 'draft.unscheduled'));
    const actions = [
      mayPublish && time ? h('button', { onclick }, t('draft.unschedule')) : '',
      this.quickFix.hidden ? '' : h('a', { className: 'button', href: this.quickFix.href }, t('draft.quickFix')),
    ];
    const className = stopped ? 'notice warn row' : 'notice row';
    const notice = h('div', { className }, h('span', {}, message), ...actions);
    this.notice.replaceChildren(message && notice);
  }

  private async takeBack(action: string, done: string): Promise<void> {
    await this.session.send('POST', `/${action}`);
    notify(t(done));
    this.onChange();
    await this.load();
    // The pressed button is gone now.
    this.session.view.focus();
  }
}
