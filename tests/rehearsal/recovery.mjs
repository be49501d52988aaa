// The steps that lose the site and bring it back.
import assert from 'node:assert/strict';
import { listStagingSteps } from './addresses.mjs';
import { connectRelay } from './mail.mjs';
import { assertPlayable, makePhoneVideo } from './media.mjs';
import { publishWithNewsletter } from './publication.mjs';

/** `checksAgain` are the steps that check the publication on the restored site. */
export function listRecoverySteps(rehearsal, checksAgain) {
  const { site, installation } = rehearsal;
  const checkHealth = () => installation.checkHealth();
  return [
    { name: 'back up', act: () => installation.run('backup') },
    { name: 'doctor finds no problem', check: checkHealth },
    ...listStagingSteps(rehearsal),
    wipe(rehearsal),
    {
      name: 'restore',
      act: () => installation.run('restore'),
      // This uses the old site's key.
      check: async () => assert.ok(await site.hasArticles(), 'the site has no articles'),
    },
    signInAgain(rehearsal),
    ...checksAgain,
    publishAgain(rehearsal),
    { name: 'back up the restored site', act: () => installation.run('backup') },
    { name: 'doctor finds no problem on the restored site', check: checkHealth },
  ];
}

function wipe(rehearsal) {
  const { site, installation } = rehearsal;
  return {
    name: 'wipe',
    act: () => installation.run('wipe'),
    async check() {
      const newKey = await installation.run('key');
      assert.ok(!(await site.hasArticles(newKey)), 'the site still has articles');
      const { subscribers } = await site.call('GET /api/subscribers', undefined, newKey);
      assert.deepEqual(subscribers, []);
      (await site.visitor.open(rehearsal.videoStory.url)).assertStatus(404);
      (await site.visitor.open(rehearsal.videoStory.videoUrl)).assertStatus(404);
    },
  };
}

// Backups have no sessions, and no key for the relay's password.
function signInAgain(rehearsal) {
  const { administrator, member, earlierMember } = rehearsal;
  const { browser, account } = administrator;
  return {
    name: "sign in again, and enter the relay's password",
    async act() {
      await browser.submit(await browser.open('/newsroom/sign-in'), account);
      await connectRelay(rehearsal);
      await member.signIn();
      await earlierMember?.signIn();
    },
    check: async () => (await browser.open('/newsroom/people')).assertHas(account.email),
  };
}

function publishAgain(rehearsal) {
  const { site, mailbox, folder, administrator, subscriber, leaver } = rehearsal;
  const headline = 'The Bell is back';
  let story;
  return {
    name: 'publish and mail from the restored site',
    async act() {
      const { browser } = administrator;
      await browser.submit(await browser.open('/newsroom/newsletters'), {}, 'release');
      const upload = await site.call('POST /api/recordings?name=IMG_0043.MOV', await makePhoneVideo(folder, 2));
      const body = `<p>Nothing was lost.</p><video src="${upload.url}"></video>`;
      story = await publishWithNewsletter(site, { headline, body });
    },
    async check() {
      await assertPlayable(rehearsal, await site.visitor.open(story.url), '720x1280');
      await mailbox.getOnlyMessage(subscriber.email, headline);
      assert.deepEqual(await mailbox.listMessages(leaver.email, headline), []);
      // The confirmation, the video, its correction and this issue: the restored site has repeated nothing.
      assert.equal((await mailbox.listMessages(subscriber.email)).length, 4);
    },
  };
}
