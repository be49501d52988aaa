import { find } from '../page/dom';
import { request, RequestError } from '../page/request';
import { t } from '../page/text';
import { toWallTime } from './fields';
import type { Draft } from './model';
import type { Panel } from './panel';
import { attempt, notify, type Session, setText } from './session';

const pauseMs = 1_000;

/** Binds the plan's fields, and the note above the text. They are saved apart from the text, so no save undoes them. */
export function bindPlan(session: Session, panel: Panel): void {
  const plan = find<HTMLDetailsElement>('#plan');
  const field = find<HTMLTextAreaElement>('textarea', plan);
  bindBrief(session, field);
  for (const input of plan.querySelectorAll('input')) bindDate(session, input);

  const note = find('#brief');
  find('button', note).onclick = () => {
    panel.open('review');
    plan.open = true;
    field.focus();
  };
  session.watch(({ brief, deadline }) => {
    note.hidden = !brief && !deadline;
    setText(find('[data-brief]', note), brief ?? '');
    setText(find('[data-deadline]', note), deadline ? t('plan.due', session.formatTime(deadline)) : '');
  });
}

function bindBrief(session: Session, field: HTMLTextAreaElement): void {
  let stored = '';
  let isEdited = false;
  let timer: number | undefined;
  let saving = Promise.resolve();

  async function send(): Promise<void> {
    if (!isEdited) return;
    const brief = field.value;
    try {
      const saved = await request<Draft>('PATCH', session.path, { brief, replacesBrief: stored });
      stored = saved.brief ?? '';
      isEdited = field.value !== brief;
      session.update(saved);
    } catch (error) {
      if (!(error instanceof RequestError) || error.status !== 409) throw error;
      stored = (await request<Draft>('GET', session.path)).brief ?? '';
      field.value = `${stored}\n\n${field.value}`;
      notify(t('plan.briefsJoined'));
      await send();
    }
  }
  const save = () => {
    clearTimeout(timer);
    // One at a time, because each names the brief that the one before has stored.
    saving = saving.then(send, send);
    attempt(() => saving);
  };
  field.oninput = () => {
    isEdited = true;
    clearTimeout(timer);
    timer = setTimeout(save, pauseMs);
  };
  field.onblur = save;
  addEventListener('beforeunload', event => {
    if (isEdited) event.preventDefault();
  });
  session.watch(({ brief = '' }) => {
    if (!isEdited && document.activeElement !== field) field.value = stored = brief;
  });
}

// A date passes through other valid dates while it is typed, and each would be mailed. So it is saved when it is left.
function bindDate(session: Session, input: HTMLInputElement): void {
  const name = input.name as 'plannedDay' | 'deadline';
  let isEdited = false;
  const save = () => {
    // A date that is half typed has an empty value, which would clear the stored one.
    if (!isEdited || input.validity.badInput) return;
    isEdited = false;
    const change = { [name]: input.value };
    attempt(() => session.send('PATCH', '', change));
  };
  input.oninput = () => (isEdited = true);
  input.onblur = save;
  input.onkeydown = ({ key }) => {
    if (key === 'Enter') save();
  };
  session.watch(draft => {
    if (isEdited || document.activeElement === input) return;
    const value = draft[name] ?? '';
    input.value = name === 'deadline' ? toWallTime(value, session.start.timeZone) : value;
  });
}
