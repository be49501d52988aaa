import { find } from '../page/dom';
import { t } from '../page/text';
import { bindText } from './fields';
import type { PlanField } from './outbox';
import type { Panel } from './panel';
import { type Session, setText } from './session';

/** Binds the plan's fields, and the note above the text. */
export function bindPlan(session: Session, panel: Panel): void {
  const plan = find<HTMLDetailsElement>('#plan');
  const field = find<HTMLTextAreaElement>('textarea', plan);
  const { outbox, start } = session;
  session.watch(
    bindText(
      field,
      start.timeZone,
      () => outbox.readField('brief'),
      brief => outbox.writeField('brief', brief as string),
    ),
  );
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

// A date passes through other valid dates while it is typed, and each would be mailed. So it is sent when it is left.
function bindDate(session: Session, input: HTMLInputElement): void {
  const { outbox } = session;
  const name = input.name as PlanField;
  let isEdited = false;
  const write = () => {
    // A date that is half typed has an empty value, which would clear the stored one.
    if (!input.validity.badInput) outbox.writeField(name, input.value, true);
  };
  const enter = () => {
    if (!isEdited) return;
    isEdited = false;
    // Emptying the last part of a date fires no event.
    write();
    outbox.release();
  };
  input.oninput = () => {
    isEdited = true;
    write();
  };
  input.onblur = enter;
  input.onkeydown = ({ key }) => {
    if (key === 'Enter') enter();
  };
  session.watch(() => {
    const value = outbox.readField(name) ?? '';
    if (!isEdited && input.value !== value) input.value = value;
  });
}
