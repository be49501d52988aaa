// The editor's page: joins the text editor, the saving, the side panel and the dialogs.
import { search } from 'prosemirror-search';
import { Bar } from './draft/bar';
import { Comments } from './draft/comments';
import { createDownload } from './draft/downloads';
import { bindFields } from './draft/fields';
import { bindFind } from './draft/find';
import { Journal } from './draft/journal';
import { createId } from './draft/model';
import { bindOriginal } from './draft/original';
import { UnfinishedOrder } from './draft/order';
import { Panel } from './draft/panel';
import { cursors, showColleagues } from './draft/presence';
import { bindPlan } from './draft/plan';
import { bindPreview } from './draft/preview';
import { PublishDialog } from './draft/publish';
import { bindRecordings, createRecordingHost } from './draft/recordings';
import { bindRelated } from './draft/related';
import { Confirmed, Replica, unsentSteps } from './draft/replica';
import { bindReview } from './draft/review';
import { Saver } from './draft/saver';
import { Schedule } from './draft/schedule';
import { attempt, notify, Session, setText, type Start } from './draft/session';
import { searchArticles, suggestSections } from './draft/site';
import { pickFiles, pickMedia } from './library/picker';
import { uploadPicture } from './library/picture-upload';
import { transfer } from './library/transfer';
import { find } from './page/dom';
import { request } from './page/request';
import { t } from './page/text';
import { proposeTimeZone } from './page/zone';
import { openPalette } from './palette';
import { countWords, createTextEditor, type Download, focusTarget, isPending, type TextHost } from './text';

const countDelayMs = 500;
const pageTexts: Record<string, string | undefined> = {
  'text.headline': 'draft.pageTitle',
  'text.bodyPlaceholder': 'draft.pageText',
};

async function openEditor(): Promise<void> {
  const start = JSON.parse(find('#page').dataset['start'] ?? '') as Start;
  proposeTimeZone();
  const tab = createId();
  const journal = await Journal.open(start.personId, start.draft.id, tab);
  const leftovers = await journal.listOthers();
  const confirmed = Confirmed.fromServer(start);

  const toDownload = (file: Parameters<typeof createDownload>[0]): Download =>
    createDownload(file, start.siteUrl, view.state.doc.attrs['language']);
  const host: TextHost = {
    t: (key, values) => t((start.draft.isPage && pageTexts[key]) || key, values),
    notify,
    accessLevel: document.querySelector<HTMLElement>('#access')?.dataset['default'],
    upload: uploadPicture,
    uploadDocument: async file => toDownload({ ...(await transfer(file)), fileName: file.name }),
    pickPictures: isMultiple => pickFiles('picture', isMultiple),
    pickDocument: () => pickMedia('document').then(picked => picked && toDownload(picked)),
    recordings: start.draft.isPage ? undefined : createRecordingHost(start),
    clean: paste => request('POST', '/clean', paste),
    readChart: (html, language) => request('POST', '/chart', { html, language }),
    searchArticles: words => searchArticles(start.siteUrl, words),
    comment: (from, to) => comments.begin(from, to),
  };
  let countTimer: number | undefined;
  const view = createTextEditor(find('#text'), {
    doc: confirmed.doc,
    plugins: [unsentSteps, cursors, search()],
    host,
    onTransaction(transaction) {
      if (!transaction.docChanged && !transaction.getMeta('reset')) return;
      if (transaction.docChanged && !transaction.getMeta('remote')) saver.record(transaction);
      comments.follow(transaction);
      showFields();
      countTimer ??= setTimeout(showWords, countDelayMs);
    },
  });

  const session: Session = new Session(start, view, withSnapshot => saver.flush(withSnapshot));
  const replica = new Replica(view, confirmed, session.outbox);
  const bar = new Bar(session);
  const saver = new Saver(session.path, tab, replica, session.outbox, journal, {
    notify: message => bar.tell(message),
    getCursor: () => view.state.selection.head,
    showStatus: (status, error) => bar.showStatus(status, error),
    showDraft(draft, colleagues) {
      session.update(draft);
      if (colleagues) showColleagues(view, replica, colleagues);
    },
  });
  const panel = new Panel(session);
  const comments: Comments = new Comments(session, panel);
  const publishing = new PublishDialog(session, panel);
  const displays = [bindFields(session)];
  if (!start.draft.isPage) displays.push(bindRecordings(view, host), bindRelated(view, start.draft.articleId));
  const showFields = () => displays.forEach(display => display());
  const schedule = new Schedule(session, () => bar.showState(session.draft));
  const order = new UnfinishedOrder(session, () => schedule.refresh());
  find('#publish').onclose = () => {
    bar.showState(session.draft);
    order.refresh();
    schedule.refresh();
  };
  const openFind = bindFind(view);
  find('#open-find').onclick = () => {
    panel.uncoverText();
    openFind();
  };
  bindReview(session, panel, schedule, comments);
  bindPlan(session, panel);
  bindPreview(session);
  if (!start.draft.isPage) panel.onOpen(() => attempt(suggestSections));
  if (document.querySelector('#original')) bindOriginal(session, panel);

  function showWords(): void {
    countTimer = undefined;
    setText(find('#words'), t('draft.words', countWords(view.state.doc)));
  }

  bindShortcuts(saver, publishing);
  guardLeaving(saver, () => isPending(view));
  showFields();
  showWords();
  saver.start(leftovers);
  if (start.draft.headline === '') focusTarget(view, 'headline');
  const isMentioned = start.draft.comments.some(one => !one.isResolved && one.waitsFor?.includes(start.personId));
  if (start.draft.state === 'InReview' || start.draft.state === 'Returned' || isMentioned) {
    panel.open('review');
    panel.uncoverText();
  }
}

function bindShortcuts(saver: Saver, publishing: PublishDialog): void {
  addEventListener('keydown', event => {
    if (!(event.ctrlKey || event.metaKey) || event.altKey || event.defaultPrevented) return;
    if (event.code === 'KeyS') attempt(() => saver.flush().then(() => notify(find('#status').textContent)));
    else if (event.code === 'KeyK') openPalette();
    else if (event.code === 'Period') find('#toggle-panel').click();
    else if (event.code === 'KeyF' && event.shiftKey) find('#open-find').click();
    else if (event.code === 'KeyP' && event.shiftKey) find('#open-preview').click();
    else if (event.key === 'Enter' && event.shiftKey) publishing.open();
    else return;
    event.preventDefault();
  });
}

// Text that is only on this device reaches colleagues when the draft is next opened here, which may be never.
function guardLeaving(saver: Saver, isUploading: () => boolean): void {
  addEventListener('beforeunload', event => (saver.hasUnsent || isUploading() ? event.preventDefault() : undefined));
  addEventListener('click', event => {
    const link = (event.target as Element).closest<HTMLAnchorElement>('a.button:not([target])');
    if (!link || !saver.hasUnsent || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    const leave = () => location.assign(link.href);
    saver.flush().then(leave, leave);
  });
}

attempt(openEditor);
