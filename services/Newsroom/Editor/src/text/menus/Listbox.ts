import { isComposing } from '../../page/keys';
import { create, setAttributes } from '../dom';
import { createIcon, type Icon } from '../icons';

export interface Choice {
  label: string;
  icon?: Icon;
  /** A shortcut or a URL, beside the label. */
  hint?: string;
  run(): void;
}

let listCount = 0;

/** A list of choices that is steered from another element, which keeps the focus. */
export class Listbox {
  readonly dom: HTMLElement;
  private choices: Choice[] = [];
  private active = -1;

  constructor(
    label: string,
    private readonly owner: HTMLElement,
  ) {
    const id = `text-list-${++listCount}`;
    this.dom = create('div', { id, class: 'text-list', role: 'listbox', tabindex: '0', 'aria-label': label });
    this.dom.hidden = true;
    this.dom.addEventListener('mousedown', event => event.preventDefault());
  }

  /** Shows choices; none hides the list. With `active` -1, Enter chooses nothing until an arrow key is pressed. */
  show(choices: Choice[], active = 0): void {
    this.choices = choices;
    this.dom.hidden = choices.length === 0;
    this.dom.replaceChildren(...choices.map((choice, index) => this.createOption(choice, index)));
    setAttributes(this.owner, { 'aria-controls': this.dom.hidden ? null : this.dom.id });
    this.activate(active);
    this.dom.scrollTop = 0;
  }

  /** Returns whether the key was one of the list's. */
  handleKey(event: KeyboardEvent): boolean {
    const { key } = event;
    const [count, choice] = [this.choices.length, this.choices[this.active]];
    if (count === 0 || isComposing(event)) return false;
    if (key === 'Enter' && choice) {
      choice.run();
    } else if (key === 'ArrowDown' || key === 'ArrowUp') {
      this.activate(key === 'ArrowDown' ? (this.active + 1) % count : (Math.max(this.active, 0) + count - 1) % count);
      this.dom.children[this.active]?.scrollIntoView({ block: 'nearest' });
    } else {
      return false;
    }
    return true;
  }

  private createOption(choice: Choice, index: number): HTMLElement {
    const option = create('div', { id: `${this.dom.id}-${index}`, role: 'option' }, create('bdi', {}, choice.label));
    if (choice.icon) option.prepend(createIcon(choice.icon));
    if (choice.hint) option.append(create('small', { dir: 'ltr', 'aria-hidden': 'true' }, choice.hint));
    option.addEventListener('click', () => choice.run());
    option.addEventListener('mousemove', () => this.activate(index));
    return option;
  }

  private activate(active: number): void {
    this.active = active;
    const options = [...this.dom.children];
    options.forEach((option, index) => setAttributes(option, { 'aria-selected': `${index === active}` }));
    setAttributes(this.owner, { 'aria-activedescendant': options[active]?.id ?? null });
  }
}
