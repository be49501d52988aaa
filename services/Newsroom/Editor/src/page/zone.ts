import { find } from './dom';
import { t } from './text';

/** Offers the browser's time zone in ZoneProposal.razor, if the page has it. */
export function proposeTimeZone(): void {
  const proposal = document.querySelector<HTMLElement>('#zone-proposal');
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  if (!proposal || /UTC$|GMT$|Unknown$/.test(timeZone)) return;
  Object.assign(find('button', proposal), { value: timeZone, textContent: t('setup.useZone', timeZone) });
  proposal.hidden = false;
}
