import { find } from '../page/dom';
import type { Session } from './session';

type Tab = 'details' | 'review' | 'actions' | 'original';

/** The side panel and its tabs. */
export class Panel {
  private readonly element = find('#panel');
  private readonly toggle = find('#toggle-panel');
  private readonly listeners: (() => void)[] = [];
  private readonly tabs = [...this.element.querySelectorAll('[role=tab]')].map(
    button => button.getAttribute('aria-controls') as Tab,
  );
  private tab: Tab;

  constructor(session: Session) {
    this.tab = session.draft.state === 'InReview' || session.draft.state === 'Returned' ? 'review' : 'details';
    this.toggle.onclick = () => (this.element.hidden ? this.open(this.tab).focus() : this.close());
    for (const [index, tab] of this.tabs.entries()) {
      find(`#tab-${tab}`).onclick = () => this.open(tab);
      find(`#tab-${tab}`).onkeydown = ({ key }) => {
        if (key !== 'ArrowLeft' && key !== 'ArrowRight') return;
        const step = (key === 'ArrowRight') === (document.dir === 'rtl') ? -1 : 1;
        this.open(this.tabs.at((index + step) % this.tabs.length) ?? tab).focus();
      };
    }
    this.element.addEventListener('keydown', ({ key }) => {
      if (key !== 'Escape') return;
      this.close();
      session.view.focus();
    });
  }

  /** Calls the listener whenever the panel opens. */
  onOpen(listener: () => void): void {
    this.listeners.push(listener);
  }

  /** Shows a tab, and returns its button. */
  open(tab: Tab): HTMLElement {
    this.tab = tab;
    for (const name of this.tabs) {
      find(`#${name}`).hidden = name !== tab;
      Object.assign(find(`#tab-${name}`), { ariaSelected: String(name === tab), tabIndex: name === tab ? 0 : -1 });
    }
    if (this.element.hidden) for (const listener of this.listeners) listener();
    this.element.hidden = false;
    this.toggle.ariaExpanded = 'true';
    return find(`#tab-${tab}`);
  }

  close(): void {
    this.element.hidden = true;
    this.toggle.ariaExpanded = 'false';
  }

  /** Closes the panel where it covers the text. */
  uncoverText(): void {
    if (getComputedStyle(find('#page')).visibility === 'hidden') this.close();
  }
}
