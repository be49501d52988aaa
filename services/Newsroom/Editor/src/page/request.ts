import { t } from "./text";

const timeoutMs = 30_000;

/** A failed request, with a message for the person. Status 0 means that no response came. */
export class RequestError extends Error {
  constructor(
    message: string,
    readonly status: number,
    readonly problem: Record<string, unknown> = {},
  ) {
    super(message);
  }
}

/** Calls an endpoint below /newsroom/api. A file is sent as it is, any other body as JSON. */
export async function request<T>(
  method: string,
  path: string,
  body?: unknown,
  waitMs = timeoutMs,
  headers: Record<string, string> = {},
): Promise<T> {
  const isFile = body instanceof Blob;
  let response: Response;
  let json: unknown;
  try {
    response = await fetch(`/newsroom/api${path}`, {
      method,
      headers: isFile || body === undefined ? headers : { ...headers, "Content-Type": "application/json" },
      body: isFile ? body : body === undefined ? null : JSON.stringify(body),
      signal: isFile ? null : AbortSignal.timeout(waitMs),
    });
    json = response.headers.get("Content-Type")?.includes("json") ? await response.json() : {};
  } catch {
    throw new RequestError(t("error.offline"), 0);
  }
  if (response.ok) return json as T;
  const problem = json as Record<string, unknown>;
  const detail = problem["detail"];
  throw new RequestError(typeof detail === "string" ? detail : t("error.down"), response.status, problem);
}
