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

const hasEnding = (file: File, endings: string[]) => endings.some(ending => file.name.toLowerCase().endsWith(ending));

export const isDocument = (file: File): boolean => hasEnding(file, documentEndings);
export const isSubtitles = (file: File): boolean => hasEnding(file, subtitleEndings);
export const isRecording = (file: File): boolean =>
  /^(video|audio)\//.test(file.type) || hasEnding(file, recordingEndings);
