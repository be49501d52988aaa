import { request, RequestError } from "./request";
import { t } from "./text";

/** Larger files are sent in parts of this size, which common proxies and CDNs accept. */
export const partBytes = 8 << 20;

// Neither a byte nor a response for this long means that the connection is dead.
const silenceMs = 60_000;
// Together about two minutes, which is longer than a restart.
const pausesMs = [250, 1_000, 3_000, 6_000, 10_000, 20_000, 40_000, 40_000];

interface Upload {
  id: string;
  offset: number;
}

/**
 * Sends a file in parts, and returns the id of the upload. It goes on after a broken connection, and also when the same
 * file is chosen again in this tab.
 */
export async function sendInParts(
  file: File,
  onProgress: (bytes: number) => void,
  signal?: AbortSignal,
): Promise<string> {
  const { id } = await resumeOrBegin(file);
  for (let failures = 0; ;) {
    try {
      let { offset } = await request<Upload>("GET", `/uploads/${id}`);
      while (offset < file.size) {
        ({ offset } = await sendPart(id, file, offset, onProgress, signal));
        failures = 0;
      }
      return id;
    } catch (error) {
      const pauseMs = pausesMs[failures++];
      if (signal?.aborted || pauseMs === undefined || !mayPass(error)) throw error;
      await new Promise((resolve) => setTimeout(resolve, pauseMs));
    }
  }
}

function mayPass(error: unknown): boolean {
  return error instanceof RequestError && [0, 408, 409, 502, 503, 504].includes(error.status);
}

async function resumeOrBegin(file: File): Promise<Upload> {
  const key = `upload ${JSON.stringify([file.name, file.size, file.lastModified])}`;
  const known = sessionStorage.getItem(key);
  try {
    if (known) return await request<Upload>("GET", `/uploads/${known}`);
  } catch (error) {
    if (!(error instanceof RequestError) || error.status !== 404) throw error;
  }
  const upload = await request<Upload>("POST", `/uploads?size=${String(file.size)}`, {});
  sessionStorage.setItem(key, upload.id);
  return upload;
}

// `fetch` would not report the progress.
function sendPart(
  id: string,
  file: File,
  offset: number,
  onProgress: (bytes: number) => void,
  signal?: AbortSignal,
): Promise<Upload> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const sending = new XMLHttpRequest();
    let timer: number | undefined;
    const abort = () => {
      sending.abort();
    };
    const watch = () => {
      clearTimeout(timer);
      timer = setTimeout(abort, silenceMs);
    };
    sending.open("PATCH", `/newsroom/api/uploads/${id}?offset=${String(offset)}`);
    sending.responseType = "json";
    sending.upload.onprogress = ({ loaded }) => {
      watch();
      onProgress(offset + loaded);
    };
    sending.onloadend = () => {
      clearTimeout(timer);
      signal?.removeEventListener("abort", abort);
      const [status, body] = [sending.status, sending.response as (Upload & { detail?: string }) | null];
      if (status === 200 && body) resolve(body);
      else reject(new RequestError(body?.detail ?? t(status === 0 ? "error.offline" : "error.down"), status));
    };
    signal?.addEventListener("abort", abort);
    watch();
    sending.send(file.slice(offset, offset + partBytes));
  });
}
