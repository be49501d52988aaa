// The form for notifications. The browser is asked for permission only when the reader saves a choice.
'use strict';
(() => {
  const form = document.getElementById('push-form'),
    outcome = document.getElementById('push-outcome'),
    boxes = [...form.querySelectorAll('[type=checkbox]')],
    nameOf = box => `${box.name}=${box.value}`;
  if (!('PushManager' in window && navigator.serviceWorker)) {
    outcome.textContent = form.dataset.failed;
    return;
  }
  form.hidden = false;
  if (Notification.permission === 'granted')
    for (const box of boxes) box.checked = (localStorage.push || '').split(' ').includes(nameOf(box));

  async function save(chosen) {
    // Safari allows the question only straight after the click.
    if (chosen.length && (await Notification.requestPermission()) !== 'granted') throw new Error('denied');
    await navigator.serviceWorker.register('/sw.js');
    const { pushManager } = await navigator.serviceWorker.ready,
      subscription = chosen.length
        ? await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: form.dataset.key })
        : await pushManager.getSubscription();
    if (subscription) {
      const { endpoint, keys } = subscription.toJSON(),
        body = new URLSearchParams([...new FormData(form), ...Object.entries({ endpoint, ...keys })]),
        response = await fetch(form.action, { method: 'POST', body, signal: AbortSignal.timeout(20000) });
      if (!response.ok) throw new Error(response.statusText);
      if (!chosen.length) await subscription.unsubscribe();
    }
    localStorage.push = chosen.map(nameOf).join(' ');
  }

  form.onsubmit = async event => {
    event.preventDefault();
    outcome.textContent = '';
    outcome.textContent = await save(boxes.filter(box => box.checked)).then(
      () => form.dataset.saved,
      () => form.dataset.failed,
    );
  };
})();
