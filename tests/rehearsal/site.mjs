// The site's API, and a reader who never signs in.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { Browser } from './browser.mjs';

export function describeError(error) {
  return error.cause ? `${error.message}: ${error.cause.message || error.cause.code}` : error.message;
}

export class Site {
  constructor(url, key, timeoutSeconds) {
    this.url = url;
    this.key = key;
    this.timeoutSeconds = timeoutSeconds;
    this.visitor = new Browser(url);
  }

  /** Sends a request such as "POST /api/articles", with a Blob as it is or any other body as JSON. */
  async call(request, body, key = this.key, headers = {}) {
    const [method, path] = request.split(' ');
    const isFile = body instanceof Blob;
    const type = isFile ? body.type : 'application/json';
    const response = await fetch(new URL(path, this.url), {
      method,
      headers: { authorization: `Bearer ${key}`, ...(body && { 'content-type': type }), ...headers },
      body: isFile ? body : JSON.stringify(body),
      signal: AbortSignal.timeout(this.timeoutSeconds * 1000),
    });
    const text = await response.text();
    assert.ok(response.ok, `${request} returned ${response.status}: ${text.slice(0, 500)}`);
    return text ? JSON.parse(text) : null;
  }

  async hasArticles(key = this.key) {
    const { articles } = await this.call('GET /api/articles?limit=1', undefined, key);
    return articles.length > 0;
  }

  /** Publishes an article, and returns its `id` and the `url` at which readers have it. */
  async publish(article) {
    const { id } = await this.call('POST /api/articles', { section: 'News', language: 'en', ...article });
    return this.waitForArticle(id);
  }

  async waitForArticle(id) {
    const page = await this.waitFor(async () => (await this.visitor.open(`/articles/${id}`)).assertStatus(200));
    return { id, url: page.url };
  }

  /** Repeats a check until it no longer throws, and returns its result. */
  async waitFor(check) {
    const deadline = Date.now() + this.timeoutSeconds * 1000;
    for (;;) {
      try {
        return await check();
      } catch (error) {
        if (Date.now() > deadline) throw error;
      }
      await sleep(1000);
    }
  }
}
