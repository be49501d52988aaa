// The client that is generated from /api/openapi.json, for the site that GeneratedClientTests names.
import assert from "node:assert/strict";
import createClient from "openapi-fetch";
import type { paths } from "./obj/api.js";

export interface Result<T> {
  data?: T;
  error?: unknown;
  response: Response;
}

export function readVariable(name: string): string {
  const value = process.env[name];
  assert(value, `Set ${name}.`);
  return value;
}

export const api = createClient<paths>({
  baseUrl: readVariable("BROADSHEET_SITE"),
  headers: { Authorization: `Bearer ${readVariable("BROADSHEET_KEY")}` },
  fetch: (request) => fetch(request, { signal: AbortSignal.timeout(60_000) }),
});

/** Returns the body of a call that must succeed. */
export async function read<T>(call: Promise<Result<T>>): Promise<T> {
  const { data, error, response } = await call;
  assert(data !== undefined, `${response.url}: ${JSON.stringify(error)}`);
  return data;
}

export const inDays = (days: number) => new Date(Date.now() + days * 86_400_000).toISOString();
