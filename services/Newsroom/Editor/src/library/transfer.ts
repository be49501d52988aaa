import { convertHeic } from '../heic/convert';
import { partBytes, sendInParts } from '../page/parts';
import { RequestError } from '../page/request';
import { t } from '../page/text';
import { isDocument, isRecording, isSubtitles } from './files';
import type { Omission } from './omissions';

/** The server's answer to an upload. A picture has only its id and its omissions. */
export interface Stored {
  id: string;
  url?: string;
  type?: string;
  size?: number;
  omissions?: Omission[];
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
  if (isSubtitles(original)) throw new RequestError(t('media.upload.subtitles'), 415);
  const { file, omissions } = await convertHeic(original);
  // The server stores a document as it does a recording.
  const isStreamed = isDocument(file) || isRecording(file);
  const upload = isStreamed && file.size > partBytes
    ? await sendInParts(file, bytes => onProgress?.(bytes / file.size), signal).catch((error: unknown) => {
      throw signal.aborted ? new Error(t('media.upload.cancelled')) : error;
    })
    : undefined;
  const query = new URLSearchParams({ name: file.name, ...upload && { upload } });
  if (isDocument(file)) query.set('isDocument', 'true');
  return new Promise((resolve, reject) => {
    const fail = (message: string, status = 0) => reject(new RequestError(message, status));
    if (signal.aborted) return fail(t('media.upload.cancelled'));
    // The server would close the connection halfway, and its reason would be lost.
    if (!isStreamed && file.size > maxPictureMegabytes << 20)
      return fail(t('error.tooLarge', maxPictureMegabytes), 413);
    const request = new XMLHttpRequest();
    let timer: number | undefined;
    const watch = () => {
      clearTimeout(timer);
      timer = setTimeout(() => request.abort(), silenceMs);
    };
    request.open('POST', `/newsroom/${isStreamed ? 'recordings' : 'api/media'}?${query.toString()}`);
    request.responseType = 'json';
    request.upload.addEventListener('progress', event => {
      watch();
      onProgress?.(event.loaded / (event.total || 1));
    });
    request.addEventListener('loadend', () => {
      clearTimeout(timer);
      const body = request.response as (Stored & { detail?: string }) | null;
      if (request.status >= 200 && request.status < 300 && body?.id) resolve({ omissions, ...body });
      else if (signal.aborted) fail(t('media.upload.cancelled'));
      else if (request.responseURL.includes('/sign-in')) fail(t('error.signedOut'));
      else fail(body?.detail ?? t(request.status === 0 ? 'error.offline' : 'error.down'), request.status);
    });
    signal.addEventListener('abort', () => request.abort());
    watch();
    request.send(upload ? null : file);
  });
}
