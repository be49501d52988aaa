import { InputRule } from 'prosemirror-inputrules';
import type { EditorState } from 'prosemirror-state';
import { getText } from '../model/parts';

// Opening and closing double marks, then single ones. Other languages have those of English.
const quotationMarks: Record<string, string | undefined> = {
  ar: '«»‹›',
  cs: '„“‚‘',
  de: '„“‚‘',
  es: '«»‘’',
  fa: '«»‹›',
  fr: '«»‹›',
  // Hebrew also writes abbreviations with these signs.
  he: `""''`,
  it: '«»‘’',
  ja: '「」『』',
  pl: '„”‚’',
  ru: '«»„“',
  sv: '””’’',
  uk: '«»„“',
};
const narrowSpace = '\u202F';

function getLanguage({ doc }: EditorState): string {
  return (getText(doc, 'language') ?? document.documentElement.lang).split('-')[0] ?? '';
}

/** A rule for the last signs of its pattern, which are the first group. It leaves URLs and code alone. */
function replace(pattern: RegExp, choose: (before: string, language: string) => string): InputRule {
  return new InputRule(
    pattern,
    (state, [typed, signs = '', after = ''], start, end) => {
      const from = start + typed.length - signs.length - after.length;
      // Input methods may enter several signs at once, which are not in the document yet.
      if (from > end) return null;
      const $from = state.doc.resolve(from);
      const before = $from.parent.textBetween(0, $from.parentOffset, undefined, ' ');
      if (/(:\/\/|<)\S*$|=$/.test(before.slice(-300))) return null;
      return state.tr.insertText(choose(before, getLanguage(state)) + after, from, end);
    },
    { inCodeMark: false },
  );
}

const isOpening = (before: string) => /^$|[\s([{–—“‘„‚«‹「『]/.test(before.slice(-1));

function chooseDouble(before: string, language: string): string {
  const [open = '', close = ''] = quotationMarks[language] ?? '“”';
  const space = language === 'fr' ? narrowSpace : '';
  const isOpen = before.lastIndexOf(open) > before.lastIndexOf(close);
  // A sign after a number is an inch, unless a quotation is waiting for its end.
  if (/\d$/.test(before) && !isOpen && open !== close) return '"';
  // Chinese and Japanese have no space before a quotation.
  const opens = /^(zh|ja)$/.test(language) ? !isOpen : isOpening(before) && !(isOpen && /\S$/.test(before));
  return opens ? open + space : space + close;
}

function chooseSingle(before: string, language: string): string {
  const [, , open = '', close = ''] = quotationMarks[language] ?? '“”‘’';
  if (language === 'he' || isOpening(before)) return open;
  return before.lastIndexOf(open) > before.lastIndexOf(close) ? close : '’';
}

function chooseDash(before: string, language: string): string {
  // A dash without spaces is long in English, and short in a range of numbers.
  return /^(ru|uk|es|zh)$/.test(language) || (language === 'en' && /[^\s\d]$/.test(before)) ? '—' : '–';
}

/** The quotation marks and dashes of the article's language. Backspace right after one brings back what was typed. */
export const typography: InputRule[] = [
  replace(/(")$/, chooseDouble),
  replace(/(')$/, chooseSingle),
  replace(/(?:[^-\s] ?(?=-- )|[\p{L}\d](?=--[\p{L}\d]))(--)([^-])$/u, chooseDash),
];
