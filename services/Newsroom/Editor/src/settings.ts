// The site's settings: a preview that follows the form, uploads, colour pickers and rows of lists.
import { find } from "./page/dom";
import { setUpColours, setUpPictures, setUpRows } from "./settings/fields";
import { setUpPreview } from "./settings/preview";

const form = find<HTMLFormElement>("#settings");
const refreshPreview = setUpPreview(form);

function noteChange(): void {
  form.dataset["unsaved"] = "";
  refreshPreview();
}

setUpColours(form);
setUpPictures(form, noteChange);
setUpRows(form, noteChange);
form.addEventListener("input", (event) => {
  if ((event.target as HTMLInputElement).type !== "file") noteChange();
});
if ("unsaved" in form.dataset) refreshPreview();
