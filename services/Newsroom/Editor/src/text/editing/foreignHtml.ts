import type { PasteHost } from '../host';

const inlinePicture = /(<img\b[^<>]*\ssrc=["'])data:(image\/[a-z]+);base64,([A-Za-z0-9+/=]+)/g;

export const hasInlinePictures = (html: string): boolean => html.search(inlinePicture) >= 0;

/** Uploads the pictures whose bytes are in the HTML, and names the site's copies in their place. */
export async function uploadInlinePictures(html: string, host: PasteHost): Promise<string> {
  const urls = new Map<string, string>();
  for (const [, , type = '', data = ''] of html.matchAll(inlinePicture)) {
    if (urls.has(data)) continue;
    const name = `pasted.${type.split('/')[1]}`;
    try {
      const bytes = Uint8Array.from(atob(data), sign => sign.charCodeAt(0));
      urls.set(data, `/media/${(await host.upload(new File([bytes], name, { type }))).id}`);
    } catch (error) {
      const reason = error instanceof Error ? error.message : '';
      host.notify(host.t('text.uploadFailed', { name, reason }));
    }
  }
  return html.replace(inlinePicture, (whole, start: string, _, data: string) =>
    urls.has(data) ? start + (urls.get(data) ?? '') : whole,
  );
}

/** Turns a word processor's footnotes, whose paragraphs begin with the label of their link, into the editor's own. */
export function markFootnotes(root: HTMLElement): void {
  const create = (tag: string, data: Record<string, string>) => {
    const element = root.ownerDocument.createElement(tag);
    Object.assign(element.dataset, data);
    return element;
  };
  const notes = create('div', { node: 'notes' });
  for (const link of root.querySelectorAll<HTMLAnchorElement>('a[href^="#"]')) {
    const [id, label] = [link.getAttribute('href')?.slice(1) ?? '', link.text.trim()];
    const paragraph = root.querySelector(`[id="${CSS.escape(id)}"]`)?.closest('p');
    const back = paragraph?.querySelector('a[href^="#"]');
    if (!root.contains(link) || !paragraph || !back || !/^\[\w+\]$/.test(label)) continue;
    if (back.textContent.trim() !== label || !paragraph.textContent.trim().startsWith(label)) continue;
    if (!(link.compareDocumentPosition(paragraph) & Node.DOCUMENT_POSITION_FOLLOWING)) continue;
    const backId = back.getAttribute('href')?.slice(1) ?? '';
    back.remove();
    for (const anchor of root.querySelectorAll('a[id]:empty')) if ([id, backId].includes(anchor.id)) anchor.remove();
    link.replaceWith(create('sup', { node: 'noteReference', note: id, id: backId }));
    notes.appendChild(create('div', { node: 'note', id, back: backId })).append(paragraph);
  }
  if (notes.childElementCount > 0) root.append(notes);
}
