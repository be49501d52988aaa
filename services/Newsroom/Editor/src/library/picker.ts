import { find } from '../page/dom';
import { loadFragment } from '../page/fragment';
import { addTexts } from '../page/text';
import { recordingFiles } from './files';
import { uploadPicture } from './picture-upload';
import { transfer } from './transfer';

/** A file of the media library. */
export interface PickedMedia {
  id: string;
  url: string;
  fileName?: string;
  caption?: string;
  credit?: string;
  /** Empty if the picture is decorative; absent until somebody has said. */
  alt?: string;
  /** Instructions, such as an embargo, and the copyright notice. */
  rights?: string;
  width?: number;
  height?: number;
  type?: string;
  size?: number;
  duration?: number;
}

type Kind = 'picture' | 'video' | 'audio' | 'document';

const typingMs = 250;

/** Lets the person choose a file in a dialog; null if they cancel. Rejects if the library cannot be loaded. */
export async function pickMedia(kind: Kind): Promise<PickedMedia | null> {
  return (await pickFiles(kind, false))[0] ?? null;
}

/** Like `pickMedia`. A file from the device is returned as it is, so that the person can write on while it uploads. */
export async function pickRecording(kind: 'video' | 'audio'): Promise<PickedMedia | File | null> {
  let chosen: File | null = null;
  const picked = await pickFiles(kind, false, file => (chosen = file));
  return picked[0] ?? chosen;
}

/** Like `pickMedia`, but the person may tick several files. They come in the order of the ticks. */
export async function pickFiles(kind: Kind, isMultiple: boolean, take?: (file: File) => void): Promise<PickedMedia[]> {
  const mode = isMultiple ? '&several' : '';
  const dialog = find<HTMLDialogElement>('dialog', await loadFragment(`/media/picker?show=${kind}${mode}`));
  // A double click asks twice.
  if (document.querySelector('.library-picker')) return [];
  addTexts(dialog);
  const [search, notice] = [find<HTMLInputElement>('[name=q]', dialog), find('.notice', dialog)];
  const files = dialog.querySelector<HTMLInputElement>('[type=file]');
  if (files && take) files.accept = recordingFiles;
  // The ticks outlast a search.
  const ticked = new Map<string, PickedMedia>();
  let picked: PickedMedia[] = [];
  let requests = 0;
  let timer: number | undefined;

  const say = (message: string) => Object.assign(notice, { textContent: message, hidden: !message });
  const report = (error: Error) => say(error.message);
  const load = async (query: string) => {
    const number = ++requests;
    const results = find('[data-results]', await loadFragment(`/media/picker${query}${mode}`));
    if (number !== requests) return;
    find('[data-results]', dialog).replaceWith(results);
    showTicks();
    say('');
  };
  const showTicks = () => {
    for (const box of dialog.querySelectorAll<HTMLInputElement>('[name=id]')) box.checked = ticked.has(box.value);
    find('[data-several]', dialog).hidden = ticked.size === 0;
  };
  const toggle = (item: PickedMedia) => {
    if (!ticked.delete(item.id)) ticked.set(item.id, item);
    showTicks();
  };
  const findWords = (words: string) => load(`?show=${kind}&q=${encodeURIComponent(words)}`);
  const focusFirst = () => dialog.querySelector<HTMLElement>('[data-item]:enabled')?.focus();
  const chooseUploaded = async (uploaded: { id: string; notice?: string }) => {
    await findWords(uploaded.id);
    const terms = dialog.querySelector('.library-terms') && dialog.dataset['hasTerms'];
    if (!terms && !uploaded.notice) return dialog.querySelector<HTMLElement>('[data-item]')?.click();
    say([uploaded.notice, terms].filter(Boolean).join(' '));
    focusFirst();
  };

  search.addEventListener('input', () => {
    clearTimeout(timer);
    timer = setTimeout(() => void findWords(search.value).catch(report), typingMs);
  });
  find('form', dialog).addEventListener('submit', event => {
    event.preventDefault();
    clearTimeout(timer);
    findWords(search.value).then(focusFirst, report);
  });
  files?.addEventListener('change', () => {
    const file = files.files?.[0];
    if (!file) return;
    if (take) {
      take(file);
      return dialog.close();
    }
    say(dialog.dataset['uploading'] ?? '');
    (kind === 'document' ? transfer(file) : uploadPicture(file)).then(chooseUploaded).catch(report);
    files.value = '';
  });
  dialog.addEventListener('click', event => {
    const control = (event.target as Element).closest<HTMLElement>('button, a, [name=id]');
    const { next, upload, close, several } = control?.dataset ?? {};
    const json = control?.closest('li')?.querySelector<HTMLElement>('[data-item]')?.dataset['item'];
    const item = json ? (JSON.parse(json) as PickedMedia) : undefined;
    if (item && (ticked.size > 0 || control?.matches('input'))) return toggle(item);
    picked = item ? [item] : several === undefined ? [] : [...ticked.values()];
    if (picked.length > 0 || close !== undefined) dialog.close();
    if (upload !== undefined) files?.click();
    if (!next) return;
    event.preventDefault();
    load(next).then(focusFirst, report);
  });

  document.body.append(dialog);
  dialog.showModal();
  await new Promise(resolve => dialog.addEventListener('close', resolve));
  clearTimeout(timer);
  dialog.remove();
  return picked;
}
