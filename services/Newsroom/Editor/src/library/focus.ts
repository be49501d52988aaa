import { find } from '../page/dom';
import { t } from '../page/text';

const steps: Record<string, [number, number] | undefined> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

const clamp = (value: number, most: number) => Math.min(Math.max(Math.round(value), 0), most);

/** Moves a picture's focal point by click, arrow keys or its two fields, and shows the crops that Storage will make. */
export function editFocus(): void {
  const button = find<HTMLButtonElement>('#focus');
  const picture = button.firstElementChild as SVGSVGElement;
  const { width, height } = picture.viewBox.baseVal;
  const [left, top] = [find<HTMLInputElement>('[name=focusX]'), find<HTMLInputElement>('[name=focusY]')];

  const show = () => {
    const [x, y] = [(clamp(+left.value, 100) / 100) * width, (clamp(+top.value, 100) / 100) * height];
    for (const circle of picture.querySelectorAll('circle')) {
      circle.setAttribute('cx', `${x}`);
      circle.setAttribute('cy', `${y}`);
    }
    for (const crop of document.querySelectorAll<SVGSVGElement>('[data-crop]')) {
      const box = crop.viewBox.baseVal;
      box.x = clamp(x - box.width / 2, width - box.width);
      box.y = clamp(y - box.height / 2, height - box.height);
    }
  };
  const move = (x: number, y: number) => {
    [left.value, top.value] = [`${clamp(x, 100)}`, `${clamp(y, 100)}`];
    find('#focus-status').textContent = t('media.focusAt', { left: +left.value, top: +top.value });
    show();
  };

  button.addEventListener('click', event => {
    // Enter and Space click without a place.
    if (event.detail === 0) return;
    const point = new DOMPoint(event.clientX, event.clientY).matrixTransform(picture.getScreenCTM()?.inverse());
    move((point.x / width) * 100, (point.y / height) * 100);
  });
  button.addEventListener('keydown', event => {
    const step = steps[event.key];
    if (!step || event.altKey) return;
    event.preventDefault();
    const size = event.shiftKey ? 10 : 2;
    move(+left.value + step[0] * size, +top.value + step[1] * size);
  });
  for (const field of [left, top]) field.addEventListener('input', show);
  button.disabled = false;
}
