import { editFocus } from './library/focus';
import { RecordingPreview } from './library/preview';
import { followSelection } from './library/selection';
import { acceptUploads } from './library/uploads';

if (document.querySelector('#upload-form')) acceptUploads();
if (document.querySelector('[name=focusX]:enabled')) editFocus();
document.querySelectorAll<HTMLFormElement>('#selection').forEach(followSelection);
for (const place of document.querySelectorAll<HTMLElement>('[data-recording]')) {
  const { recording = '', kind, name = '' } = place.dataset;
  place.replaceWith(new RecordingPreview(recording, kind === 'audio' ? 'audio' : 'video', name).dom);
}
