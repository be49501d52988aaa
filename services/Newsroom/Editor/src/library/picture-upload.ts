import { convertHeic } from '../heic/convert';
import { loadFragment } from '../page/fragment';
import { request } from '../page/request';
import { describeOmissions, type Omission } from './omissions';
import type { PickedMedia } from './picker';

type Uploaded = Omit<PickedMedia, 'url'> & { omissions?: Omission[]; notice?: string };

/** Uploads a picture, and adds the terms that the library has for it and a notice of its omissions. */
export async function uploadPicture(original: File): Promise<Uploaded> {
  const { file, omissions } = await convertHeic(original);
  const stored = await request<Uploaded>('POST', `/media?name=${encodeURIComponent(file.name)}`, file);
  const results = await loadFragment(`/media/picker?show=picture&q=${stored.id}`);
  const item = results.querySelector<HTMLElement>('[data-item]')?.dataset['item'];
  const notice = describeOmissions(stored.omissions ?? omissions);
  return { ...stored, notice, rights: item && (JSON.parse(item) as PickedMedia).rights };
}
