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
    // The setting is the older way, which the form of a later step replaces.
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

/** `checksAgain` are the steps that check the publication after the second upgrade. */
export function listRollbackSteps(rehearsal, checksAgain) {
  const { site, administrator, upgradeCommand, rollbackCommand } = rehearsal;
  const headline = 'Ferry runs a late service';
  let story;
  return [
    {
      name: 'roll back',
      act: () => runProgram('sh', '-c', rollbackCommand),
      async check() {
        // This proves that the last release is running. A reader's page would not, because a gateway may have cached
        // it while both releases ran.
        (await administrator.browser.open('/newsroom/help')).assertStatus(404);
        (await site.visitor.open(rehearsal.chartStory.url)).assertHas('987');
        (await site.visitor.open('/')).assertHas('Harbour list wins');
        (await site.visitor.open(rehearsal.retractedStory.url)).assertHas(rehearsal.retractedStory.note);
        (await administrator.browser.open('/newsroom')).assertHas(rehearsal.plan.headline);
      },
    },
    {
      name: 'publish on the last release',
      async act() {
        story = await site.publish({ headline, body: '<p>It leaves at midnight.</p>' });
      },
    },
    {
      name: 'upgrade again',
      act: () => runProgram('sh', '-c', upgradeCommand),
      async check() {
        (await site.visitor.open(story.url)).assertHas(headline);
        (await site.visitor.open('/search?q=midnight')).assertHas(headline);
      },
    },
    ...checksAgain,
  ];
}
