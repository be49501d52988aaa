// Reads the mail that the site has handed to Mailpit: https://mailpit.axllent.org/docs/api-v1/
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';

export class Mailbox {
  // Mailpit may still have the mail of an earlier rehearsal.
  domain = `${randomUUID().slice(0, 8)}.example`;

  constructor(url) {
    this.url = url;
  }

  getAddress(name) {
    return `${name}@${this.domain}`;
  }

  async checkConnection() {
    await this.#get('/api/v1/info');
  }

  /** The messages to an address whose subject has a text, the newest first, with `Subject`, `Text` and `HTML`. */
  async listMessages(address, subject = '') {
    const { messages } = await this.#get(`/api/v1/search?query=${encodeURIComponent(`to:${address}`)}`);
    const matching = messages.filter(message => message.Subject.includes(subject));
    return Promise.all(matching.map(message => this.#get(`/api/v1/message/${message.ID}`)));
  }

  async getOnlyMessage(address, subject = '') {
    const messages = await this.listMessages(address, subject);
    assert.equal(messages.length, 1, `${address} has ${messages.length} mails "${subject}" instead of one`);
    return messages[0];
  }

  async #get(path) {
    const response = await fetch(new URL(path, this.url), { signal: AbortSignal.timeout(30_000) });
    assert.ok(response.ok, `Mailpit responded to ${path} with ${response.status}`);
    return response.json();
  }
}
