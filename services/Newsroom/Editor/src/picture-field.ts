import { pickMedia } from './library/picker';
import { find, h } from './page/dom';

for (const field of document.querySelectorAll<HTMLElement>('[data-picture-field]')) {
  const input = find<HTMLInputElement>('input', field);
  const [choose, remove, error] = [find('[data-choose]', field), find('[data-remove]', field), find('.notice', field)];
  const image = h('img', { alt: '' });
  const show = () => {
    remove.hidden = !input.value;
    if (!input.value) return image.remove();
    image.src = `/newsroom/media/${encodeURIComponent(input.value)}/preview`;
    choose.before(image);
  };
  const set = (id: string) => {
    input.value = id;
    for (const type of ['input', 'change']) input.dispatchEvent(new Event(type, { bubbles: true }));
    choose.focus();
  };
  input.addEventListener('change', show);
  remove.addEventListener('click', () => set(''));
  choose.addEventListener('click', () => {
    error.hidden = true;
    pickMedia('picture').then(
      picked => picked && set(picked.id),
      (failure: Error) => Object.assign(error, { hidden: false, textContent: failure.message }),
    );
  });
  find('[data-plain]', field).hidden = true;
  for (const part of field.querySelectorAll<HTMLElement>('[data-scripted]')) part.hidden = false;
  show();
}
