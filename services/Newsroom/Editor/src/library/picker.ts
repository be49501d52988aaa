import { find } from '../page/dom';
import { loadFragment } from '../page/fragment';
import { request, RequestError } from '../page/request';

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

const typingMs = 250;

/** Lets the person choose a file in a dialog; null if they cancel. Rejects if the library cannot be loaded. */
export async function pickMedia(kind: 'picture' | 'video' | 'audio'): Promise<PickedMedia | null> {
  const dialog = find<HTMLDialogElement>('dialog', await loadFragment(`/media/picker?show=${kind}`));
  // A double click asks twice.
  if (document.querySelector('.library-picker')) return null;
  const [search, notice] = [find<HTMLInputElement>('[name=q]', dialog), find('.notice', dialog)];
  const files = dialog.querySelector<HTMLInputElement>('[type=file]');
  let picked: PickedMedia | null = null;
  let requests = 0;
  let timer: number | undefined;

  const say = (message: string) => Object.assign(notice, { textContent: message, hidden: !message });
  const report = (error: unknown) => {
    if (!(error instanceof RequestError)) throw error;
    say(error.message);
  };
  const load = async (query: string) => {
    const number = ++requests;
    const results = find('[data-results]', await loadFragment(`/media/picker${query}`));
    if (number !== requests) return;
    find('[data-results]', dialog).replaceWith(results);
    say('');
  };
  const findWords = (words: string) => load(`?show=${kind}&q=${encodeURIComponent(words)}`);
  const focusFirst = () => dialog.querySelector<HTMLElement>('[data-item]:enabled')?.focus();
  const chooseUploaded = () => {
    if (!dialog.querySelector('.library-terms')) return dialog.querySelector<HTMLElement>('[data-item]')?.click();
    say(dialog.dataset['hasTerms'] ?? '');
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
    say(dialog.dataset['uploading'] ?? '');
    request<{ id: string }>('POST', `/media?name=${encodeURIComponent(file.name)}`, file)
      .then(({ id }) => findWords(id))
      .then(chooseUploaded, report);
    files.value = '';
  });
  dialog.addEventListener('click', event => {
    const control = (event.target as Element).closest<HTMLElement>('button, a');
    const { item, next, upload, close } = control?.dataset ?? {};
    if (item) picked = JSON.parse(item) as PickedMedia;
    if (item || close !== undefined) dialog.close();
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
