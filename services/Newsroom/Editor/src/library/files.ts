/** The endings of the documents that the server stores, see Recording.cs. */
export const documentEndings = [
  ...['.pdf', '.docx', '.xlsx', '.pptx', '.odt', '.ods', '.odp', '.doc', '.xls', '.ppt'],
  ...['.csv', '.txt'],
];

// Browsers know no media type for many files of cameras and studios. The server goes by the content.
const recordingEndings = [
  ...['.mp4', '.m4v', '.mov', '.webm', '.mkv', '.mxf', '.ts', '.mts', '.m2ts', '.mpg', '.mpeg', '.avi', '.wmv', '.flv'],
  ...['.3gp', '.dv', '.mp3', '.mp2', '.m4a', '.aac', '.wav', '.bwf', '.aif', '.aiff', '.flac', '.ogg', '.opus', '.wma'],
  ...['.caf', '.amr', '.ac3'],
];
export const recordingFiles = `video/*,audio/*,${recordingEndings.join()}`;
export const subtitleEndings = ['.srt', '.vtt', '.ass', '.ssa'];

const jpegQuality = 0.92;

const hasEnding = (file: File, endings: string[]) => endings.some(ending => file.name.toLowerCase().endsWith(ending));

export const isDocument = (file: File): boolean => hasEnding(file, documentEndings);
export const isSubtitles = (file: File): boolean => hasEnding(file, subtitleEndings);
export const isRecording = (file: File): boolean =>
  /^(video|audio)\//.test(file.type) || hasEnding(file, recordingEndings);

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
