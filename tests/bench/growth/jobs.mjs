// The operations that change something. Each has its preparation, which is not measured.
import { randomBytes } from 'node:crypto';
import { dirname, join } from 'node:path';
import { crc32, deflateSync } from 'node:zlib';
import { pause, until } from '../edge/servers.mjs';
import { KEY, rest } from '../edge/platform.mjs';
import { api, changeStores, patienceSeconds, postArticle, runProgram, shutDown, startSite } from './archive.mjs';

// A PNG of random pixels, because a killed picture is rejected from then on.
export function createPicture(size = 64) {
  const number = value => Buffer.from(value.toString(16).padStart(8, '0'), 'hex');
  const chunk = (name, data) => {
    const body = Buffer.concat([Buffer.from(name), data]);
    return Buffer.concat([number(data.length), body, number(crc32(body))]);
  };
  const rows = Array.from({ length: size }, () => Buffer.concat([Buffer.of(0), randomBytes(size)]));
  return Buffer.concat([
    Buffer.from('89504e470d0a1a0a', 'hex'),
    chunk('IHDR', Buffer.concat([number(size), number(size), Buffer.of(8, 0, 0, 0, 0)])),
    chunk('IDAT', deflateSync(Buffer.concat(rows))),
    chunk('IEND', Buffer.alloc(0)),
  ]);
}

async function postWithPicture(site) {
  const picture = JSON.parse(await api(site, '/api/media', createPicture(), { type: 'image/png' })).id;
  const id = await postArticle(site, { pictures: [{ mediaId: picture }] });
  await pause(1_000);
  return { picture, id };
}

const pictureKill = {
  name: 'picture kill',
  settleMilliseconds: 200,
  prepare: postWithPicture,
  run: (site, { picture }) => api(site, `/api/media/${picture}/kill`, '{"reason": "No licence"}'),
  async finish(site, { picture, id }) {
    if ((await api(site, `/api/articles/${id}`)).includes(picture)) throw new Error(`${id} still has its picture`);
  },
};

const erasure = {
  name: 'erasure',
  settleMilliseconds: 200,
  async prepare(site) {
    const { id } = await postWithPicture(site);
    await api(site, `/api/articles/${id}/kill`, '{"reason": "Court order"}');
    await pause(1_000);
    return id;
  },
  async run(site, id) {
    const erase = async () => JSON.parse(await api(site, `/api/articles/${id}/erase`, '{}')).waitingFor.length === 0;
    if (!(await erase())) await until('the erasure', erase, patienceSeconds, 500);
  },
};

// The site has no endpoint for it. The command reports its CPU time without its start.
const receipts = {
  name: 'receipts, 500 expired',
  rounds: 5,
  run: async site => ({ commandMilliseconds: Number(await changeStores(site, 'expire-receipts')) }),
};

async function readRebuild(site) {
  const processes = JSON.parse(await api(site, '/api/status/processes'));
  return processes.filter(process_ => process_.status !== 'silent').flatMap(process_ => process_.rebuilds)[0];
}

async function stopSite(site) {
  await shutDown(site.process);
  delete site.processes.site;
}

const restartSite = async site => Object.assign(site, await startSite(site.own, site.mongo, site.program));

// From the start of the process until 5,000 more articles are written. The rebuild is then given up.
const rebuild = {
  name: 'rebuild, resumed',
  rounds: 3,
  warmUp: 0,
  async prepare(site) {
    await api(site, '/api/rebuild/pages', '{}');
    await until('the rebuild', async () => (await readRebuild(site)).articles >= 2_000, patienceSeconds, 250);
    await stopSite(site);
  },
  async run(site) {
    await restartSite(site);
    let progress;
    const hasGoneOn = async () => {
      progress = await readRebuild(site);
      return progress.isDone || progress.articles >= (progress.resumedAfter ?? 0) + 5_000;
    };
    await until('the rebuild to go on', hasGoneOn, patienceSeconds, 250);
    if (!progress.resumedAfter) throw new Error('The rebuild began again.');
  },
  async finish(site) {
    await stopSite(site);
    await changeStores(site, 'cancel-rebuild');
    await restartSite(site);
  },
};

function backUp(site) {
  const tool = join(dirname(site.program), 'Broadsheet.Tool.dll');
  return runProgram(tool, ['backup', join(site.own, 'backup'), '--to', site.site, '--key', KEY]);
}

const backup = {
  name: 'backup, 100 changes',
  rounds: 3,
  async prepare(site) {
    await backUp(site);
    const { articles } = JSON.parse(await api(site, '/api/articles?state=published&limit=50'));
    for (const { id } of articles)
      await api(site, `/api/articles/${id}`, '{"headline": "Changed"}', { method: 'PATCH' });
    await Promise.all(articles.map(() => postArticle(site)));
    await rest(site, patienceSeconds);
  },
  async run(site) {
    const output = await backUp(site);
    if (!output.includes('(incremental)')) throw new Error(`The backup was not incremental: ${output}`);
  },
};

// The backup is last, because the run after an erasure reads everything.
export const jobs = [pictureKill, erasure, receipts, rebuild, backup];
