import { partBytes, sendInParts } from '../page/parts';
import { t } from '../page/text';
import { convertHeic, isDocument } from './files';

/** The server's answer to an upload. A picture has only its id. */
export interface Stored {
  id: string;
  url?: string;
  type?: string;
  size?: number;
}

const maxPictureMegabytes = 16;
// Neither a byte nor an answer for this long means that the connection is dead.
const silenceMs = 120_000;

/**
 * Uploads a file, which the browser streams from the disk. `fetch` would not report the progress, which goes from 0
 * to 1. A rejection's message is for the person.
 */
export async function transfer(
  original: File,
  signal = new AbortController().signal,
  onProgress?: (share: number) => void,
): Promise<Stored> {
  const file = await convertHeic(original);
  // The server stores a document as it does a recording.
  const isRecording =
    isDocument(file) || /^(video|audio)\//.test(file.type) || /\.(mp4|m4v|webm|mp3)$/i.test(file.name);
  const upload = isRecording && file.size > partBytes
    ? await sendInParts(file, bytes => onProgress?.(bytes / file.size), signal).catch((error: unknown) => {
      throw signal.aborted ? new Error(t('media.upload.cancelled')) : error;
    })
    : undefined;
  const query = new URLSearchParams({ name: file.name, ...upload && { upload } });
  if (isDocument(file)) query.set('isDocument', 'true');
  return new Promise((resolve, reject) => {
    const fail = (message: string) => reject(new Error(message));
    if (signal.aborted) return fail(t('media.upload.cancelled'));
    // The server would close the connection halfway, and its reason would be lost.
    if (!isRecording && file.size > maxPictureMegabytes << 20) return fail(t('error.tooLarge', maxPictureMegabytes));
    const request = new XMLHttpRequest();
    let timer: number | undefined;
    const watch = () => {
      clearTimeout(timer);
      timer = setTimeout(() => request.abort(), silenceMs);
    };
    request.open('POST', `/newsroom/${isRecording ? 'recordings' : 'api/media'}?${query.toString()}`);
    request.responseType = 'json';
    request.upload.addEventListener('progress', event => {
      watch();
      onProgress?.(event.loaded / (event.total || 1));
    });
    request.addEventListener('loadend', () => {
      clearTimeout(timer);
      const body = request.response as (Stored & { detail?: string }) | null;
      if (request.status >= 200 && request.status < 300 && body?.id) resolve(body);
      else if (signal.aborted) fail(t('media.upload.cancelled'));
      else if (request.responseURL.includes('/sign-in')) fail(t('error.signedOut'));
      else fail(body?.detail ?? t(request.status === 0 ? 'error.offline' : 'error.down'));
    });
    signal.addEventListener('abort', () => request.abort());
    watch();
    request.send(upload ? null : file);
  });
}
