// Mail programs and PDFs break lines at about 72 signs. Verse and lists have shorter or uneven lines.
const shortestWrap = 55;
const longestWrap = 100;

const blockSigns = /^(#{1,6} \S|```|\|? ?:?-{3,}:? ?\|)/m;
const inlineSigns = /\*\*[^*\s][^*\n]*\*\*|\[[^[\]\n]+\]\((https?:|mailto:|\/)[^)\s]*\)/;
const listItem = /^([-*+]|\d{1,3}\.) \S/;

// The line below a table's headings, as in GitHub Flavored Markdown.
const isTableRule = (line: string) => line.includes('|') && /^\|?( *:?-+:? *(\||$))+$/.test(line.trim());

/** Whether a text is a table in Markdown, and nothing else. */
export function isMarkdownTable(text: string): boolean {
  const lines = text.trim().split(/\r?\n/);
  return isTableRule(lines[1] ?? '') && lines.every(line => line.includes('|'));
}

/** Whether a text has signs that are hardly anything but Markdown. */
export function isMarkdown(text: string): boolean {
  const lines = text.split(/\r?\n/);
  const hasList = lines.some((line, index) => listItem.test(line) && listItem.test(lines[index + 1] ?? ''));
  return hasList || lines.slice(1).some(isTableRule) || blockSigns.test(text) || inlineSigns.test(text);
}

/** The paragraphs of a text. Each line is one, except where a program has wrapped the lines. */
export function splitParagraphs(text: string): string[] {
  return text.split(/\r?\n\s*\n/).flatMap(block => {
    const lines = block
      .split(/\r\n|[\r\n]/)
      .map(line => line.trim())
      .filter(Boolean);
    return isWrapped(lines) ? [lines.join(' ')] : lines;
  });
}

function isWrapped(lines: string[]): boolean {
  const full = lines.slice(0, -1);
  const width = lines.reduce((widest, line) => Math.max(widest, line.length), 0);
  // A program ends a line only where the next word does not fit, and mostly within a sentence.
  const isFull = (line: string, index: number) => line.length + 1 + (lines[index + 1]?.search(/ |$/) ?? 0) >= width - 3;
  // Results and listings have no full stops either, but each of their lines begins with a capital or a number.
  const isInSentence = (line: string, index: number) =>
    !/[.!?:"”»]$/.test(line) && !/^[\p{Lu}\p{Nd}]/u.test(lines[index + 1] ?? '');
  return width >= shortestWrap && width <= longestWrap && full.every(isFull) && full.some(isInSentence);
}
