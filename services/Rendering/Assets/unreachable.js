// Runs on the offline page and on saved copies, when the service worker shows them in place of the site's response.
// It links to the mirrors, and loads the real page if that arrives after all.
'use strict';
(() => {
  const section = /** @type {HTMLElement} */ (document.querySelector('section[data-mirrors]'));
  if (!section.dataset.mirrors) return;
  /** @type {{ url: string, links: string[], isForeign: boolean }} */
  const { url, links, isForeign } = JSON.parse(decodeURIComponent(section.dataset.mirrors));
  const [introduction, list, proceed] = /** @type {HTMLElement[]} */ ([...section.children]);
  const heading = /** @type {HTMLElement | null} */ (document.querySelector('h1[data-unreachable]'));

  for (const href of links) {
    const link = list.appendChild(document.createElement('li')).appendChild(document.createElement('a'));
    Object.assign(link, { href, textContent: new URL(href).host, rel: 'noreferrer', dir: 'ltr' });
    link.style.overflowWrap = 'anywhere';
  }
  introduction.hidden = section.hidden = links.length === 0;
  proceed.remove();
  if (!heading) {
    section.style.marginBlock = '1rem';
    (document.querySelector('main') ?? document.body).prepend(section);
  } else if (navigator.onLine) {
    document.title = heading.textContent = heading.dataset.unreachable ?? '';
  }

  // The foreign page may be a sign-in or a CDN's check for robots, which the reader must be able to pass.
  function offerForeignPage() {
    section.append(proceed);
    section.hidden = proceed.hidden = false;
  }

  /** @param {object} message */
  function askWorker(message) {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => (data === 'reload' ? location.reload() : offerForeignPage());
    navigator.serviceWorker.controller?.postMessage(message, [port2]);
  }

  proceed.querySelector('a')?.addEventListener('click', event => {
    event.preventDefault();
    askWorker({ accept: url });
  });
  if (isForeign) offerForeignPage();
  else askWorker({ waitFor: url });
})();
