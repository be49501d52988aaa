// The form for notifications. The browser is asked for permission only when the reader saves a choice.
'use strict';
(() => {
  const form = /** @type {HTMLFormElement} */ (document.getElementById('push-form')),
    outcome = /** @type {HTMLElement} */ (document.getElementById('push-outcome')),
    inputs = [...form.querySelectorAll('input')],
    boxes = inputs.filter(input => input.type === 'checkbox'),
    { key, saved = '', failed = '' } = form.dataset,
    nameOf = (/** @type {HTMLInputElement} */ box) => `${box.name}=${box.value}`;
  if (!('PushManager' in window && navigator.serviceWorker)) {
    outcome.textContent = failed;
    return;
  }
  form.hidden = false;
  if (Notification.permission === 'granted') void showChoices();

  // Without a subscription nothing arrives, whatever the reader once chose.
  async function showChoices() {
    const registration = await navigator.serviceWorker.getRegistration();
    if (!(await registration?.pushManager.getSubscription())) return;
    for (const box of boxes) box.checked ||= (localStorage.push || '').split(' ').includes(nameOf(box));
  }

  /** @param {HTMLInputElement[]} chosen */
  async function save(chosen) {
    // Safari allows the question only straight after the click.
    if (chosen.length && (await Notification.requestPermission()) !== 'granted') throw new Error('denied');
    await navigator.serviceWorker.register('/sw.js');
    const { pushManager } = await navigator.serviceWorker.ready,
      subscription = chosen.length
        ? await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key })
        : await pushManager.getSubscription();
    if (subscription) {
      const { endpoint = '', keys } = subscription.toJSON(),
        body = new URLSearchParams({ endpoint, ...keys });
      for (const input of inputs) if (input.checked || input.type === 'hidden') body.append(input.name, input.value);
      const response = await fetch(form.action, { method: 'POST', body, signal: AbortSignal.timeout(20000) });
      if (!response.ok) throw new Error(response.statusText);
      if (!chosen.length) await subscription.unsubscribe();
      body.set('key', chosen.length && key ? key : '');
      await (await caches.open('push')).put(form.action, new Response(body));
    }
    localStorage.push = chosen.map(nameOf).join(' ');
  }

  form.onsubmit = async event => {
    event.preventDefault();
    outcome.textContent = '';
    outcome.textContent = await save(boxes.filter(box => box.checked)).then(
      () => saved,
      () => failed,
    );
  };
})();
