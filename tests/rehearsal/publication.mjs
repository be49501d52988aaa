// The steps of the publication. A step with `isLasting` is checked again after the rollback and the restore.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { Browser, listElements } from './browser.mjs';
import { assertPlayable, makePhoneVideo, makePicture } from './media.mjs';
import { Reader } from './reader.mjs';

const siteName = 'The Lowmere Bell';
export const newsletter = 'morning';
export const tier = 'supporter';

/** These steps also work on the last release. They add the `administrator` to the rehearsal. */
export function listOpeningSteps(rehearsal) {
  const { site, installation, mailbox } = rehearsal;
  const account = { email: mailbox.getAddress('editor'), password: randomUUID() };
  const browser = new Browser(site.url);
  rehearsal.administrator = { account, browser };
  return [
    { name: "set the site's URL", act: () => installation.configure({ Site__Address: site.url }) },
    {
      name: 'create the administrator',
      async act() {
        const [link] = (await installation.run('broadsheet', 'people', 'first-link')).match(/https?:\/\/\S+/);
        await browser.submit(await browser.open(link), { name: 'Ada Lind', ...account });
      },
      check: async () => (await browser.open('/newsroom/people')).assertHas(account.email),
    },
    {
      name: 'name the site, and offer a newsletter and a tier',
      isLasting: true,
      act: () =>
        site.call('PATCH /api/site/settings', {
          name: siteName,
          newsletters: [{ id: newsletter, name: 'Morning Bell' }],
          tiers: [{ id: tier, name: 'Supporter' }],
        }),
      check: async () => (await site.visitor.open('/')).assertHas(siteName, 'Morning Bell', '/_account/me'),
    },
  ];
}

/** The steps share the `videoStory`, and add the `subscriber`, the `leaver` and the `member` to the rehearsal. */
export function listPublicationSteps(rehearsal) {
  for (const name of ['subscriber', 'leaver', 'member']) rehearsal[name] = new Reader(rehearsal, name);
  const steps = [importArchive, pickTheme, subscribe, publishVideo, mailVideo, unsubscribe, admitMember];
  steps.push(approveComment, correct, kill);
  return steps.map(createStep => ({ isLasting: true, ...createStep(rehearsal) }));
}

function importArchive({ site, folder }) {
  async function waitForState(id, state) {
    await site.waitFor(async () => {
      const job = await site.call(`GET /api/imports/${id}`);
      assert.equal(job.state, state, `the import is ${job.state}: ${job.error}`);
    });
  }
  return {
    name: 'import an archive',
    async act() {
      await site.call('PATCH /api/comments/settings', { enabled: true });
      const archive = new Blob([await readFile(new URL('archive.xml', import.meta.url))], { type: 'application/xml' });
      const { id } = await site.call('POST /api/imports?dryRun=true&download=false&comments=include', archive);
      await waitForState(id, 'ready');
      const { files } = await site.call(`GET /api/imports/${id}/media`);
      await site.call(`PUT /api/imports/${id}/media/${files[0].id}`, await makePicture(folder, 'smptebars'));
      await site.call(`POST /api/imports/${id}/start`);
      await waitForState(id, 'done');
    },
    async check() {
      const post = await site.visitor.open('/2019/05/old-mill/');
      post.assertHas('The old mill turns again', 'repaired all four sails', 'Mara Velde', '2019-05-04');
      await site.visitor.download(post.findUrl('img', 'src', /\/media\//), 'image/');
      (await site.visitor.open(post.findUrl('a', 'href', /\/_comments\//))).assertHas('the last miller');
      (await site.visitor.open('/who-we-are/')).assertHas('since 1904');
      (await site.visitor.open('/search?q=sails')).assertHas(new URL(post.url).pathname);
    },
  };
}

function pickTheme({ site }) {
  return {
    name: 'pick a theme',
    act: () => site.call('POST /api/site/themes/journal/activate'),
    async check() {
      for (const path of ['/', '/2019/05/old-mill/', '/_account']) {
        const page = await site.visitor.open(path);
        await site.visitor.download(page.findUrl('link', 'href', /\/themes\/journal\./), 'text/css');
      }
    },
  };
}

export async function listSubscribers(site) {
  const { subscribers } = await site.call(`GET /api/subscribers?newsletter=${newsletter}`);
  return subscribers.map(subscriber => subscriber.email);
}

function subscribe({ site, subscriber, leaver }) {
  return {
    name: 'subscribe by form and mail',
    async act() {
      await subscriber.subscribe(newsletter);
      await leaver.subscribe(newsletter);
    },
    check: async () => assert.ok((await listSubscribers(site)).includes(subscriber.email), 'the list lacks the reader'),
  };
}

/** Publishes a draft and mails it, and returns the article's `id` and `url`. */
export async function publishWithNewsletter(site, article) {
  const draft = await site.call('POST /api/drafts', { article: { section: 'News', language: 'en', ...article } });
  const { articleId } = await site.call(`POST /api/drafts/${draft.id}/publish`, { newsletter });
  return site.waitForArticle(articleId);
}

const videoHeadline = 'Seals return to the harbour';
const writeVideoBody = (count, url) => `<p>${count} seals lay on the slipway.</p><video src="${url}"></video>`;

function publishVideo(rehearsal) {
  const { site, folder } = rehearsal;
  return {
    name: 'publish a phone video',
    async act() {
      const upload = await site.call('POST /api/recordings?name=IMG_0042.MOV', await makePhoneVideo(folder));
      // A newsletter that leaves before the conversion has ended goes without the video.
      await site.waitFor(async () => {
        const { conversion } = await site.call(`GET /api/media/${upload.id}`);
        assert.ok(!conversion, `the conversion has not ended: ${JSON.stringify(conversion)}`);
      });
      const article = { headline: videoHeadline, body: writeVideoBody('Twelve', upload.url) };
      rehearsal.videoStory = { ...(await publishWithNewsletter(site, article)), videoUrl: upload.url };
    },
    async check() {
      (await site.visitor.open('/')).assertHas(videoHeadline);
      const page = await site.visitor.open(rehearsal.videoStory.url);
      await assertPlayable(rehearsal, page.assertHas('seals lay on the slipway'), '720x1280');
    },
  };
}

function mailVideo(rehearsal) {
  const { site, mailbox, subscriber } = rehearsal;
  return {
    name: 'get the newsletter once, with the poster',
    async check() {
      const messages = await mailbox.listMessages(subscriber.email);
      const issues = messages.filter(message => message.Subject === videoHeadline);
      assert.equal(issues.length, 1, `the subscriber has ${issues.length} issues`);
      assert.match(issues[0].Text, /Twelve seals/);
      const poster = listElements(issues[0].HTML, 'img').find(picture => picture.src.includes('/media/'));
      assert.ok(poster, 'the mail has no poster');
      await site.visitor.download(poster.src, 'image/');
    },
  };
}

function unsubscribe({ site, mailbox, leaver }) {
  return {
    name: "unsubscribe by the mail's link",
    act: async () => leaver.unsubscribe(await site.waitFor(() => mailbox.getOnlyMessage(leaver.email, videoHeadline))),
    check: async () => assert.ok(!(await listSubscribers(site)).includes(leaver.email), 'the list has the reader'),
  };
}

/** Gives a reader the tier, and signs the reader in. */
export async function admit(site, reader) {
  const { id } = await site.call('POST /api/members', { email: reader.email });
  await site.call(`PUT /api/members/${id}/grants/${tier}`, {});
  await reader.signIn();
}

function admitMember({ site, member }) {
  const teaser = 'The council has sold the ferry.';
  const secret = 'The buyer is Quillfeather.';
  let story;
  return {
    name: 'admit a member',
    async act() {
      const body = `<p>${teaser}</p><hr id="paywall"><p>${secret}</p>`;
      story = await site.publish({ headline: 'Who bought the ferry', body, restrictedTo: [tier] });
      await admit(site, member);
    },
    async check() {
      (await member.browser.open(story.url)).assertHas(teaser, secret);
      (await site.visitor.open(story.url)).assertHas(teaser).assertLacks(secret);
      (await site.visitor.open('/feed.xml')).assertHas(teaser).assertLacks(secret);
    },
  };
}

function approveComment(rehearsal) {
  const { site, member } = rehearsal;
  const text = 'I counted them from the lighthouse.';
  const openThread = () => site.visitor.open(`/_comments/${rehearsal.videoStory.id}`);
  return {
    name: 'approve a comment',
    async act() {
      await member.browser.submit(await openThread(), { name: 'Ines Marsh', text }, '/_account/me/comment');
      const { items } = await site.call('GET /api/comments');
      assert.equal(items.length, 1, `${items.length} comments wait instead of one`);
      (await openThread()).assertLacks(text);
      await site.call('POST /api/comments/decisions', { action: 'Approve', ids: [items[0].id] });
    },
    check: async () => (await openThread()).assertHas(text, 'Ines Marsh'),
  };
}

function correct(rehearsal) {
  const { site, mailbox, administrator, subscriber, leaver } = rehearsal;
  const note = 'An earlier version had miscounted the seals.';
  return {
    name: 'correct, and mail the correction',
    async act() {
      const { id, videoUrl } = rehearsal.videoStory;
      await site.call(`PATCH /api/articles/${id}`, { body: writeVideoBody('Twenty', videoUrl) });
      await site.call(`POST /api/articles/${id}/notes`, { kind: 'Correction', text: note });
      const page = await site.waitFor(async () =>
        (await administrator.browser.open(`/newsroom/articles/${id}`)).assertHas('send-correction'),
      );
      await administrator.browser.submit(page, {}, 'send-correction');
    },
    async check() {
      (await site.visitor.open(rehearsal.videoStory.url)).assertHas('Twenty seals', note).assertLacks('Twelve seals');
      (await site.visitor.open('/corrections')).assertHas(note);
      assert.match((await mailbox.getOnlyMessage(subscriber.email, 'Correction')).Text, /miscounted the seals/);
      assert.deepEqual(await mailbox.listMessages(leaver.email, 'Correction'), []);
    },
  };
}

function kill({ site, folder }) {
  const headline = 'Harbour master under suspicion';
  const lists = ['/', '/latest', '/feed.xml', '/sitemap-news.xml', '/search?q=smuggling'];
  let story;
  let pictureUrl;
  return {
    name: 'kill',
    async act() {
      const picture = await site.call('POST /api/media?name=quay.jpg', await makePicture(folder, 'rgbtestsrc'));
      const pictures = [{ mediaId: picture.id, alt: 'The quay' }];
      story = await site.publish({ headline, body: '<p>He is accused of smuggling.</p>', pictures });
      // Every cache has the story before the kill.
      for (const path of lists) await site.waitFor(async () => (await site.visitor.open(path)).assertHas(headline));
      pictureUrl = (await site.visitor.open(story.url)).findUrl('img', 'src', /\/media\//);
      await site.visitor.download(pictureUrl, 'image/');

      await site.call(`POST /api/articles/${story.id}/kill`, { kind: 'Legal', reason: 'Court order' });
      await site.waitFor(async () => {
        const report = await site.call(`GET /api/articles/${story.id}/kill`);
        assert.ok(report.isComplete, `the kill is not complete: ${JSON.stringify(report)}`);
      });
    },
    async check() {
      (await site.visitor.open(story.url)).assertStatus(451).assertLacks(headline, 'smuggling');
      (await site.visitor.open(pictureUrl)).assertStatus(410);
      for (const path of lists) (await site.visitor.open(path)).assertStatus(200).assertLacks(headline);
    },
  };
}
