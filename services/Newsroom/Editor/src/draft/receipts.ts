import { h } from '../page/dom';
import { request } from '../page/request';
import { locale, t } from '../page/text';
import { type Session, setText } from './session';

/** The response to publishing, see PublishReport.cs. */
export interface PublishReport {
  articleId?: string;
  pageId?: string;
  /** The path of a static page. */
  url?: string;
  headline: string;
  outcome: string;
  time?: string;
  notice?: string;
}

const steps = ['stored', 'visible', 'indexed'] as const;
const pollMs = 400;

type Receipts = Partial<Record<(typeof steps)[number] | 'path' | 'state', string>> & { waiting: number };

/** Shows the outcome in the dialog. It says "published" only when readers' pages show the article. */
export function showReceipts(dialog: HTMLDialogElement, session: Session, report: PublishReport): void {
  const isComing = !report.pageId && (report.outcome === 'published' || report.outcome === 'accepted');
  const name = (outcome: string) => t(`publish.outcome.${outcome}`, report.time ? session.formatTime(report.time) : '');
  const title = h(
    'h2',
    { id: 'publish-title', tabIndex: -1, ariaLive: 'polite' },
    name(isComing ? 'accepted' : report.outcome),
  );
  const rows = steps.map(step => {
    const time = h('span', { className: 'quiet' }, t('publish.receipt.waiting'));
    return { step, time, row: h('li', {}, h('span', {}, t(`publish.receipt.${step}`)), time) };
  });
  const page = h('a', { className: 'button primary', target: '_blank', hidden: true }, t('publish.view'));
  if (report.url) Object.assign(page, { href: report.url, hidden: false });
  // An owner who has come from the legal pages has more of them to write.
  const back = new URLSearchParams(location.search).has('legal')
    ? h('a', { className: 'button', href: '/newsroom/legal' }, t('publish.toLegal'))
    : h('a', { className: 'button', href: '/newsroom' }, t('publish.desk'));
  const isLive = session.view.state.doc.attrs['kind'] === 'Live' && isComing;
  dialog.replaceChildren(
    h(
      'div',
      { className: 'stack' },
      title,
      h('p', { className: 'publish-headline', dir: 'auto' }, report.headline),
      report.notice ? h('p', { className: 'notice warn', dir: 'auto' }, report.notice) : '',
      isComing ? h('ul', { className: 'receipts' }, ...rows.map(({ row }) => row)) : '',
      h(
        'div',
        { className: 'row publish-actions' },
        h('button', { className: 'plain', onclick: () => dialog.close() }, t('publish.back')),
        isLive ? h('a', { className: 'button', href: `/newsroom/live/${report.articleId}` }, t('publish.posts')) : back,
        page,
      ),
    ),
  );
  title.focus();

  const poll = async () => {
    const receipts = await request<Receipts>('GET', `/articles/${report.articleId}`).catch(() => undefined);
    if (receipts?.waiting === 0) {
      if (receipts.state === 'embargoed') return setText(title, name('scheduled'));
      if (receipts.state && receipts.state !== 'published') return setText(title, name(receipts.state));
      for (const { step, time, row } of rows) {
        const done = receipts[step];
        row.className = done ? 'done' : '';
        if (done)
          setText(
            time,
            new Date(done).toLocaleTimeString(locale, {
              timeZone: session.start.timeZone,
              hourCycle: 'h23',
            }),
          );
      }
      if (receipts.visible) {
        setText(title, name('published'));
        Object.assign(page, { href: receipts.path, hidden: false });
      }
      if (steps.every(step => receipts[step])) return;
    }
    if (dialog.open && title.isConnected) setTimeout(() => void poll(), pollMs);
  };
  if (isComing) void poll();
}
