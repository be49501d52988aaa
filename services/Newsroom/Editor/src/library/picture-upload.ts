import { loadFragment } from '../page/fragment';
import { request } from '../page/request';
import { convertHeic } from './files';
import type { PickedMedia } from './picker';

type Uploaded = Omit<PickedMedia, 'url'>;

/** Uploads a picture, and adds the terms that the library has for it. */
export async function uploadPicture(original: File): Promise<Uploaded> {
  const file = await convertHeic(original);
  const stored = await request<Uploaded>('POST', `/media?name=${encodeURIComponent(file.name)}`, file);
  const results = await loadFragment(`/media/picker?show=picture&q=${stored.id}`);
  const item = results.querySelector<HTMLElement>('[data-item]')?.dataset['item'];
  return { ...stored, rights: item && (JSON.parse(item) as PickedMedia).rights };
}
