// The server puts the UI text that a page's scripts need into an attribute, because the CSP allows no inline script.
const texts = JSON.parse(document.body.dataset["text"] ?? "{}") as Record<string, string | undefined>;

/** Adds the UI text that came with a part of the page. */
export function addTexts(part: HTMLElement): void {
  Object.assign(texts, JSON.parse(part.dataset["text"] ?? "{}"));
}

/** The UI text of a key, with values for {0}, {1} … */
export function t(key: string, ...values: (string | number)[]): string {
  return (texts[key] ?? key).replace(/\{(\d)\}/g, (_, index: string) =>
    (values[Number(index)] ?? "").toLocaleString(document.documentElement.lang),
  );
}
