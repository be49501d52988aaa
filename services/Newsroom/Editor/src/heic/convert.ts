import type { Omission } from '../library/omissions';
import { encodeJpeg } from './jpeg';

/** The endings for the attribute `accept`. Some systems know no media type for them. */
export const heicFiles = '.heic,.heif,.hif';

export interface Conversion {
  jpeg: Blob;
  omissions?: Omission[];
}

const timeoutMs = 120_000;

// One photo at a time, because each takes hundreds of megabytes.
let previous: Promise<unknown> = Promise.resolve();

/**
 * Turns a HEIC photo into a JPEG, because the server has no decoder for it. Any other file is returned as it is. So is
 * a photo that cannot be read, and the server then says what to do.
 */
export async function convertHeic(file: File): Promise<{ file: File; omissions?: Omission[] }> {
  if (!(await isHeic(file))) return { file };
  const conversion = previous.then(() => convertNatively(file)).catch(() => convertInWorker(file)).catch(() => null);
  previous = conversion;
  const result = await conversion;
  if (!result) return { file };
  const name = file.name.replace(/(\.(hei[cf]|hif|jpe?g))?$/i, '.jpg');
  return { file: new File([result.jpeg], name, { type: 'image/jpeg' }), omissions: result.omissions };
}

// People rename such photos to .jpg, and Google Takeout saves JPEGs as .heic. A conversion would lose the caption.
async function isHeic(file: File): Promise<boolean> {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer().catch(() => new ArrayBuffer(0)));
  if (first === 0xff && second === 0xd8) return false;
  if (/^image\/hei[cf]/.test(file.type) || /\.hei[cf]$/i.test(file.name)) return true;
  const start = await file.slice(4, 40).text().catch(() => '');
  return /^ftyp.*hei[cxms]/s.test(start);
}

// Safari has a decoder, which needs no download and less of a phone's memory.
async function convertNatively(file: File): Promise<Conversion> {
  return { jpeg: await encodeJpeg(file) };
}

function convertInWorker(file: File): Promise<Conversion | null> {
  const { heicWorker = '', libheif } = document.body.dataset;
  const worker = new Worker(heicWorker);
  return new Promise<Conversion | null>(resolve => {
    worker.onmessage = (event: MessageEvent<Conversion | null>) => resolve(event.data);
    worker.onerror = () => resolve(null);
    setTimeout(() => resolve(null), timeoutMs);
    worker.postMessage({ file, libraryUrl: libheif });
  }).finally(() => worker.terminate());
}
