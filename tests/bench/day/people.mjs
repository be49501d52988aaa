// The work of the busy day. Random choices are seeded, so each run makes the same.
import { pause } from '../edge/servers.mjs';
import { article, pathOf, post, randomly } from '../edge/platform.mjs';
import { api } from '../growth/archive.mjs';
import { browse } from './paper.mjs';

const fronts = ['/', '/', '/', '/news', '/world', '/sport', '/latest', '/feed.xml'];
const editors = 5;
const savesPerDraft = 120;
const recentCount = 200;
const reader = { 'Accept-Encoding': 'br, gzip', 'User-Agent': 'Mozilla/5.0', Accept: 'text/html' };
const random = randomly(1);
const choose = list => list[Math.floor(random() * list.length)];
const createFresh = (at, words) => ({ ...article(at, { words }), firstPublished: undefined, updated: undefined });

// Most readers come for today's pages. One in twenty reads the archive, which is mostly not in the cache.
function choosePage(paper) {
  const share = random();
  if (share < 0.25) return ['front or feed', choose(fronts)];
  if (share < 0.3) return ['article of the archive', choose(paper.paths)];
  if (share < 0.31) return ['search', '/search?q=' + article(Math.floor(random() * 1_000), { words: 1 }).topics[1]];
  if (share < 0.35 && paper.threads.length > 0) return ['thread', '/_comments/' + choose(paper.threads)];
  return ['recent article', paper.paths.at(-1 - Math.floor(random() * recentCount))];
}

export function addReaders(paper, load, pagesPerSecond) {
  load.repeat(1_000 / pagesPerSecond, () => {
    const [kind, path] = choosePage(paper);
    return load.time(`reader: ${kind}`, () => browse(paper.site, path, reader));
  });
}

// Every fourth item is an update of the one before.
export async function addWire(paper, load) {
  const settings = { label: 'Wire', scopes: ['write'], policy: 'review-doubtful' };
  const { key } = JSON.parse(await api(paper.site, '/api/keys', JSON.stringify(settings)));
  load.repeatInTurn(2_000, async round => {
    const isUpdate = round % 4 === 3;
    const { guid, headline, section, body } = createFresh(1_000_000 + round - Number(isUpdate), 400);
    const item = {
      uri: guid,
      type: 'text',
      language: 'en',
      headline: isUpdate ? headline + ' updated' : headline,
      subject: [{ name: section }],
      body_html: body,
      versioncreated: new Date().toISOString(),
    };
    const send = () => api(paper.site, '/api/documents', JSON.stringify(item), { key });
    const response = await load.time('wire: item', send);
    paper.sent.set(JSON.parse(response).id, item.headline);
  });
}

let corrections = 0;

// Sends the next version of one article, and asks for its page until that has it.
export async function correct(paper, load) {
  const standfirst = `Numbered ${++corrections} of many.`;
  await load.time('correction to reader', async () => {
    const id = await post(paper.site, { ...createFresh(2_000_000, 600), standfirst });
    paper.followed ??= await pathOf(paper.site, id);
    const end = performance.now() + 60_000;
    while (!(await browse(paper.site, paper.followed)).body.includes(standfirst)) {
      if (performance.now() > end) throw new Error(`Readers did not get the correction: ${standfirst}`);
      await pause(5);
    }
  });
}

// An editor saves once a second, as while typing, and publishes after two minutes.
function addEditor(paper, load, number) {
  let draft;
  load.repeatInTurn(1_000, async round => {
    const { headline, section, standfirst, body } = createFresh(
      3_000_000 + number * 100_000 + (draft?.at ?? round),
      600,
    );
    const send = async (path, sent) =>
      JSON.parse((await browse(paper.site, '/newsroom/api/drafts' + path, paper.editor, sent)).body);
    draft ??= { ...(await send('', { article: { headline } })), at: round, version: 0 };
    const text = `${body}<p>Save ${round}.</p>`;
    const save = {
      steps: '[]',
      document: JSON.stringify({ text }),
      article: { headline, section, standfirst, body: text },
    };
    const { id } = draft;
    await load.time('editor: save', () => send(`/${id}/sync`, { version: draft.version++, tab: `tab${number}`, save }));
    if ((round + number * 2) % 15 === 0)
      await load.time('editor: desk', () => browse(paper.site, '/newsroom', paper.editor));
    if ((round + (number * savesPerDraft) / editors) % savesPerDraft > 0) return;
    draft = undefined;
    const { articleId } = await load.time('editor: publish', () => send(`/${id}/publish`, {}));
    paper.sent.set(articleId, headline);
    paper.paths.push(await pathOf(paper.site, articleId));
    paper.threads = [...paper.threads.slice(-9), articleId];
  });
}

export function addNewsroom(paper, load) {
  for (let number = 0; number < editors; number++) addEditor(paper, load, number);
  load.repeatInTurn(2_000, () => correct(paper, load));
}

export async function approveComments(paper) {
  const ids = JSON.parse(await api(paper.site, '/api/comments')).items.map(comment => comment.id);
  if (ids.length > 0) await api(paper.site, '/api/comments/decisions', JSON.stringify({ ids, action: 'Approve' }));
  return ids.length;
}

export function addAudience(paper, load) {
  load.repeat(2_000, async round => {
    const thread = choose(paper.threads);
    if (!thread) return;
    const form = new URLSearchParams({ name: 'A reader', text: `Comment ${round}: ${article(round).standfirst}` });
    const member = paper.members[round % paper.members.length];
    await load.time('member: comment', () =>
      browse(paper.site, '/_account/me/comment?article=' + thread, member, form),
    );
    paper.comments.push(form.get('text'));
  });
  load.repeatInTurn(10_000, async () => {
    await load.time('moderator: queue', () => browse(paper.site, '/newsroom/comments', paper.editor));
    await load.time('moderator: approval', () => approveComments(paper));
  });
  load.repeatInTurn(15 * 60_000, async round => {
    const story = { ...createFresh(4_000_000 + round, 600), headline: `Letter ${round}` };
    const id = await post(paper.site, story);
    await pathOf(paper.site, id);
    const order = new URLSearchParams({ article: id, newsletter: 'bench' });
    await browse(paper.site, '/newsroom/newsletters/send', paper.editor, order);
    paper.newsletters.push(id);
  });
}
