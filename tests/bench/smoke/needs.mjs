// The things that benchmarks need and do not install themselves.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

const runQuietly = (command, ...args) => spawnSync(command, args, { encoding: 'utf8', timeout: 30_000 });
const hasFile = (folder, name) => Boolean(folder) && existsSync(join(folder, name));
const cache = process.env.BROADSHEET_TEST_CACHE ?? '/var/tmp/broadsheet-tests';

// The benchmarks have different defaults for these, so a smoke run names them.
export const places = {
  BROADSHEET_TEST_BACKING: process.env.BROADSHEET_TEST_BACKING ?? join(cache, 'backing'),
  BROADSHEET_TEST_CHROMIUM:
    process.env.BROADSHEET_TEST_CHROMIUM ?? ['/usr/bin/chromium', '/usr/bin/chromium-headless-shell'].find(existsSync),
};

export const needs = {
  backing: {
    isMet: () => hasFile(places.BROADSHEET_TEST_BACKING, '.broadsheet'),
    advice: 'needs RabbitMQ and MongoDB: run tests/backing/setup FOLDER and set BROADSHEET_TEST_BACKING',
  },
  chromium: {
    isMet: () => Boolean(places.BROADSHEET_TEST_CHROMIUM),
    advice: 'needs Chromium: install it or set BROADSHEET_TEST_CHROMIUM',
  },
  corpora: {
    isMet: () => hasFile(process.env.BROADSHEET_CORPORA, '.'),
    advice: 'needs the corpora: set BROADSHEET_CORPORA',
    isAbsentInCi: true,
  },
  ffmpeg: {
    isMet: () => runQuietly('ffmpeg', '-version').status === 0,
    advice: 'needs ffmpeg on PATH',
  },
  history: {
    isMet: () => runQuietly('git', 'rev-parse', '--is-shallow-repository').stdout?.trim() === 'false',
    advice: 'needs the git history: run git fetch --unshallow',
  },
  release: {
    isMet: () => hasFile(process.env.BROADSHEET_TEST_RELEASE, 'Broadsheet.AllInOne'),
    advice: 'needs an earlier release: run tests/release/setup FOLDER and set BROADSHEET_TEST_RELEASE',
  },
};
