// Converts one HEIC photo with libheif. This takes seconds, in which the person must be able to write on.
import type { Conversion } from './heic/convert';
import { encodeJpeg, replaceMetadata } from './heic/jpeg';
import { type Libheif, readMetadata } from './heic/libheif';

declare function importScripts(url: string): void;
declare function libheif(): Libheif;

// The limit of all uploads, see ImageNormalizer.cs.
const maxPixels = 64_000_000;

async function convert(file: File, libraryUrl: string): Promise<Conversion | null> {
  importScripts(libraryUrl);
  const heif = libheif();
  const content = new Uint8Array(await file.arrayBuffer());
  const images = new heif.HeifDecoder().decode(content);
  const image = images.find(one => one.is_primary());
  if (!image || image.get_width() * image.get_height() > maxPixels) return null;

  const target = new ImageData(image.get_width(), image.get_height());
  const pixels = await new Promise<ImageData | null>(resolve => image.display(target, resolve));
  if (!pixels) return null;

  const boxes = listBoxes(new DataView(content.buffer));
  const omissions = [];
  if (images.length > 1) omissions.push({ kind: 'FurtherPictures' });
  if (boxes.includes('moov')) omissions.push({ kind: 'Animation' });
  if (boxes.includes('mpvd')) omissions.push({ kind: 'MotionPhoto' });
  return { jpeg: await replaceMetadata(await encodeJpeg(pixels), readMetadata(heif, image)), omissions };
}

// ISO/IEC 14496-12, section 4.2. The size 1 announces one of 64 bits.
function listBoxes(file: DataView): string[] {
  const names = [];
  for (let at = 0; at + 16 <= file.byteLength; ) {
    names.push(String.fromCharCode(...new Uint8Array(file.buffer, at + 4, 4)));
    const size = file.getUint32(at) === 1 ? Number(file.getBigUint64(at + 8)) : file.getUint32(at);
    if (size < 8) break;
    at += size;
  }
  return names;
}

// libheif decodes in a timer, so its failures reach no caller.
addEventListener('unhandledrejection', () => postMessage(null));
addEventListener('message', ({ data }: MessageEvent<{ file: File; libraryUrl: string }>) => {
  void convert(data.file, data.libraryUrl)
    .catch(() => null)
    .then(result => postMessage(result));
});
