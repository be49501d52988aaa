import { showDialog } from '../page/dialog';
import { h } from '../page/dom';
import { t } from '../page/text';

const maxExcerpt = 200;

/** Asks in a dialog. Resolves to the UI text key of the chosen answer, or to "" if the person cancels. */
export function ask(question: string, help: string, ...answers: string[]): Promise<string> {
  return showDialog(question, h('p', {}, t(help)), answers);
}

/** Asks whether to withdraw a post, and quotes it, because the list may have moved under the person's finger. */
export async function confirmWithdrawal(words: string): Promise<boolean> {
  const excerpt = words.length > maxExcerpt ? `${words.slice(0, maxExcerpt)}…` : words;
  const quote = h('blockquote', { className: 'live-excerpt', dir: 'auto' }, excerpt);
  const content = h('div', { className: 'stack' }, quote, h('p', {}, t('live.withdrawHelp')));
  return (await showDialog('live.withdrawQuestion', content, ['live.withdraw'])) !== '';
}

/** Asks for the URL of a link. Resolves to "" for no link, and to undefined if the person cancels. */
export async function askForUrl(value: string, isValid: (text: string) => boolean): Promise<string | undefined> {
  const field = h('input', { value, dir: 'ltr', inputMode: 'url', autocapitalize: 'off', autofocus: true });
  field.oninput = () => field.setCustomValidity(!field.value.trim() || isValid(field.value) ? '' : t('live.badUrl'));
  const answer = await showDialog('live.link', h('label', { className: 'field' }, t('live.url'), field), ['live.save']);
  return answer ? field.value.trim() : undefined;
}
