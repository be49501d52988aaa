// Fills a site of the last release, upgrades it by docs/upgrading.md, and checks that it has kept everything.
import assert from 'node:assert/strict';
import { runProgram } from './installation.mjs';
import { assertPlayable, makePicture, makeWebVideo } from './media.mjs';
import { admit, listSubscribers, newsletter, publishWithNewsletter, tier } from './publication.mjs';
import { Reader } from './reader.mjs';

const headline = 'Dyke holds in the spring tide';
const secret = 'The repair cost four million.';
const note = 'We had named the wrong dyke.';

/** The steps add the `earlierMember` to the rehearsal. */
export function listUpgradeSteps(rehearsal) {
  const { site, installation, mailbox, relay, folder, administrator, upgradeCommand } = rehearsal;
  const reader = new Reader(rehearsal, 'veteran');
  rehearsal.earlierMember = reader;
  const stories = {};

  async function fill() {
    // The last release has no form for the relay.
    await installation.configure({ ConnectionStrings__Smtp: `${relay.href}?tls=off` });
    await reader.subscribe(newsletter);
    await admit(site, reader);
    const picture = await site.call('POST /api/media?name=dyke.jpg', await makePicture(folder, 'testsrc'));
    const pictures = [{ mediaId: picture.id, alt: 'The dyke' }];
    stories.mailed = await publishWithNewsletter(site, { headline, body: '<p>Sandbags helped.</p>', pictures });
    await site.call(`POST /api/articles/${stories.mailed.id}/notes`, { kind: 'Correction', text: note });

    const body = `<p>The bill has come.</p><hr id="paywall"><p>${secret}</p>`;
    stories.restricted = await site.publish({ headline: 'What the dyke cost', body, restrictedTo: [tier] });
    const upload = await site.call('POST /api/recordings?name=tide.mp4', await makeWebVideo(folder));
    stories.video = await site.publish({ headline: 'The tide on video', videos: [{ address: upload.url }] });
    stories.killed = await site.publish({ headline: 'Village evacuated', body: '<p>A false alarm.</p>' });
    await site.call(`POST /api/articles/${stories.killed.id}/kill`, { reason: 'Wrong' });
  }

  async function checkContent() {
    const page = (await site.visitor.open(stories.mailed.url)).assertHas(headline, note);
    await site.visitor.download(page.findUrl('img', 'src', /\/media\//), 'image/');
    (await site.visitor.open('/search?q=sandbags')).assertHas(headline);
    (await reader.browser.open(stories.restricted.url)).assertHas(secret);
    (await site.visitor.open(stories.restricted.url)).assertStatus(200).assertLacks(secret);
    (await site.visitor.open(stories.killed.url)).assertStatus(410);
    (await administrator.browser.open('/newsroom/people')).assertHas(administrator.account.email);
    await mailbox.getOnlyMessage(reader.email, headline);
    await assertPlayable(rehearsal, await site.visitor.open(stories.video.url), '1280x720');
    assert.ok((await listSubscribers(site)).includes(reader.email), 'the list lacks the reader');
  }

  return [
    { name: 'fill the last release', act: fill, check: checkContent },
    { name: 'back up the last release', act: () => installation.run('backup') },
    { name: 'upgrade', isLasting: true, act: () => runProgram('sh', '-c', upgradeCommand), check: checkContent },
  ];
}
