export type Bytes = Uint8Array<ArrayBuffer>;

/** The facts that the server needs for the right colours, the caption and the credit. It publishes none of them. */
export interface Metadata {
  profile?: Bytes;
  /** The primaries and the transfer curve, as numbers of ITU-T H.273. */
  codePoints?: Bytes;
  /** A TIFF structure. */
  exif?: Bytes;
  xmp?: Bytes;
}

// The size of a master, see ImageNormalizer.cs.
const maxEdge = 2560;
const quality = 0.95;
const maxSegmentBytes = 65_500;
const markers = { app0: 0xe0, app1: 0xe1, app2: 0xe2, comment: 0xfe };
const orientationTag = 0x0112;

/** Encodes a picture, no larger than the server keeps it. Transparent parts become white. */
export async function encodeJpeg(source: Blob | ImageData): Promise<Blob> {
  if (!isCanvasTruthful()) throw new Error('The browser falsifies what is read from a canvas.');
  const bitmap = await createImageBitmap(source);
  const scale = Math.min(1, maxEdge / Math.max(bitmap.width, bitmap.height));
  const canvas = new OffscreenCanvas(Math.round(bitmap.width * scale), Math.round(bitmap.height * scale));
  const context = canvas.getContext('2d');
  if (!context) throw new Error('The browser has no canvas of this size.');
  Object.assign(context, { fillStyle: 'white', imageSmoothingQuality: 'high' });
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(bitmap, 0, 0, canvas.width, canvas.height);
  bitmap.close();
  return canvas.convertToBlob({ type: 'image/jpeg', quality });
}

// Against fingerprinting, Firefox can return random stripes without an error. Brave's slight noise is harmless.
function isCanvasTruthful(): boolean {
  const colour = [40, 120, 200, 255];
  const context = new OffscreenCanvas(8, 8).getContext('2d');
  if (!context) return false;
  context.fillStyle = `rgb(${colour.slice(0, 3).join(' ')})`;
  context.fillRect(0, 0, 8, 8);
  return context.getImageData(0, 0, 8, 8).data.every((value, index) => Math.abs(value - (colour[index % 4] ?? 0)) < 8);
}

/** Replaces the metadata of a canvas's JPEG, which claims to be sRGB. */
export async function replaceMetadata(jpeg: Blob, { profile, codePoints, exif, xmp }: Metadata): Promise<Blob> {
  const view = new DataView(await jpeg.arrayBuffer());
  let start = 2;
  while (view.getUint8(start + 1) >= markers.app0) start += 2 + view.getUint16(start + 2);
  return new Blob([
    jpeg.slice(0, 2),
    // ColourSpaceReader.cs looks for this comment at the start of the file.
    createSegment(markers.comment, 'nclx', codePoints),
    createSegment(markers.app1, 'Exif\0\0', exif && resetOrientation(exif.slice(0, maxSegmentBytes))),
    createSegment(markers.app1, 'http://ns.adobe.com/xap/1.0/\0', xmp),
    ...(profile ? splitProfile(profile) : []),
    jpeg.slice(start),
  ]);
}

function createSegment(marker: number, name: string, data?: Bytes): Blob {
  if (!data || data.length > maxSegmentBytes) return new Blob();
  const length = 2 + name.length + data.length;
  return new Blob([Uint8Array.of(0xff, marker, length >> 8, length), name, data]);
}

function splitProfile(profile: Bytes): Blob[] {
  const count = Math.ceil(profile.length / maxSegmentBytes);
  return Array.from({ length: count }, (_, index) => {
    const part = profile.subarray(index * maxSegmentBytes, (index + 1) * maxSegmentBytes);
    return createSegment(markers.app2, `ICC_PROFILE\0${String.fromCharCode(index + 1, count)}`, part);
  });
}

// libheif has turned the pixels upright, and the server would turn them again. Damaged Exif counts as none.
function resetOrientation(tiff: Bytes): Bytes | undefined {
  const view = new DataView(tiff.buffer);
  const isLittleEndian = tiff[0] === 0x49;
  try {
    const directory = view.getUint32(4, isLittleEndian);
    for (let index = 0; index < view.getUint16(directory, isLittleEndian); index++) {
      const entry = directory + 2 + 12 * index;
      if (view.getUint16(entry, isLittleEndian) === orientationTag) view.setUint16(entry + 8, 1, isLittleEndian);
    }
    return tiff;
  } catch {
    return undefined;
  }
}
