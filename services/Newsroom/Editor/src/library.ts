import { editFocus } from './library/focus';
import { followSelection } from './library/selection';
import { acceptUploads } from './library/uploads';

if (document.querySelector('#upload-form')) acceptUploads();
if (document.querySelector('[name=focusX]:enabled')) editFocus();
document.querySelectorAll<HTMLFormElement>('#selection').forEach(followSelection);
