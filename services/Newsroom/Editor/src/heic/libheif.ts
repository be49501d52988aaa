import type { Bytes, Metadata } from './jpeg';

interface HeifImage {
  handle: { $$: { ptr: number } };
  is_primary(): boolean;
  get_width(): number;
  get_height(): number;
  display(target: ImageData, done: (result: ImageData | null) => void): void;
}

/** The used part of libheif. Only its C functions give metadata; those that can fail first take room for an error. */
export interface Libheif {
  HeifDecoder: new () => { decode(file: Uint8Array): HeifImage[] };
  HEAPU8: Bytes;
  _malloc(size: number): number;
  _heif_image_handle_get_raw_color_profile_size(handle: number): number;
  _heif_image_handle_get_raw_color_profile(error: number, handle: number, target: number): void;
  _heif_image_handle_get_nclx_color_profile(error: number, handle: number, target: number): void;
  _heif_image_handle_get_list_of_metadata_block_IDs(handle: number, type: number, ids: number, most: number): number;
  _heif_image_handle_get_metadata_size(handle: number, id: number): number;
  _heif_image_handle_get_metadata(error: number, handle: number, id: number, target: number): void;
}

const errorBytes = 12;

/** Reads the metadata of a picture. Nothing is freed, because the worker ends after one file. */
export function readMetadata(heif: Libheif, image: HeifImage): Metadata {
  const handle = image.handle.$$.ptr;
  const error = heif._malloc(errorBytes);
  const result = heif._malloc(4);
  const readNumber = (at: number) => new DataView(heif.HEAPU8.buffer).getUint32(at, true);
  const readBytes = (size: number, fill: (target: number) => void) => {
    if (size === 0) return undefined;
    const target = heif._malloc(size);
    fill(target);
    return readNumber(error) === 0 ? heif.HEAPU8.slice(target, target + size) : undefined;
  };
  const readBlock = (type: string) => {
    const name = heif._malloc(type.length + 1);
    heif.HEAPU8.set(new TextEncoder().encode(`${type}\0`), name);
    if (heif._heif_image_handle_get_list_of_metadata_block_IDs(handle, name, result, 1) === 0) return undefined;
    const id = readNumber(result);
    const size = heif._heif_image_handle_get_metadata_size(handle, id);
    return readBytes(size, target => heif._heif_image_handle_get_metadata(error, handle, id, target));
  };
  const readCodePoints = () => {
    heif._heif_image_handle_get_nclx_color_profile(error, handle, result);
    if (readNumber(error) !== 0) return undefined;
    const nclx = readNumber(result);
    return Uint8Array.of(readNumber(nclx + 4), readNumber(nclx + 8));
  };

  const profileSize = heif._heif_image_handle_get_raw_color_profile_size(handle);
  const exif = readBlock('Exif');
  return {
    profile: readBytes(profileSize, target => heif._heif_image_handle_get_raw_color_profile(error, handle, target)),
    codePoints: readCodePoints(),
    // The block begins with the distance to its TIFF structure.
    exif: exif && exif.length > 4 ? exif.slice(4 + new DataView(exif.buffer).getUint32(0)) : undefined,
    xmp: readBlock('mime'),
  };
}
