import { find } from '../page/dom';
import { request } from '../page/request';
import { t } from '../page/text';
import type { Comments } from './comments';
import type { Draft, Person } from './model';
import type { Panel } from './panel';
import type { Schedule } from './schedule';
import { attempt, notify, type Session } from './session';

// The steps that are offered in each state.
const nextStates: Record<Draft['state'], Draft['state'][]> = {
  Draft: ['InReview', 'Ready', 'Binned'],
  InReview: ['Returned', 'Ready', 'Draft', 'Binned'],
  Returned: ['InReview', 'Ready', 'Binned'],
  Ready: ['Returned', 'Draft', 'Binned'],
  Published: [],
  Binned: [],
};

/** Binds the panel's buttons for the state, the assignee, duplicating, translating, and the links to the histories. */
export function bindReview(session: Session, panel: Panel, schedule: Schedule, comments: Comments): void {
  const buttons = [...document.querySelectorAll<HTMLElement>('#panel [data-state]')];
  for (const button of buttons)
    button.onclick = () =>
      attempt(async () => {
        const { state } = button.dataset;
        const isSetBack = state === 'Binned' || state === 'Returned';
        const stopsSchedule = isSetBack ? await schedule.askWhetherToStop() : undefined;
        if (stopsSchedule === null) return;
        // It is the reason for the step.
        if (!(await comments.sendTyped())) return;
        await session.send('PATCH', '', { state, stopsSchedule });
        if (state === 'Binned') return location.assign('/newsroom');
        notify(t(`state.${session.draft.state}`));
        // The pressed button is hidden now.
        panel.open('review').focus();
      });

  const assignee = find<HTMLSelectElement>('#assignee');
  let people: Person[] = [];
  let shown = '';
  const showAssignee = ({ assigneeName = '' }: Draft) => {
    const assigneeId = session.outbox.readField('assigneeId') ?? '';
    const options = new Map([['', t('draft.nobody')], ...people.map(({ id, name }) => [id, name] as const)]);
    if (!options.has(assigneeId)) options.set(assigneeId, assigneeName);
    const next = JSON.stringify([assigneeId, ...options]);
    if (next !== shown)
      assignee.replaceChildren(...[...options].map(([id, name]) => new Option(name, id, false, id === assigneeId)));
    shown = next;
  };
  assignee.onchange = () => {
    session.outbox.writeField('assigneeId', assignee.value);
    shown = '';
  };
  panel.onOpen(() =>
    attempt(async () => {
      people = await request('GET', `${session.path}/assignees`);
      showAssignee(session.draft);
      comments.setPeople(people);
    }),
  );

  find('#duplicate').onclick = () =>
    attempt(async () => {
      await session.flush();
      location.assign(`/newsroom/drafts/${(await request<Draft>('POST', `${session.path}/copy`)).id}`);
    });
  find<HTMLAnchorElement>('#versions').href = `/newsroom${session.path}/versions`;
  const translations = [...document.querySelectorAll<HTMLElement>('[data-translate]')];
  for (const button of translations)
    button.onclick = () =>
      attempt(async () => {
        await session.flush();
        const order = { articleId: session.draft.articleId, translateTo: button.dataset['translate'] };
        location.assign(`/newsroom/drafts/${(await request<Draft>('POST', '/drafts', order)).id}`);
      });
  const history = find<HTMLAnchorElement>('#history');
  session.watch(draft => {
    for (const button of buttons)
      button.hidden = !nextStates[draft.state].some(next => next === button.dataset['state']);
    for (const control of [history, ...translations]) control.hidden = !draft.articleId;
    if (draft.articleId) history.href = `/newsroom/articles/${draft.articleId}`;
    showAssignee(draft);
  });
}
