import { editFocus } from './library/focus';
import { acceptUploads } from './library/uploads';

if (document.querySelector('#upload-form')) acceptUploads();
if (document.querySelector('[name=focusX]:enabled')) editFocus();
