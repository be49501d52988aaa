import { createButton } from './dom';

// Strokes on a grid of 24.
const paths = {
  plus: 'M12 5v14M5 12h14',
  bold: 'M7 5h6a3.5 3.5 0 0 1 0 7H7zM7 12h7a3.5 3.5 0 0 1 0 7H7z',
  italic: 'M10 5h8M6 19h8M14 5l-4 14',
  link: 'M10 14a4 4 0 0 0 6 0l3-3a4 4 0 0 0-6-6l-1 1M14 10a4 4 0 0 0-6 0l-3 3a4 4 0 0 0 6 6l1-1',
  unlink: 'M16 14l3-3a4 4 0 0 0-6-6l-1 1M8 10l-3 3a4 4 0 0 0 6 6l1-1M4 4l16 16',
  heading: 'M6 4v16M18 4v16M6 12h12',
  subheading: 'M8 9v11M16 9v11M8 14.5h8',
  quote: 'M10 12H5V7h5v6q0 4-4 5M19 12h-5V7h5v6q0 4-4 5',
  pullQuote: 'M3 3h18M3 21h18M11 12H7V8h4v4q0 3-3 4M18 12h-4V8h4v4q0 3-3 4',
  comment: 'M4 5h16v11H10l-4 4v-4H4zM8 9h8M8 12h5',
  more: 'M5 11.5v1M12 11.5v1M19 11.5v1',
  picture: 'M3 5h18v14H3zM3 16l5-5 5 5 3-3 5 4M16 9h.01',
  gallery: 'M7 4h14v12H7zM3 8v12h14M7 13l4-4 4 4 2-2 4 3',
  library: 'M4 4h7v7H4zM13 4h7v7h-7zM4 13h7v7H4zM13 13h7v7h-7z',
  document: 'M6 3h8l4 4v14H6zM14 3v4h4M9 12h6M9 16h6',
  bulletList: 'M9 6h11M9 12h11M9 18h11M4 6h1M4 12h1M4 18h1',
  orderedList: 'M11 6h9M11 12h9M11 18h9M4 5l2-1v6M4 15c2-2 4 0 2 2l-2 3h3',
  box: 'M3 4h18v16H3zM7 9h10M7 12h10M7 15h6',
  table: 'M3 5h18v14H3zM3 10h18M3 14.5h18M10 5v14',
  details: 'M4 6l3 3 3-3M13 7h7M8 14h12M8 18h9',
  definitions: 'M4 5h8M9 9h11M4 15h8M9 19h11',
  footnote: 'M3 10h10M3 15h17M3 20h13M17 5l2-1v6',
  embed: 'M3 5h18v14H3zM10 9l5 3-5 3z',
  video: 'M3 7h12v10H3zM15 11l6-3v8l-6-3',
  audio: 'M4 10v4M8 6v12M12 3v18M16 8v8M20 11v2',
  channel: 'M12 12h.01M8 8a6 6 0 0 0 0 8M16 8a6 6 0 0 1 0 8M5 5a10 10 0 0 0 0 14M19 5a10 10 0 0 1 0 14',
  code: 'M8 7l-5 5 5 5M16 7l5 5-5 5',
  rule: 'M3 12h18',
  paywall: 'M5 11h14v10H5zM8 11V7a4 4 0 018 0v4',
  remove: 'M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13',
  up: 'M12 19V5M6 11l6-6 6 6',
  down: 'M12 5v14M6 13l6 6 6-6',
  replace: 'M4 9h15l-4-4M20 15H5l4 4',
};

export type Icon = keyof typeof paths;

export function createIcon(name: Icon): SVGElement {
  const namespace = 'http://www.w3.org/2000/svg';
  const icon = document.createElementNS(namespace, 'svg');
  icon.setAttribute('class', 'text-icon');
  icon.setAttribute('viewBox', '0 0 24 24');
  icon.setAttribute('aria-hidden', 'true');
  icon.appendChild(document.createElementNS(namespace, 'path')).setAttribute('d', paths[name]);
  return icon;
}

export function createIconButton(name: Icon, label: string, run: () => void): HTMLButtonElement {
  return createButton({ class: 'text-button', 'aria-label': label, title: label }, [createIcon(name)], run);
}
