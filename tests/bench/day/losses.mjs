// Compares what the busy day has sent with what readers have got.
import { until } from '../edge/servers.mjs';
import { ask, rest } from '../edge/platform.mjs';
import { api } from '../growth/archive.mjs';
import { approveComments } from './people.mjs';

async function listArticleLosses({ site, sent }) {
  const losses = [];
  for (const [id, headline] of sent) {
    const { path, indexed } = JSON.parse(await api(site, '/api/articles/' + id));
    const isShown = path && (await ask(site, path)).body.includes(headline);
    if (!isShown || !indexed) losses.push(`The last version of article ${id} is not on its page or not indexed.`);
  }
  return losses;
}

async function listCommentLosses({ site, comments }) {
  const published = new Set();
  for (let after = ''; after !== undefined;) {
    const page = JSON.parse(await api(site, `/api/comments?view=all${after && '&after=' + after}`));
    for (const comment of page.items) if (comment.state === 'Published') published.add(comment.text);
    after = page.next ?? undefined;
  }
  return comments.filter(text => !published.has(text)).map(text => `Not published: ${text}`);
}

export async function listLosses(paper) {
  const expected = paper.newsletters.length * paper.subscribers;
  await until('all mails', () => paper.mails.size >= expected, 900).catch(() => {});
  await until('an empty queue', async () => (await approveComments(paper)) === 0);
  await rest(paper, 600);
  const losses = [...(await listArticleLosses(paper)), ...(await listCommentLosses(paper))];
  if (paper.mails.size !== expected) losses.push(`${paper.mails.size} of ${expected} mails have arrived.`);
  for (const [mail, count] of paper.mails) if (count > 1) losses.push(`Mailed ${count} times: ${mail}`);
  return losses;
}
