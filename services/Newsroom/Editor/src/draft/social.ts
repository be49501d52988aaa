import { find } from '../page/dom';

interface SocialChoice {
  account: string;
  isChosen: boolean | null;
  text: string | null;
}

/** Reads PublishSocialFields.razor. An untouched empty box is no choice, so breaking news can still post later. */
export function readSocialChoices(form: HTMLFormElement): SocialChoice[] {
  const choices: SocialChoice[] = [];
  for (const group of form.querySelectorAll<HTMLElement>('[data-account]')) {
    const box = find<HTMLInputElement>('input', group);
    const field = find<HTMLTextAreaElement>('textarea', group);
    const isDecided = box.checked !== box.defaultChecked || (box.checked && 'first' in group.dataset);
    const text = box.checked && field.value !== field.defaultValue ? field.value : null;
    if (isDecided || text !== null)
      choices.push({ account: group.dataset['account'] ?? '', isChosen: isDecided ? box.checked : null, text });
  }
  return choices;
}

export function restoreSocialChoices(form: HTMLFormElement, choices: SocialChoice[]): void {
  for (const { account, isChosen, text } of choices) {
    const group = form.querySelector(`[data-account="${account}"]`);
    if (!group) continue;
    const box = find<HTMLInputElement>('input', group);
    if (isChosen !== null && !box.disabled) box.checked = isChosen;
    if (text === null) continue;
    find<HTMLTextAreaElement>('textarea', group).value = text;
    find<HTMLDetailsElement>('details', group).open = true;
  }
}
