// Lists the articles that are kept on this device: the saved ones on their own page, and all on the offline page.
'use strict';
(() => {
  const list = /** @type {HTMLElement} */ (document.querySelector('[data-list]'));
  const { list: prefix = '', remove: removeLabel } = list.dataset;
  if (!window.caches) return;

  /** @param {string} url */
  const findId = url => /-([a-z0-9]{16})(\/|$)/.exec(new URL(url).pathname)?.[1];

  async function showArticles() {
    const items = new Map();
    const names = (await caches.keys()).filter(name => name.startsWith(prefix));
    for (const name of names.reverse()) {
      const cache = await caches.open(name);
      for (const request of [...(await cache.keys())].reverse()) {
        const id = findId(request.url);
        const page = id && !items.has(id) && (await cache.match(request, { ignoreVary: true }));
        if (page) items.set(id, createItem(request.url, await page.text(), [id, name]));
      }
    }
    const shown = [...items.values()];
    // An unchanged list keeps the focus.
    if (shown.map(item => item.outerHTML).join('') !== list.innerHTML) list.replaceChildren(...shown);
  }

  /** @param {string} href @param {string} html @param {string[]} shelves Parts of the names of its caches. */
  function createItem(href, html, shelves) {
    // Without its head, because the policy of this page does not allow its style.
    const page = new DOMParser().parseFromString(html.slice(html.indexOf('<main')), 'text/html');
    const heading = page.querySelector('h1');
    const textContent = heading?.textContent.trim();
    const lang = heading?.closest('[lang]')?.getAttribute('lang') ?? '';
    const item = document.createElement('li');
    item.append(Object.assign(document.createElement('a'), { href, textContent, lang, dir: 'auto' }));
    if (!removeLabel) return item;
    const button = item.appendChild(document.createElement('button'));
    Object.assign(button, { textContent: removeLabel, ariaLabel: `${removeLabel}: ${textContent}` });
    button.onclick = async () => {
      for (const name of await caches.keys()) if (shelves.some(part => name.includes(part))) await caches.delete(name);
      (item.nextElementSibling ?? item.previousElementSibling)?.querySelector('a')?.focus();
      item.remove();
    };
    return item;
  }

  showArticles().then(async () => {
    if (!removeLabel) return;
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = showArticles;
    (await navigator.serviceWorker?.ready)?.active?.postMessage({ refreshesSaved: true }, [port2]);
  });
})();
