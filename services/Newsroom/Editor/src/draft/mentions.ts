import { find, h } from '../page/dom';
import type { Person } from './model';

const maxSuggestions = 6;

/** Offers the names that fit what follows an @ before the cursor. The server finds the mentions in the text. */
export function suggestMentions(input: HTMLTextAreaElement, listPeople: () => Person[]): void {
  const list = find('#mentions');
  const update = () => {
    const end = input.selectionStart;
    const typed = /(?<![\p{L}\p{N}])@([^@\n]*)$/u.exec(input.value.slice(0, end))?.[1];
    const fitting = typed === undefined ? [] : listPeople().filter(({ name }) => fits(name, typed));
    const buttons = fitting.slice(0, maxSuggestions).map(({ name }) => {
      const onclick = () => {
        input.setRangeText(`${name} `, end - (typed?.length ?? 0), end, 'end');
        input.focus();
        input.dispatchEvent(new Event('input'));
      };
      return h('button', { type: 'button', onclick }, h('bdi', {}, name));
    });
    list.replaceChildren(...buttons);
    list.hidden = buttons.length === 0;
  };
  input.addEventListener('input', update);
  input.form?.addEventListener('reset', () => (list.hidden = true));
}

function fits(name: string, typed: string): boolean {
  return ` ${name.toLocaleLowerCase()}`.includes(` ${typed.toLocaleLowerCase()}`);
}
