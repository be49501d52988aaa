// Filters the form for interface text. Hidden fields are still sent, so a search loses nothing.
import { find } from './page/dom';
import { t } from './page/text';

const search = find<HTMLInputElement>('#text-search');
const rows = [...document.querySelectorAll<HTMLElement>('.settings-text fieldset label')];

search.oninput = () => {
  const words = search.value.toLowerCase().split(' ');
  for (const row of rows) {
    const { value, placeholder } = find<HTMLInputElement>('input', row);
    const content = [row.textContent, value, placeholder].join(' ').toLowerCase();
    row.hidden = !words.every(word => content.includes(word));
  }
  find('#text-count').textContent = t('find.count', rows.filter(row => !row.hidden).length);
};

search.onkeydown = event => {
  if (event.key === 'Enter') event.preventDefault();
};
