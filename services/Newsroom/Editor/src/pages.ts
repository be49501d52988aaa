// Puts the articles' editor on the form of a static page. The form is sent as it would be without this script.
import { searchArticles } from './draft/site';
import { pickMedia } from './library/picker';
import { uploadPicture } from './library/picture-upload';
import { find, h } from './page/dom';
import { request } from './page/request';
import { t } from './page/text';
import { type Article, createTextEditor, focusTarget, parseArticle, serializeArticle } from './text';

const noticeMs = 8_000;

// The editor speaks of articles.
const ownTexts: Record<string, string | undefined> = {
  'text.article': 'pages.script.text',
  'text.headline': 'pages.script.title',
};

const form = find<HTMLFormElement>('#page');
const place = find('#text');
const field = (name: string) => find<HTMLInputElement>(`[name="${name}"]`, find('.urls-edit'));
const language = field('language');
const base: Article = {
  headline: field('title').value,
  standfirst: field('standfirst').value,
  body: field('body').value,
  language: language.value || language.placeholder,
  pictures: JSON.parse(place.dataset['pictures'] ?? '[]') as NonNullable<Article['pictures']>,
};
let hasChanges = place.dataset['unsaved'] !== undefined;

function notify(message: string): void {
  const notice = h('p', { className: 'notice', dir: 'auto' }, message);
  find('#status').replaceChildren(notice);
  setTimeout(() => notice.remove(), noticeMs);
}

const view = createTextEditor(place, {
  doc: parseArticle(base),
  plugins: [],
  host: {
    t: (key, ...values) => t(ownTexts[key] ?? key, ...values),
    notify,
    upload: uploadPicture,
    pickPicture: () => pickMedia('picture'),
    clean: paste => request('POST', '/clean', paste),
    searchArticles: words => searchArticles(place.dataset['site'] ?? '', words),
  },
  onTransaction(transaction) {
    hasChanges ||= transaction.docChanged;
  },
});
find('#plain').hidden = true;
if (!base.headline) focusTarget(view, 'headline');

language.onchange = () =>
  view.dispatch(view.state.tr.setDocAttribute('language', language.value || language.placeholder));
form.oninput = () => (hasChanges = true);
form.onsubmit = () => {
  const page = serializeArticle(view.state.doc, base);
  field('title').value = page.headline ?? '';
  field('standfirst').value = page.standfirst ?? '';
  field('body').value = page.body ?? '';
  field('pictures').value = JSON.stringify(page.pictures ?? []);
  hasChanges = false;
};
addEventListener('beforeunload', event => (hasChanges ? event.preventDefault() : undefined));
addEventListener('keydown', event => {
  if (!(event.ctrlKey || event.metaKey) || event.code !== 'KeyS') return;
  event.preventDefault();
  form.requestSubmit();
});
