// The script of every page with the navigation.
import { openPalette } from './palette';

document.querySelector('#open-palette')?.addEventListener('click', openPalette);

document.addEventListener('keydown', event => {
  // On a Persian keyboard the key has another letter. A text editor may have used the shortcut for a link.
  const isK = /^[a-z]$/i.test(event.key) ? event.key.toLowerCase() === 'k' : event.code === 'KeyK';
  if (!isK || !(event.ctrlKey || event.metaKey) || event.shiftKey || event.altKey || event.defaultPrevented) return;
  event.preventDefault();
  openPalette();
});
