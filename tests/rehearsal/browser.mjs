// A browser without JavaScript: it keeps cookies, follows redirects and submits the forms that a page has.
import assert from 'node:assert/strict';

const maxRedirects = 10;
const entities = { amp: '&', lt: '<', gt: '>', quot: '"' };

function decodeEntities(html) {
  return html.replace(/&(?:#x([\da-f]+)|(amp|lt|gt|quot));/gi, (_, hex, name) =>
    hex ? String.fromCodePoint(parseInt(hex, 16)) : entities[name],
  );
}

/** The attributes of each element with a tag name. */
export function listElements(html, tag) {
  return [...html.matchAll(new RegExp(`<${tag}\\b([^>]*)>`, 'g'))].map(([, attributes]) => {
    const pairs = [...attributes.matchAll(/([\w-]+)(?:="([^"]*)")?/g)];
    return Object.fromEntries(pairs.map(([, name, value]) => [name, decodeEntities(value ?? '')]));
  });
}

class Page {
  constructor(url, status, html) {
    this.url = url;
    this.status = status;
    this.html = html;
  }

  assertStatus(status) {
    const main = this.html.match(/<main.*<\/main>/s)?.[0] ?? this.html;
    const text = main.replace(/(<[^>]*>|\s)+/g, ' ').slice(0, 300);
    assert.equal(this.status, status, `${this.url} returned ${this.status} instead of ${status}: ${text}`);
    return this;
  }

  assertHas(...texts) {
    this.assertStatus(200);
    for (const text of texts) assert.ok(this.html.includes(text), `${this.url} lacks "${text}"`);
    return this;
  }

  assertLacks(...texts) {
    for (const text of texts) assert.ok(!this.html.includes(text), `${this.url} has "${text}"`);
    return this;
  }

  /** The URL in an attribute of the first element with a tag name whose value matches a pattern. */
  findUrl(tag, attribute, pattern = /./) {
    const element = listElements(this.html, tag).find(found => pattern.test(found[attribute] ?? ''));
    assert.ok(element, `${this.url} has no <${tag}> whose ${attribute} matches ${pattern}`);
    return new URL(element[attribute], this.url).href;
  }
}

export class Browser {
  #cookies = new Map();

  constructor(siteUrl) {
    this.siteUrl = siteUrl;
  }

  async open(path, request = {}) {
    let url = new URL(path, this.siteUrl);
    for (let count = 0; count < maxRedirects; count++) {
      const response = await this.send(url, count === 0 ? request : {});
      const html = await response.text();
      const location = response.headers.get('location');
      if (!location) return new Page(url.href, response.status, html);
      url = new URL(location, url);
    }
    assert.fail(`${path} is a redirect loop`);
  }

  /** Sends the page's first form that has all these fields and whose action contains a text. */
  async submit(page, fields = {}, action = '') {
    page.assertStatus(200);
    for (const [html] of page.html.matchAll(/<form\b.*?<\/form>/gs)) {
      const [form] = listElements(html, 'form');
      const controls = listElements(html, '(?:input|textarea|select|button)').filter(control => control.name);
      const hasFields = Object.keys(fields).every(name => controls.some(control => control.name === name));
      if (form.method !== 'post' || !hasFields || !(form.action ?? '').includes(action)) continue;

      const preset = controls.filter(control => control.type === 'hidden' || 'checked' in control);
      const kept = preset.filter(control => !(control.name in fields));
      const body = new URLSearchParams([...kept.map(({ name, value }) => [name, value]), ...Object.entries(fields)]);
      const headers = { origin: new URL(page.url).origin, 'sec-fetch-site': 'same-origin' };
      const next = await this.open(new URL(form.action ?? '', page.url), { method: 'POST', headers, body });
      return next.assertStatus(200);
    }
    assert.fail(`${page.url} has no form "${action}" with the fields [${Object.keys(fields)}]`);
  }

  async download(url, type) {
    const response = await this.send(new URL(url, this.siteUrl));
    assert.equal(response.status, 200, `${url} returned ${response.status}`);
    assert.ok(response.headers.get('content-type').startsWith(type), `${url} is no ${type}`);
    return Buffer.from(await response.arrayBuffer());
  }

  async send(url, request = {}) {
    assert.equal(new URL(url).origin, new URL(this.siteUrl).origin, `${url} leads away from the site`);
    const cookie = [...this.#cookies].map(pair => pair.join('=')).join('; ');
    const response = await fetch(url, {
      ...request,
      headers: { ...request.headers, ...(cookie && { cookie }) },
      redirect: 'manual',
      signal: AbortSignal.timeout(60_000),
    });
    for (const line of response.headers.getSetCookie()) {
      const [, name, value] = line.match(/^([^=]+)=([^;]*)/);
      if (value) this.#cookies.set(name, value);
      else this.#cookies.delete(name);
    }
    return response;
  }
}
