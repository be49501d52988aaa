import assert from "node:assert/strict";
import { read, type Result } from "./client.js";

/** Requests a page. The second argument replaces the whole query with that of a Link header. */
type PageCall<Page> = (query: { limit: number }, link?: { querySerializer: () => string }) => Promise<Result<Page>>;

function findNext(response: Response): URL | undefined {
  const header = response.headers.get("Link");
  if (header === null) return undefined;
  const target = /<([^>]+)>; rel="next"/.exec(header)?.[1];
  assert(target, `${response.url} has the Link ${header}.`);
  return new URL(target, response.url);
}

/**
 * Checks that short pages together have the entries of one long page, in the same order.
 * Prints the list's path and the number of its entries.
 */
export async function checkList<Page>(
  getPage: PageCall<Page>,
  listKeys: (page: Page) => (string | number | null | undefined)[],
  wholeLimit = 50,
): Promise<void> {
  const whole = getPage({ limit: wholeLimit });
  const expected = listKeys(await read(whole));
  const { response } = await whole;
  const path = new URL(response.url).pathname;
  assert.equal(findNext(response), undefined, `${path} does not fit on one page.`);
  assert.equal(new Set(expected).size, expected.length, `${path} has entries with the same key.`);

  for (const limit of [1, 2]) {
    const found = [];
    const visited = new Set<string>();
    let call = getPage({ limit });
    for (;;) {
      const keys = listKeys(await read(call));
      assert(keys.length <= limit, `${path} ignores limit=${String(limit)}.`);
      found.push(...keys);
      const next = findNext((await call).response);
      if (next === undefined) break;
      assert.equal(next.pathname, path);
      assert(!visited.has(next.href), `${next.href} comes twice.`);
      visited.add(next.href);
      call = getPage({ limit }, { querySerializer: () => next.search });
    }
    assert.deepEqual({ path, limit, keys: found }, { path, limit, keys: expected });
  }
  console.log(`${path} ${String(expected.length)}`);
}
