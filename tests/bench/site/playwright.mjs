import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

export function loadPlaywright() {
  const tools = join(process.env.BROADSHEET_TEST_CACHE ?? '/var/tmp/broadsheet-tests', 'editor-tools');
  if (!existsSync(join(tools, 'node_modules/playwright-core')))
    execFileSync('npm', ['install', '--silent', '--no-audit', '--no-fund', '--prefix', tools, 'playwright-core@1']);
  return createRequire(join(tools, 'index.js'))('playwright-core');
}
