// Connects Mailpit as the site's relay, with the newsroom's form.
import assert from 'node:assert/strict';

/** Also enters the password again, which a restored site asks for. Returns when a test mail has arrived. */
export async function connectRelay({ site, mailbox, relay, administrator }, browser = administrator.browser) {
  const { account } = administrator;
  const fields = {
    host: relay.hostname,
    port: relay.port,
    security: 'none',
    user: 'bell',
    password: 'Mailpit accepts any',
    from: mailbox.getAddress('news'),
    current: account.password,
  };
  const page = await browser.submit(await browser.open('/newsroom/mail'), fields, '/mail/relay');
  const countTests = async () => (await mailbox.listMessages(account.email, 'Test')).length;
  const earlierTests = await countTests();
  await browser.submit(page, {}, '/mail/test');
  await site.waitFor(async () => assert.equal(await countTests(), earlierTests + 1, 'the test has not arrived'));
}

export function connectMail(rehearsal) {
  const { installation, relay } = rehearsal;
  return {
    name: 'connect mail in the browser',
    async act() {
      // The form accepts only relays on the internet, unless the operator allows another network.
      await installation.configure({
        ConnectionStrings__Smtp: null,
        Ingestion__Fetch__AllowedNetworks__0: `${relay.hostname}/32`,
      });
      await connectRelay(rehearsal);
    },
  };
}
