/** An entry of an article's `pictures`. */
export interface Picture {
  address?: string | null;
  mediaId?: string | null;
  caption?: string | null;
  credit?: string | null;
  /** Empty if the picture is decorative; absent until somebody has said. */
  alt?: string | null;
  width?: number | null;
  height?: number | null;
  [field: string]: unknown;
}

const renditionWidths = [320, 480, 640, 960, 1280];

/** The URL of the site's own copy of a picture; null if it has none. The site never enlarges a picture. */
export function findCopy({ mediaId, width }: Picture): string | null {
  if (!/^[0-9a-f]{32}$/.test(mediaId ?? '')) return null;
  return `/media/${mediaId}/${renditionWidths.find(named => named >= (width ?? 0)) ?? 1280}.webp`;
}

/** Identifies a picture by its URL. The editor writes an upload without the site's host, and the API with it. */
export function toPictureKey(address: string | null | undefined): string {
  return (address ?? '').replace(/^https?:\/\/[^/]+(?=\/media\/[0-9a-f]{32})/, '');
}

/** Whether the editor may load a URL. Another host would learn who works on what. */
export function isCopy(url: string | null): url is string {
  return /^\/media\/[0-9a-f]{32}\/\d+\.webp$/.test(url ?? '');
}
