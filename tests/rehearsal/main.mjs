// Reads the options, runs the steps in order and counts them. ./run has the usage.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { listMoveSteps } from './addresses.mjs';
import { listDeskSteps } from './desk.mjs';
import { Installation } from './installation.mjs';
import { connectMail } from './mail.mjs';
import { Mailbox } from './mailbox.mjs';
import { listOpeningSteps, listPublicationSteps } from './publication.mjs';
import { listRecoverySteps } from './recovery.mjs';
import { describeError, Site } from './site.mjs';
import { listRollbackSteps, listUpgradeSteps } from './upgrade.mjs';

function readOptions() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      installation: { type: 'string' },
      mailpit: { type: 'string', default: 'http://localhost:8025' },
      relay: { type: 'string', default: '127.0.0.1:1025' },
      'other-url': { type: 'string' },
      upgrade: { type: 'string' },
      rollback: { type: 'string' },
      timeout: { type: 'string', default: '300' },
    },
  });
  const [url] = positionals;
  if (positionals.length !== 1 || !/^https?:\/\//.test(url)) throw new Error("give the site's URL");
  if (!values.installation) throw new Error('give --installation');
  if (!/^https?:\/\//.test(values['other-url'] ?? '')) throw new Error('give --other-url');
  if (!/^[\d.]+:\d+$/.test(values.relay)) throw new Error('give --relay as an IPv4 address with a port');
  if (values.rollback && !values.upgrade) throw new Error('give --upgrade with --rollback');
  if (!(Number(values.timeout) > 0)) throw new Error('give --timeout in seconds');
  return { ...values, url, timeoutSeconds: Number(values.timeout) };
}

async function prepareRehearsal() {
  const options = readOptions();
  const installation = new Installation(options.installation);
  const site = new Site(options.url, await installation.run('key'), options.timeoutSeconds);
  // The rehearsal wipes the site, so it must never run on one that somebody uses.
  if (await site.hasArticles()) throw new Error('the site has articles, and the rehearsal would wipe them');
  const mailbox = new Mailbox(options.mailpit);
  await mailbox.checkConnection();
  const folder = mkdtempSync(join(tmpdir(), 'broadsheet-rehearsal-'));
  process.on('exit', () => rmSync(folder, { recursive: true }));
  const otherSite = new Site(options['other-url'], site.key, options.timeoutSeconds);
  const relay = new URL(`smtp://${options.relay}`);
  const commands = { upgradeCommand: options.upgrade, rollbackCommand: options.rollback };
  return { site, otherSite, installation, mailbox, relay, folder, ...commands };
}

/** A step has a `name`, and an `act` that runs once or a `check` that is repeated until it holds, or both. */
function listSteps(rehearsal) {
  const steps = listOpeningSteps(rehearsal);
  if (rehearsal.upgradeCommand) steps.push(...listUpgradeSteps(rehearsal));
  steps.push(connectMail(rehearsal), ...listPublicationSteps(rehearsal), ...listDeskSteps(rehearsal));
  const lasting = steps.filter(step => step.isLasting);
  const checkAfter = event => lasting.map(step => ({ name: `after the ${event}: ${step.name}`, check: step.check }));
  if (rehearsal.rollbackCommand) steps.push(...listRollbackSteps(rehearsal, checkAfter('rollback')));
  return [...steps, ...listRecoverySteps(rehearsal, checkAfter('restore')), ...listMoveSteps(rehearsal)];
}

/** Later steps build on earlier ones, so a failed `act` skips the rest. A failed `check` does not. */
async function runSteps(site, steps) {
  let passed = 0;
  let failed = 0;
  for (const step of steps) {
    const started = Date.now();
    let hasActed = false;
    try {
      await step.act?.();
      hasActed = true;
      if (step.check) await site.waitFor(step.check);
      passed++;
      console.log(`ok      ${step.name} (${Math.round((Date.now() - started) / 1000)} s)`);
    } catch (error) {
      failed++;
      console.log(`FAILED  ${step.name}: ${describeError(error)}`);
      if (!hasActed) break;
    }
  }
  const skipped = steps.length - passed - failed;
  const counts = `${passed} passed, ${failed} failed`;
  console.log(skipped > 0 ? `${counts}, ${skipped} skipped` : counts);
  return failed === 0;
}

const rehearsal = await prepareRehearsal().catch(error => {
  console.error(`run: ${describeError(error)}; see tests/rehearsal/run --help`);
  process.exit(2);
});
process.exitCode = (await runSteps(rehearsal.site, listSteps(rehearsal))) ? 0 : 1;
