/** The endings of the documents that the server stores, see Recording.cs. */
export const documentEndings = ['.pdf', '.docx', '.xlsx', '.pptx', '.odt', '.ods', '.odp', '.doc', '.xls', '.ppt'];

const jpegQuality = 0.92;

export const isDocument = (file: File): boolean =>
  documentEndings.some(ending => file.name.toLowerCase().endsWith(ending));

/**
 * Turns an iPhone's HEIC photo into a JPEG, because the server has no decoder for it. Safari has one. Other browsers
 * send the file as it is, and the server says what to do.
 */
export async function convertHeic(file: File): Promise<File> {
  if (!/^image\/hei[cf]/.test(file.type) && !/\.hei[cf]$/i.test(file.name)) return file;
  try {
    const bitmap = await createImageBitmap(file);
    const canvas = new OffscreenCanvas(bitmap.width, bitmap.height);
    canvas.getContext('2d')?.drawImage(bitmap, 0, 0);
    const jpeg = await canvas.convertToBlob({ type: 'image/jpeg', quality: jpegQuality });
    return new File([jpeg], file.name.replace(/(\.hei[cf])?$/i, '.jpg'), { type: jpeg.type });
  } catch {
    return file;
  }
}
