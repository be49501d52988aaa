import type { Download } from '../text';

/** The link to a document, such as "Council minutes (PDF, 1.2 MB)". */
export function createDownload(
  { url = '', size = 0, caption, fileName = '' }: { url?: string; size?: number; caption?: string; fileName?: string },
  siteUrl: string,
  language: unknown,
): Download {
  const type = url.slice(url.lastIndexOf('.') + 1).toUpperCase();
  const name = caption ?? fileName.replace(/\.\w+$/, '').replaceAll('_', ' ');
  return { href: new URL(url, siteUrl).href, text: `${name} (${type}, ${formatSize(size, language)})`.trim() };
}

function formatSize(bytes: number, language: unknown): string {
  const [number, unit] =
    bytes < 999_500 ? [Math.max(1, Math.round(bytes / 1e3)), 'kilobyte'] : [bytes / 1e6, 'megabyte'];
  const format = (locale: string) => number.toLocaleString(locale, { style: 'unit', unit, maximumFractionDigits: 1 });
  try {
    return format(typeof language === 'string' ? language : document.documentElement.lang);
  } catch {
    // A program may have given the draft a language that is none.
    return format('en');
  }
}
