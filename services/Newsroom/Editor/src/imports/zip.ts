// Reads single files of a ZIP archive (PKWARE's APPNOTE 6.3, section 4.3), so that only those which an import needs are
// uploaded. The browser inflates them.

/** A file of a folder or archive. */
export interface LocalFile {
  path: string;
  read: () => Promise<Blob>;
}

const overflow = 0xffffffff;
const maxEndBytes = 22 + 0xffff + 20;

const view = async (file: Blob, start: number, length: number) =>
  new DataView(await file.slice(start, start + length).arrayBuffer());
const getLong = (bytes: DataView, at: number) => Number(bytes.getBigUint64(at, true));

/** Lists the files of an archive. Throws if it is none, or if it is cut off. */
export async function listZip(zip: Blob): Promise<LocalFile[]> {
  const directory = await readDirectory(zip);
  const files: LocalFile[] = [];
  for (let at = 0; at < directory.byteLength; ) {
    if (directory.getUint32(at, true) !== 0x02014b50) throw new Error("Broken directory.");
    const [nameStart, method] = [at + 46, directory.getUint16(at + 10, true)];
    const extraStart = nameStart + directory.getUint16(at + 28, true);
    const extraEnd = extraStart + directory.getUint16(at + 30, true);
    let wide = extraStart;
    while (wide < extraEnd && directory.getUint16(wide, true) !== 1) wide += 4 + directory.getUint16(wide + 2, true);
    // Values that do not fit stand in the ZIP64 field, in this order.
    const [, size = 0, start = 0] = [24, 20, 42]
      .map((field) => directory.getUint32(at + field, true))
      .map((value) => (value === overflow ? getLong(directory, (wide += 8) - 4) : value));
    const isEncrypted = (directory.getUint16(at + 8, true) & 1) === 1;
    if (isEncrypted || (method !== 0 && method !== 8)) throw new Error("Unsupported entry.");
    const path = new TextDecoder().decode(directory.buffer.slice(nameStart, extraStart));
    files.push({ path, read: () => readFile(zip, start, size, method === 8) });
    at = extraEnd + directory.getUint16(at + 32, true);
  }
  return files;
}

async function readDirectory(zip: Blob): Promise<DataView<ArrayBuffer>> {
  const tail = await view(zip, Math.max(0, zip.size - maxEndBytes), maxEndBytes);
  let end = tail.byteLength - 22;
  while (tail.getUint32(end, true) !== 0x06054b50) end--;
  if (end < 20 || tail.getUint32(end - 20, true) !== 0x07064b50)
    return view(zip, tail.getUint32(end + 16, true), tail.getUint32(end + 12, true));
  const wideEnd = await view(zip, getLong(tail, end - 12), 56);
  return view(zip, getLong(wideEnd, 48), getLong(wideEnd, 40));
}

async function readFile(zip: Blob, start: number, size: number, isDeflated: boolean): Promise<Blob> {
  const header = await view(zip, start, 30);
  const dataStart = start + 30 + header.getUint16(26, true) + header.getUint16(28, true);
  const data = zip.slice(dataStart, dataStart + size);
  return isDeflated ? new Response(data.stream().pipeThrough(new DecompressionStream("deflate-raw"))).blob() : data;
}
