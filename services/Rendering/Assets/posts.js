// Puts changed posts of a live blog in place while its page is open. site.js hands over what the live connection
// brings: a post as the server shows it, or, if something may have been missed, the page as it is now. Nothing that is
// being read moves: where a new post would push text away that is in sight, a bar offers it instead.
(() => {
  'use strict';
  const { count, show, digits } = document.currentScript.dataset;
  // One text, or its plural forms with the language of their rules.
  const forms = JSON.parse(count);
  const chooseForm = number => forms[new Intl.PluralRules(forms.language).select(number)] ?? forms.other ?? forms;
  const list = document.querySelector('[data-posts]'),
    top = document.querySelector('[data-pinned]');
  const find = id => document.getElementById('post-' + id),
    waiting = new Map();

  // The link in the header follows the list, so it keeps no word of a withdrawn post.
  const newest = document.querySelector('.newest-post a');
  if (newest)
    new MutationObserver(() => {
      const post = list.firstElementChild;
      if (!post) return newest.parentElement.remove();
      const time = post.querySelector('time');
      newest.href = '#' + post.id;
      newest.querySelector('time').textContent = new Date(time.dateTime).toLocaleTimeString(
        digits ? `${document.documentElement.lang}-u-nu-${digits}` : document.documentElement.lang,
        { timeStyle: 'short' },
      );
      newest.querySelector('time').dateTime = time.dateTime;
      newest.querySelector('span').textContent = post.querySelector('h3, .body').textContent;
    }).observe(list, { childList: true });
  
  // Changes the page above an element, which stays where it is on the screen. What is below the screen may move.
  const settle = (still, change) => {
    const before = still?.getBoundingClientRect().top;
    change();
    if (before < innerHeight) scrollBy({ top: still.getBoundingClientRect().top - before, behavior: 'instant' });
  };
  const after = post =>
    post.nextElementSibling ||
    (post.parentElement === top ? list : list.nextElementSibling) ||
    document.querySelector(':is([data-story], .story) footer');
  const remove = post => settle(after(post), () => post.remove());

  // The element before which a post belongs; null if it belongs on another page.
  const spot = post => {
    if ('top' in post.dataset) return list;
    const next = [...list.children].find(other => +other.dataset.time <= +post.dataset.time);
    if (next) return next === list.firstElementChild && list.dataset.posts !== 'first' ? null : next;
    return 'more' in list.dataset ? null : after(list.lastElementChild || list);
  };
  const insert = (post, next) => {
    // Until the first post.
    list.parentElement.hidden = false;
    if (next === list) top.replaceChildren(post);
    else list.insertBefore(post, next.parentElement === list ? next : null);
  };

  window.showPost = ({ post: id, revision, html }, notice, hide) => {
    const old = find(id);
    if (old?.dataset.revision >= revision || waiting.get(id)?.dataset.revision >= revision) return;
    waiting.delete(id);
    if (!html) {
      // Nor does the copy for reading offline keep it.
      window.caches?.open('pages-1').then(cache => cache.delete(location.pathname));
      document
        .querySelectorAll(`.key-events a[href$="post-${id}"]`)
        .forEach(link => settle(list, () => link.parentElement.remove()));
      return old && remove(old);
    }
    const post = new DOMParser().parseFromString(html, 'text/html').body.firstElementChild;
    if (old && 'top' in old.dataset === 'top' in post.dataset && old.dataset.time === post.dataset.time)
      return settle(after(old), () => old.replaceWith(post));
    if (old) remove(old);
    const next = spot(post);
    if (!next) return;
    const edge = next.getBoundingClientRect().top;
    if (edge < 0 || edge > innerHeight) return settle(next, () => insert(post, next));
    waiting.set(id, post);
    notice(
      1,
      chooseForm(waiting.size).replace(
        '{count}',
        new Intl.NumberFormat(
          digits ? `${document.documentElement.lang}-u-nu-${digits}` : document.documentElement.lang,
        ).format(waiting.size),
      ),
      show,
      () => {
        waiting.forEach(post => insert(post, spot(post)));
        waiting.clear();
        hide();
      },
    );
  };

  // The page as it is now has the same posts, or newer ones; one that it lacks between them is withdrawn.
  window.showPosts = (page, notice, hide) => {
    const now = [...page.querySelectorAll('.post')],
      oldest = Math.min(...now.map(post => post.dataset.time));
    for (const post of document.querySelectorAll('.post'))
      if (post.dataset.time >= oldest && !page.getElementById(post.id)) remove(post);
    for (const post of now.reverse())
      showPost({ post: post.id.slice(5), revision: +post.dataset.revision, html: post.outerHTML }, notice, hide);
  };
})();
