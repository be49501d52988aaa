// Loads an article's comments below it when the reader comes near, and keeps typed text while the tab is open. Without
// this script, the link leads to their page.

const sentKey = 'comments.sent';

/**
 * Keeps the texts of a form, so that a link or an outage does not cost them.
 * @param {HTMLFormElement} form
 */
function keepTexts(form) {
  const key = `comments ${form.getAttribute('action')} ${new FormData(form).get('reply')}`;
  const fields = [...form.querySelectorAll('textarea')];
  const save = () => sessionStorage.setItem(key, JSON.stringify(fields.map(field => field.value)));
  const kept = /** @type {string[]} */ (JSON.parse(sessionStorage.getItem(key) ?? '[]'));
  fields.forEach((field, index) => (field.value ||= kept[index] ?? ''));
  form.addEventListener('input', save);
  form.addEventListener('submit', () => sessionStorage.setItem(sentKey, key));
}

/**
 * The thread on one of its pages; null if it cannot be loaded.
 * @param {string} path
 */
async function fetchThread(path) {
  const url = new URL(path, location.href);
  // A gift link opens the comments too.
  const gift = new URLSearchParams(location.search).get('gift');
  if (gift) url.searchParams.set('gift', gift);
  const response = await fetch(url, { signal: AbortSignal.timeout(15_000) }).catch(() => null);
  if (!response?.ok) return null;
  // A whole document would try to apply its styles, which the security policy reports.
  const page = document.createElement('template');
  page.innerHTML = await response.text();
  return /** @type {HTMLElement | null} */ (page.content.querySelector('[data-thread]'));
}

/**
 * Puts the form in place of the link to it. A mirror takes no comments, and keeps the link.
 * @param {HTMLElement} thread
 * @param {string} version The version of the article that the reader has.
 */
function showForm(thread, version) {
  const template = thread.querySelector('template');
  if (!template || thread.dataset.mirrors?.split(' ').includes(location.hostname)) return;
  for (const element of thread.querySelectorAll('[data-write]')) element.remove();
  template.replaceWith(template.content);
  thread.querySelector('[name=version]')?.setAttribute('value', version);
}

/**
 * @param {HTMLElement} thread
 * @param {MouseEvent} event
 */
async function turnPage(thread, event) {
  const link = /** @type {Element} */ (event.target).closest('nav a');
  if (!(link instanceof HTMLAnchorElement) || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  const next = await fetchThread(link.href);
  if (!next) return location.assign(link.href);
  // The form stays, with whatever the reader has typed.
  const parts = ':scope > :is(.comments-featured, ol, nav)';
  for (const part of thread.querySelectorAll(parts)) part.remove();
  thread.append(...next.querySelectorAll(parts));
  thread.querySelector('h2')?.focus();
}

/** @param {HTMLAnchorElement} link */
async function show(link) {
  const thread = await fetchThread(link.href);
  if (!thread) return;
  showForm(thread, link.dataset.version ?? '');
  thread.addEventListener('click', event => turnPage(thread, event));
  const links = link.parentElement;
  const hadFocus = document.activeElement === link;
  links?.after(thread);
  link.remove();
  if (links?.childElementCount === 0) links.remove();
  if (hadFocus) thread.querySelector('h2')?.focus();
  thread.querySelectorAll('form').forEach(keepTexts);
}

const link = document.querySelector('a[data-thread-link]');
if (link instanceof HTMLAnchorElement) {
  const observer = new IntersectionObserver(
    entries => {
      if (!entries.some(entry => entry.isIntersecting)) return;
      observer.disconnect();
      void show(link);
    },
    // Also when the reader has jumped past the link.
    { rootMargin: '100000px 0px 1000px' },
  );
  observer.observe(link);
}

if (document.querySelector('[data-sent]')) {
  sessionStorage.removeItem(sessionStorage.getItem(sentKey) ?? '');
  sessionStorage.removeItem(sentKey);
}
for (const form of document.querySelectorAll('form')) if (form.matches('.comments-page > form')) keepTexts(form);
