// Members, readers and comments as a backup has them. A restore is the quickest way to store many.
import { createHash } from 'node:crypto';
import { article } from '../edge/platform.mjs';
import { api } from './archive.mjs';

const linesPerRequest = 200;

export const hash = (text, length = 32) => createHash('sha256').update(text).digest('hex').slice(0, length);
export const getName = at => article(at, { words: 1 }).headline.split(' ').slice(0, 2).join('.') + at;
export const getEmail = at => `${getName(at)}@members.example`;
export const getTime = at => new Date(Date.UTC(2025, 0, 1) + at * 60_000).toISOString();
export const getMemberId = at => hash(`member ${at}`, 16);

export const createReader = at => ({
  id: hash(getEmail(at)),
  email: getEmail(at),
  language: 'en',
  newsletters: ' daily ',
  memberId: getMemberId(at),
  joined: getTime(at),
  changed: getTime(at),
});

export const createMember = at => ({
  id: getMemberId(at),
  readerId: hash(getEmail(at)),
  grants: [{ tier: 'gold', origin: 'Api' }],
  joined: getTime(at),
  changed: getTime(at),
});

export function createComment(id, articleId, memberId, minutes, isHeld) {
  const time = Date.UTC(2026, 0, 1) + minutes * 60_000;
  const order = String((BigInt(time) + 62_135_596_800_000n) * 10_000n).padStart(19, '0') + id;
  const created = new Date(time).toISOString();
  const text = 'The council should have asked the people who use the harbour every day. '.repeat(3);
  const comment = { id, articleId, memberId, name: 'A reader', text, version: 1, order, place: order, created };
  const queue = { state: 'Held', holdReason: 'Newcomer', queueKey: order, queuedAt: created };
  return { ...comment, changed: created, state: 'Published', ...(isHeld ? queue : {}) };
}

export async function restore(site, part, count, create) {
  for (let first = 0; first < count; first += linesPerRequest) {
    const length = Math.min(linesPerRequest, count - first);
    const lines = Array.from({ length }, (_, at) => JSON.stringify(create(first + at)) + '\n');
    await api(site, `/api/backup/${part}`, lines.join(''), { type: 'application/x-ndjson' });
  }
}
