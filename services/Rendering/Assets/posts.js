// Keeps an open live blog equal to a reloaded one. After each change that site.js reports, it fetches the page and puts
// the server's markup in place. New posts that would push visible text away wait behind a notice.
'use strict';
(() => {
  const { count, show, digits } = /** @type {Record<string, string>} */ (document.currentScript?.dataset ?? {});
  const section = /** @type {HTMLElement} */ (document.querySelector('.posts'));
  const pinned = /** @type {HTMLElement} */ (section.querySelector('[data-pinned]'));
  const list = /** @type {HTMLElement} */ (section.querySelector('[data-posts]'));
  const [headline, newest, keyEvents, pagination] = ['main h1', '.newest-post', '.key-events', '[data-posts] + *'];
  // The cards of other stories have these classes too.
  const [standfirst, dates] = ['.standfirst', '.meta'].map(part => `article:has(.posts) > header ${part}`);
  const [keyPoints, notes] = ['main .points', '#notes'];
  const summary = '.body:has(~ .posts) > *';
  const longestPause = 30e3;

  /** The server's markup of each element, which site.js then changes by rewriting its times. */
  const sources = new WeakMap();
  const parts = [headline, newest, standfirst, dates, keyPoints, summary, keyEvents, '.post', pagination, notes];
  for (const part of document.querySelectorAll(parts.join())) sources.set(part, part.outerHTML);
  /** @type {Map<string, { revision: number, isWithdrawn?: boolean }>} The newest state of each post, by element id. */
  const announced = new Map();
  /** @type {Set<string>} The posts behind the notice. */
  const held = new Set();
  /** @type {Set<string>} Announced posts that no fetched page has had yet. */
  const awaited = new Set();
  /** @type {{ page: Document, pagedOff: HTMLElement[] } | undefined} */
  let latest;
  let isScheduled = false;
  let queue = Promise.resolve();

  const notice = document.createElement('p');
  notice.dataset.postsNotice = '';
  const noticeText = notice.appendChild(document.createTextNode(''));
  notice.appendChild(Object.assign(document.createElement('button'), { textContent: show, onclick: takeNotice }));

  /** @param {ParentNode | null} parent */
  const listPosts = parent => /** @type {HTMLElement[]} */ ([...(parent?.querySelectorAll('.post') ?? [])]);
  /** @param {Element} post */
  const findShown = post => document.getElementById(post.id);
  /** @param {Element | null} post */
  const readUrl = post => post?.querySelector('.meta a')?.getAttribute('href') ?? location.pathname;
  /** @param {DOMRect} box */
  const isInSight = box => box.height > 0 && box.bottom > 0 && box.top < innerHeight;

  addEventListener('live', event => {
    const change = /** @type {CustomEvent<{ post: string, revision: number, html?: string } | null>} */ (event).detail;
    if (change) noteEvent('post-' + change.post, change.revision, !change.html);
    // The delay spreads the requests of all open pages, and lets every gateway drop its copy first.
    schedule(200 + Math.random() * 800);
  });
  addEventListener('hashchange', () => held.has(location.hash.slice(1)) && takeNotice());

  /** @param {string} id @param {number} revision @param {boolean} isWithdrawn */
  function noteEvent(id, revision, isWithdrawn) {
    if (revision <= (announced.get(id)?.revision ?? 0)) return;
    announced.set(id, { revision, isWithdrawn });
    // A withdrawal does not wait for the page.
    if (isWithdrawn) keepPlace(() => document.getElementById(id)?.remove());
    else awaited.add(id);
  }

  /** @param {number} pause */
  function schedule(pause) {
    if (isScheduled) return;
    isScheduled = true;
    const retry = () => schedule(Math.min(pause * 2 + 500, longestPause));
    setTimeout(() => {
      isScheduled = false;
      queue = queue.then(refresh).then(isCurrent => (isCurrent ? undefined : retry()), retry);
    }, pause);
  }

  /** Resolves to false if the page that came is older than the events. */
  async function refresh() {
    // A later page is named by its first post, which may have been withdrawn.
    const page = await fetchPage(list.dataset.posts === 'first' ? location.pathname : readUrl(list.firstElementChild));
    if (!page) return true;
    if (listPosts(page).some(post => Number(post.dataset.revision) < (announced.get(post.id)?.revision ?? 0)))
      return false;
    // A post may have come back while the connection was lost.
    for (const post of listPosts(page)) announced.set(post.id, { revision: Number(post.dataset.revision) });
    latest = { page, pagedOff: await fetchPagedOff(page) };
    holdNewPosts(page);
    apply();
    // An announced post may belong on another page, so it is looked for only once more.
    const isComplete = [...awaited].every(id => page.getElementById(id));
    awaited.clear();
    return isComplete;
  }

  /** Resolves to null if the page is gone. @param {string} path */
  async function fetchPage(path) {
    // The query gets past a CDN's copy, and is the same for the readers who ask in one second.
    const response = await fetch(`${path}?live=${Math.ceil(Date.now() / 1e3)}`, { cache: 'no-cache' });
    const page = new DOMParser().parseFromString(await response.text(), 'text/html');
    const isOwn = page.querySelector('script[data-gone]') !== null;
    if (isOwn && [404, 410, 451].includes(response.status)) return null;
    if (!isOwn || !response.ok) throw new Error(`${path} is not available.`);
    return page;
  }

  /** The posts in sight that newer ones have pushed to the next page. They stay. @param {Document} page */
  async function fetchPagedOff(page) {
    const found = [];
    let other = null;
    for (const post of listPosts(section)) {
      if (page.getElementById(post.id) || !isInSight(post.getBoundingClientRect())) continue;
      if (!other?.getElementById(post.id)) other = await fetchPage(readUrl(post));
      found.push(other?.getElementById(post.id));
    }
    return found.filter(post => !!post);
  }

  /** @param {Document} page */
  function holdNewPosts(page) {
    const posts = listPosts(page);
    for (const id of held) if (!page.getElementById(id)) held.delete(id);
    const wasHolding = held.size > 0;
    for (const [index, post] of posts.entries()) {
      if (findShown(post)) continue;
      const next = posts.slice(index).map(findShown).find(Boolean);
      // A post that moves up from the next page is no news, and pushes no post away.
      if (!next && posts.some(other => findShown(other) && !('top' in other.dataset))) continue;
      const edge = (next ?? list).getBoundingClientRect().top;
      if (wasHolding || (edge >= 0 && edge <= innerHeight)) held.add(post.id);
    }
  }

  function takeNotice() {
    const ids = [...held];
    held.clear();
    apply();
    const first = listPosts(section).find(post => ids.includes(post.id));
    if (!first) return;
    first.tabIndex = -1;
    first.focus({ preventScroll: true });
    first.scrollIntoView({ behavior: 'instant' });
    // Posts of the next page may be out of sight now.
    apply();
  }

  function apply() {
    if (!latest) return;
    const { page, pagedOff } = latest;
    /** @param {Element[]} posts */
    const adopt = posts =>
      posts
        .filter(post => !held.has(post.id) && !announced.get(post.id)?.isWithdrawn)
        .map(post => update(findShown(post), post));
    const inSight = pagedOff.filter(post => isInSight(findShown(post)?.getBoundingClientRect() ?? new DOMRect()));
    const events = /** @type {Element | undefined} */ (page.querySelector(keyEvents)?.cloneNode(true));
    for (const id of held) events?.querySelector(`[href$="${id}"]`)?.parentElement?.remove();

    keepPlace(() => {
      const top = adopt(listPosts(page.querySelector('[data-pinned]')));
      const rest = adopt([...listPosts(page.querySelector('[data-posts]')), ...inSight]);
      arrange(pinned, top);
      arrange(list, rest);
      section.hidden = top.length + rest.length === 0;
      replacePart(keyEvents, events?.querySelector('li') ? events : null, part => section.prepend(part));
      replacePart(pagination, page.querySelector(pagination), part => list.after(part));
    });
    document.title = page.title;
    showNotice();
    dispatchEvent(new Event('times'));
    // In a later frame: if both changed in one, the browser would count the list as shifted, although no post moves.
    requestAnimationFrame(() =>
      requestAnimationFrame(() => {
        keepPlace(() => replaceStory(page));
        dispatchEvent(new Event('times'));
      }),
    );
  }

  /** @param {Document} page */
  function replaceStory(page) {
    const title = document.querySelector(headline);
    const text = /** @type {Element} */ (document.querySelector('.body:has(~ .posts)'));
    replacePart(headline, page.querySelector(headline));
    replacePart(standfirst, page.querySelector(standfirst), part => title?.after(part));
    replacePart(newest, page.querySelector(newest));
    const lines = [...document.querySelectorAll(dates)];
    const freshLines = [...page.querySelectorAll(dates)].map((fresh, index) => update(lines[index] ?? null, fresh));
    lines.at(-1)?.after(...freshLines.slice(lines.length));
    for (const line of lines.slice(freshLines.length)) line.remove();
    replacePart(keyPoints, page.querySelector(keyPoints), part => text.before(part));
    replacePart(notes, page.querySelector(notes), part => section.after(part));
    const unused = new Set(text.children);
    // Unchanged blocks stay, with their players.
    const blocks = [...page.querySelectorAll(summary)].map(fresh => {
      const block = [...unused].find(shown => sources.get(shown) === fresh.outerHTML) ?? update(null, fresh);
      unused.delete(block);
      return block;
    });
    arrange(text, blocks);
  }

  /** Gives an element the server's markup. It stays the same element, so that it can hold the reader's place.
   * @param {Element | null} shown @param {Element} fresh */
  function update(shown, fresh) {
    const element = shown ?? document.createElement(fresh.tagName);
    if (sources.get(element) === fresh.outerHTML) return element;
    sources.set(element, fresh.outerHTML);
    for (const name of element.getAttributeNames()) element.removeAttribute(name);
    for (const { name, value } of fresh.attributes) element.setAttribute(name, value);
    element.replaceChildren(...document.importNode(fresh, true).childNodes);
    return element;
  }

  /** @param {string} selector @param {Element | null} fresh @param {(part: Element) => void} [insert] */
  function replacePart(selector, fresh, insert) {
    const shown = document.querySelector(selector);
    if (!fresh) return shown?.remove();
    const part = update(shown, fresh);
    if (!shown) insert?.(part);
  }

  /** Moves only the elements that are out of place, because that restarts their players.
   * @param {Element} parent @param {Element[]} posts */
  function arrange(parent, posts) {
    for (const child of [...parent.children]) if (!posts.includes(child)) child.remove();
    for (const [index, post] of posts.entries())
      if (parent.children[index] !== post) parent.insertBefore(post, parent.children[index] ?? null);
  }

  /** Makes a change, and scrolls so that the block that is being read stays where it is. @param {() => void} change */
  function keepPlace(change) {
    const blocks = [...document.querySelectorAll('main :is(h1, h2, p, li):not(.posts *), .posts > :is(h2, nav), .post')]
      .map(block => ({ block, box: block.getBoundingClientRect() }))
      .filter(({ box }) => isInSight(box));
    const beginning = blocks.filter(({ box }) => box.top >= 0 && box.top < innerHeight / 2);
    change();
    const read = [...beginning, ...blocks].find(({ block }) => block.getClientRects().length > 0);
    if (read) scrollBy({ top: read.block.getBoundingClientRect().top - read.box.top, behavior: 'instant' });
  }

  function showNotice() {
    if (held.size === 0) return notice.remove();
    const { lang } = document.documentElement;
    // One text, or its plural forms with the language of their rules.
    const forms = JSON.parse(count);
    const form = forms[new Intl.PluralRules(forms.language).select(held.size)] ?? forms.other ?? forms;
    const text = form.replace('{count}', held.size.toLocaleString(digits ? `${lang}-u-nu-${digits}` : lang)) + ' ';
    if (noticeText.data !== text) noticeText.data = text;
    if (!notice.isConnected) document.querySelector('.live')?.append(notice);
  }
})();
