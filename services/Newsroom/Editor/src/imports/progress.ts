import { find } from "../page/dom";

/** Shows the progress bar of a form. It has no value while the total is unknown. */
export function showProgress(form: HTMLElement, text: string, done: number, total: number): void {
  const label = find(".import-progress", form);
  label.hidden = false;
  find("span", label).textContent = text;
  if (total > 0) Object.assign(find<HTMLProgressElement>("progress", label), { max: total, value: done });
}

/** Shows or hides a notice. An unchanged one is not touched, or a screen reader would repeat it. */
export function showProblem(notice: HTMLElement, message?: string): void {
  notice.hidden = !message;
  if (message && notice.textContent !== message) notice.textContent = message;
}
