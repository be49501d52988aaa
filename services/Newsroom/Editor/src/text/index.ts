// The rich-text editor. The page around it uses only what is exported here.
export { createTextEditor } from './createTextEditor';
export { focusTarget } from './editing/focus';
export { isPending, waitForPending } from './editing/pending';
export { chooseRecording, insertRecording } from './editing/recordings';
export type { Download, RecordingHost, TextHost } from './host';
export { type Article, parseArticle, serializeArticle } from './model/article';
export type { Picture } from './model/media';
export { findMediaId, readList, recordingLists, type RecordingList } from './model/recordings';
export { schema } from './model/schema';
export { countWords } from './model/words';
