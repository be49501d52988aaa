import { find, h } from '../page/dom';
import { loadFragment } from '../page/fragment';
import { t } from '../page/text';
import type { Panel } from './panel';
import { attempt, type Session } from './session';

/** Shows the original beside a translation, and says above the text what has become of it. */
export function bindOriginal(session: Session, panel: Panel): void {
  const [pane, alert] = [find('#original'), find('#original-alert')];
  const load = async () => {
    pane.replaceChildren(await loadFragment(`${session.path}/original`));
    const change = pane.querySelector('[data-change] p')?.textContent;
    const show = h('button', { onclick: () => panel.open('original').focus() }, t('translate.show'));
    alert.replaceChildren(change ? h('div', { className: 'notice warn row' }, h('span', {}, change), show) : '');
  };
  pane.onclick = ({ target }) => {
    const button = (target as Element).closest<HTMLElement>('[data-version], [data-keep-free]');
    if (!button) return;
    const version = button.dataset['version'];
    const confirmed = version ? { version: Number(version) } : { isKeptFree: true };
    const { view } = session;
    const link = { ...(view.state.doc.attrs['translationOf'] as object), ...confirmed };
    view.dispatch(view.state.tr.setDocAttribute('translationOf', link).setMeta('addToHistory', false));
    pane.focus();
    attempt(() => session.flush(true).then(load));
  };
  attempt(load);
  if (session.draft.articleId) return;
  panel.open('original');
  panel.uncoverText();
}
