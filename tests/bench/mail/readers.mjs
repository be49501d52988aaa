// Fills the newsletter with the id bench.
import { until } from '../edge/servers.mjs';
import { post } from '../newsroom/session.mjs';

const patienceSeconds = 1_800;

export async function importReaders(site, count, cookie) {
  const form = new FormData();
  form.set('newsletter', 'bench');
  form.set('status', 'Subscribed');
  form.set('import', 'true');
  form.set('file', new Blob([Array.from({ length: count }, (_, at) => `${at}@readers.example\n`).join('')]));
  const isDone = async () =>
    !(await (await post(site, '/newsroom/newsletters/readers/import', form, cookie)).text()).includes('Not reached');
  await until('the import', isDone, patienceSeconds);
}
