type PluralForms = Partial<Record<Intl.LDMLPluralRule, string>> & { language: string; other: string };

/** The value of a text's only placeholder, or the values by their names. */
export type TextValues = string | number | Record<string, string | number>;

// The server puts the UI text that a page's scripts need into an attribute, because the CSP allows no inline script.
const texts = JSON.parse(document.body.dataset["text"] ?? "{}") as Record<string, string | PluralForms | undefined>;

/** The page's language with the digits that the server writes, which differ from a browser's for Arabic. */
export const locale = new Intl.Locale(
  document.documentElement.lang || "en",
  document.body.dataset["zero"] === "٠" ? { numberingSystem: "arab" } : {},
).toString();

/** Adds the UI text that came with a part of the page. */
export function addTexts(part: HTMLElement): void {
  Object.assign(texts, JSON.parse(part.dataset["text"] ?? "{}"));
}

/** The UI text of a key. The value named count chooses the plural form. */
export function t(key: string, values: TextValues = ""): string {
  const findValue = (name: string) => (typeof values === "object" ? values[name] : values) ?? "";
  let text = texts[key] ?? key;
  if (typeof text === "object")
    text = text[new Intl.PluralRules(text.language).select(Number(findValue("count")))] ?? text.other;
  return text.replace(/\{(\w+)\}/g, (_, name: string) => findValue(name).toLocaleString(locale));
}
