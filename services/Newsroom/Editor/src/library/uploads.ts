import { heicFiles } from '../heic/convert';
import { find, h } from '../page/dom';
import { loadFragment } from '../page/fragment';
import { RequestError } from '../page/request';
import { t } from '../page/text';
import { documentEndings, recordingFiles } from './files';
import { describeOmissions } from './omissions';
import { RecordingPreview } from './preview';
import { type Stored, transfer } from './transfer';

// The server decodes two pictures at a time. Browsers have six connections, and thumbnails need some.
const mostAtOnce = 3;

const queue: (() => Promise<void>)[] = [];
let running = 0;

/** Uploads the files that are chosen or dropped on the page, each with its own progress and error. */
export function acceptUploads(): void {
  const [form, button] = [find('#upload-form'), find('#upload')];
  const input = find<HTMLInputElement>('input', form);
  Object.assign(input, { multiple: true, accept: `image/*,${heicFiles},${recordingFiles},${documentEndings.join()}` });
  find('[data-plain]', form).hidden = true;
  find('[data-scripted]', form).hidden = button.hidden = false;
  button.addEventListener('click', () => input.click());
  input.addEventListener('change', () => {
    for (const file of input.files ?? []) add(file);
    input.value = '';
  });

  for (const type of ['dragover', 'dragleave', 'drop'] as const)
    document.addEventListener(type, event => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      document.body.classList.toggle('dropping', type === 'dragover');
      if (type === 'drop') for (const file of event.dataTransfer.files) add(file);
    });
  addEventListener('beforeunload', event => {
    if (running > 0) event.preventDefault();
  });
}

function add(file: File, row = find('#uploads ul').appendChild(h('li'))): void {
  const cancellation = new AbortController();
  const [name, state] = [h('bdi', {}, file.name), h('span', { className: 'quiet' }, t('media.upload.waiting'))];
  const progress = h('progress', { value: 0, ariaLabel: file.name });
  const action = h('button', { type: 'button', className: 'plain' }, t('media.upload.cancel'));
  action.onclick = () => cancellation.abort();
  row.dataset['state'] = 'open';
  row.replaceChildren(name, state, progress, action);
  find('#uploads').hidden = false;

  queue.push(async () => {
    try {
      const stored = await transfer(file, cancellation.signal, share => {
        progress.value = share;
        state.textContent = t(share < 1 ? 'media.upload.sending' : 'media.upload.storing');
      });
      row.dataset['state'] = 'done';
      row.replaceChildren(
        h('a', { href: `/newsroom/media/${stored.id}` }, name),
        h('span', { className: 'badge good' }, t('media.upload.done')),
        ...createPlayer(stored, file.name),
      );
      const notice = describeOmissions(stored.omissions);
      if (notice) row.append(h('p', { className: 'notice warn', role: 'alert' }, notice));
    } catch (error) {
      row.dataset['state'] = 'failed';
      Object.assign(state, { className: 'quiet bad', dir: 'auto', textContent: (error as Error).message });
      progress.remove();
      action.textContent = t('media.upload.retry');
      action.onclick = () => add(file, row);
      // The same file would be rejected again.
      action.hidden = error instanceof RequestError && [413, 415, 422].includes(error.status);
    }
  });
  showCount();
  if (running < mostAtOnce) void work();
}

async function work(): Promise<void> {
  running++;
  for (let next = queue.shift(); next; next = queue.shift()) {
    await next();
    showCount();
  }
  if (--running > 0) return;
  // The list of uploads has links to the new files, so a failure here hides nothing.
  const fresh = await loadFragment(`/media${location.search}`).catch(() => null);
  if (fresh) find('[data-results]').replaceWith(fresh);
}

function showCount(): void {
  const count = (selector: string) => document.querySelectorAll(`#uploads li${selector}`).length;
  const failures = count('[data-state=failed]');
  find('#uploads [role=status]').textContent = [
    t('media.upload.count', { done: count('[data-state=done]'), total: count('') }),
    ...(failures > 0 ? [t('media.upload.failures', failures)] : []),
  ].join(' ');
}

function createPlayer({ id, url, type }: Stored, name: string): HTMLElement[] {
  if (!url || !/^(video|audio)\//.test(type ?? '')) return [];
  const preview = new RecordingPreview(id, type?.startsWith('audio/') ? 'audio' : 'video', name);
  return [h('code', { dir: 'ltr' }, new URL(url, location.href).href), preview.dom];
}
