// The things that readers do on the site's forms and in their mail.
import assert from 'node:assert/strict';
import { Browser } from './browser.mjs';

export function findLink(message, path) {
  const link = message.Text.match(/https?:\/\/[^\s<>]+/g)?.find(url => url.includes(path));
  assert.ok(link, `the mail "${message.Subject}" has no link to ${path}`);
  return link;
}

export class Reader {
  constructor({ site, mailbox }, name) {
    this.site = site;
    this.mailbox = mailbox;
    this.email = mailbox.getAddress(name);
    this.browser = new Browser(site.url);
  }

  async subscribe(newsletter) {
    const form = await this.site.waitFor(async () => (await this.browser.open('/_account')).assertHas(newsletter));
    const invitation = await this.#requestMail(() => this.browser.submit(form, { email: this.email, newsletter }));
    await this.browser.submit(await this.browser.open(findLink(invitation, '/_account/confirm')));
  }

  async unsubscribe(message) {
    await this.browser.submit(await this.browser.open(findLink(message, '/_account/unsubscribe')));
  }

  async signIn() {
    const form = await this.site.waitFor(async () => (await this.browser.open('/_account/sign-in')).assertStatus(200));
    let codeForm;
    const mail = await this.#requestMail(async () => {
      codeForm = await this.browser.submit(form, { email: this.email });
    });
    const [code] = mail.Text.match(/\b\d{6}\b/);
    await this.browser.submit(codeForm, { code });
  }

  async #requestMail(request) {
    const earlier = await this.mailbox.listMessages(this.email);
    await request();
    return this.site.waitFor(async () => {
      const messages = await this.mailbox.listMessages(this.email);
      assert.ok(messages.length > earlier.length, `no mail for ${this.email} has reached Mailpit`);
      return messages[0];
    });
  }
}
