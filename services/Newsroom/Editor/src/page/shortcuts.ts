const storageKey = 'newsroom.inbox.keys';

/** Lets a letter press the button that names it in data-shortcut. A switch turns that off (WCAG 2.1.4). */
export function enableShortcuts(root: HTMLElement, toggle: HTMLInputElement): void {
  toggle.checked = localStorage.getItem(storageKey) !== 'off';
  toggle.addEventListener('change', () => localStorage.setItem(storageKey, toggle.checked ? 'on' : 'off'));

  document.addEventListener('keydown', event => {
    const target = event.target as Element;
    // A held Enter would press the same button for each following item.
    if (event.repeat && event.key === 'Enter' && root.contains(target)) event.preventDefault();
    if (!toggle.checked || event.ctrlKey || event.metaKey || event.altKey) return;
    if (target.matches('input:not([type=checkbox]), textarea, select') || document.querySelector('dialog[open]'))
      return;
    // On a keyboard of another script, the key in the letter's place counts.
    const letter = /^[^\0-\x7f]$/.test(event.key) ? event.code.replace(/^Key/, '') : event.key;
    if (!/^[a-z]$/i.test(letter)) return;
    const button = root.querySelector<HTMLElement>(`[data-shortcut=${letter.toLowerCase()}]`);
    if (!button) return;
    event.preventDefault();
    if (!event.repeat || /^[jk]$/i.test(letter)) button.click();
  });
}
