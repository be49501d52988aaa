import { find } from '../page/dom';
import { t } from '../page/text';
import { toWallTime } from './fields';
import type { Draft } from './model';
import type { Panel } from './panel';
import { attempt, type Session, setText } from './session';

type Control = HTMLInputElement | HTMLTextAreaElement;

const pauseMs = 1_000;

/** Binds the plan's fields, and the note above the text. They are saved apart from the text, so neither undoes the other. */
export function bindPlan(session: Session, panel: Panel): void {
  const plan = find<HTMLDetailsElement>('#plan');
  for (const control of plan.querySelectorAll<Control>('[name]')) bindField(session, control);

  const note = find('#brief');
  find('button', note).onclick = () => {
    panel.open('review');
    plan.open = true;
    find('textarea', plan).focus();
  };
  session.watch(({ brief, deadline }) => {
    note.hidden = !brief && !deadline;
    setText(find('[data-brief]', note), brief ?? '');
    setText(find('[data-deadline]', note), deadline ? t('plan.due', session.formatTime(deadline)) : '');
  });
}

function bindField(session: Session, control: Control): void {
  const name = control.name as 'brief' | 'plannedDay' | 'deadline';
  let isEdited = false;
  let timer: number | undefined;
  const show = (draft: Draft) => {
    if (isEdited || document.activeElement === control) return;
    const value = draft[name] ?? '';
    control.value = name === 'deadline' ? toWallTime(value, session.start.timeZone) : value;
  };
  const save = async () => {
    clearTimeout(timer);
    // A date that is half typed has an empty value, which would clear the stored one.
    if (!isEdited || control.validity.badInput) return;
    const { value } = control;
    // A rejected date gives way to the stored one. The words of a brief stay, to be sent again.
    isEdited = name === 'brief';
    await session.send('PATCH', '', { [name]: value });
    if (control.value === value) isEdited = false;
  };
  control.oninput = () => {
    isEdited = true;
    clearTimeout(timer);
    // A date passes through other valid dates while it is typed, and each would be mailed to the assignee.
    if (name === 'brief') timer = setTimeout(() => attempt(save), pauseMs);
  };
  control.onblur = () => attempt(save);
  control.onkeydown = ({ key }) => {
    if (key === 'Enter' && name !== 'brief') attempt(save);
  };
  addEventListener('beforeunload', event => {
    if (isEdited) event.preventDefault();
  });
  session.watch(show);
}
