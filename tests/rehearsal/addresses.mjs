// The steps under the site's other URL: as a staging copy, and after a change of domain.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { Browser } from './browser.mjs';
import { connectRelay } from './mail.mjs';
import { assertPlayable } from './media.mjs';
import { listSubscribers, publishWithNewsletter } from './publication.mjs';
import { findLink } from './reader.mjs';

// Audience looks for new sendings more often than this.
const silenceMilliseconds = 30_000;

async function signIn({ otherSite, administrator }) {
  const browser = new Browser(otherSite.url);
  const form = await otherSite.waitFor(async () => (await browser.open('/newsroom/sign-in')).assertStatus(200));
  await browser.submit(form, administrator.account);
  return browser;
}

const toOtherSite = ({ otherSite }, url) => new URL(new URL(url).pathname, otherSite.url).href;

/** The steps wipe the site, and leave its settings as they were. */
export function listStagingSteps(rehearsal) {
  const { site, otherSite: copy, installation, mailbox, subscriber } = rehearsal;
  const headline = 'Only a trial';
  return [
    {
      name: 'restore into a staging copy',
      async act() {
        await installation.configure({ Site__Address: copy.url, Site__IsCopy: 'true' });
        await installation.run('wipe');
        await installation.run('restore');
      },
      async check() {
        assert.match(await installation.run('broadsheet', 'address'), /This site is a copy/);
        const page = await copy.visitor.open(toOtherSite(rehearsal, rehearsal.videoStory.url));
        await assertPlayable({ ...rehearsal, site: copy }, page, '720x1280');
      },
    },
    {
      name: 'the copy mails staff, but no reader',
      async act() {
        const browser = await signIn(rehearsal);
        (await browser.open('/newsroom')).assertHas('This site is a copy');
        await connectRelay(rehearsal, browser);
        // A restore alone holds mail back, which would prove nothing about a copy.
        await browser.submit(await browser.open('/newsroom/newsletters'), {}, 'release');
        await publishWithNewsletter(copy, { headline, body: '<p>No reader may get this.</p>' });
        await sleep(silenceMilliseconds);
        assert.deepEqual(await mailbox.listMessages(subscriber.email, headline), []);
      },
    },
    {
      name: "remove the copy's settings",
      act: () => installation.configure({ Site__Address: site.url, Site__IsCopy: null }),
    },
  ];
}

export function listMoveSteps(rehearsal) {
  const { site, otherSite: moved, installation, mailbox, subscriber } = rehearsal;
  const headline = 'The Bell has a new address';
  let linkingStory;
  let feedIds;

  async function listFeedIds(feedSite) {
    const feed = await feedSite.visitor.open('/feed.xml');
    return feed.assertHas('Seals in brief').html.match(/[^>]+(?=<\/guid>)/g);
  }

  return [
    {
      name: 'change the domain',
      async act() {
        const body = `<p>Read <a href="${rehearsal.videoStory.url}">the whole story</a>.</p>`;
        linkingStory = await site.publish({ headline: 'Seals in brief', body });
        feedIds = await site.waitFor(() => listFeedIds(site));
        await installation.configure({ Site__Address: moved.url });
        const browser = await signIn(rehearsal);
        await browser.submit(await browser.open('/newsroom'), {}, '/address/moved');
      },
      async check() {
        const storyUrl = toOtherSite(rehearsal, rehearsal.videoStory.url);
        const redirect = await site.visitor.send(rehearsal.videoStory.url);
        assert.deepEqual([redirect.status, redirect.headers.get('location')], [301, storyUrl]);
        const page = await moved.visitor.open(toOtherSite(rehearsal, linkingStory.url));
        page.assertHas('the whole story').assertLacks(new URL(site.url).host);
        await assertPlayable({ ...rehearsal, site: moved }, await moved.visitor.open(storyUrl), '720x1280');
        assert.deepEqual(await listFeedIds(moved), feedIds);
      },
    },
    {
      name: 'mail from the new domain',
      act: () => publishWithNewsletter(moved, { headline, body: '<p>Please change your bookmarks.</p>' }),
      async check() {
        const { Text: text } = await mailbox.getOnlyMessage(subscriber.email, headline);
        assert.ok(text.includes(new URL(moved.url).host), 'the mail has no link to the new domain');
        assert.ok(!text.includes(new URL(site.url).host), 'the mail has a link to the former domain');
      },
    },
    {
      name: 'unsubscribe by a mail from the former domain',
      async act() {
        const message = await mailbox.getOnlyMessage(subscriber.email, 'The Bell is back');
        const redirect = await site.visitor.send(findLink(message, '/_account/unsubscribe'));
        await moved.visitor.submit(await moved.visitor.open(redirect.headers.get('location')));
      },
      check: async () => assert.ok(!(await listSubscribers(moved)).includes(subscriber.email), 'still on the list'),
    },
    { name: 'back up the moved site', act: () => installation.run('backup') },
    { name: 'doctor finds no problem on the moved site', check: () => installation.checkHealth() },
  ];
}
