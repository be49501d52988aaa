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
}

// A colleague may change the schedule, and its time may come.
const refreshMs = 30_000;

/** Keeps the draft's schedule in sight, and offers to unschedule and to unpublish. */
export class Schedule {
  private readonly notice = find('#schedule');
  private readonly unpublish = find('#unpublish');
  private known = '';
  private shown = '';
  private requests = 0;

  constructor(
    private readonly session: Session,
    private readonly onChange: () => void,
  ) {
    session.watch(({ state, articleId }) => {
      if (this.known !== (this.known = `${state} ${articleId}`)) this.refresh();
    });
    setInterval(() => (document.hidden ? undefined : this.refresh()), refreshMs);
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
    const schedule = draft.articleId ? await request<ScheduleState>('GET', `${path}/schedule`) : {};
    if (number === this.requests) this.show(schedule, this.session.draft);
    return schedule;
  }

  private show({ state, time }: ScheduleState, draft: Draft): void {
    const { mayPublish } = this.session.start;
    this.unpublish.hidden = !mayPublish || state !== 'published';
    const key = state === 'embargoed' ? 'draft.schedule.embargoed' : 'draft.schedule.change';
    const edits = draft.state === 'Published' ? '' : t('draft.schedule.edits');
    const message = time ? `${t(key, this.session.formatTime(time))} ${edits}` : '';
    if (this.shown === (this.shown = message)) return;
    const onclick = () => attempt(() => this.takeBack('unschedule', 'draft.unscheduled'));
    const action = mayPublish ? h('button', { onclick }, t('draft.unschedule')) : '';
    this.notice.replaceChildren(message && h('div', { className: 'notice row' }, h('span', {}, message), action));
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
