// The frame of Settings: the search, the place in the navigation, and the warning about unsaved changes.
import { find } from "./page/dom";
import { setUpSearch } from "./settings/search";
import { watchForms } from "./settings/unsaved";

function showCurrentPage(): void {
  const list = find("#settings-subjects");
  const link = list.querySelector<HTMLElement>("[aria-current]");
  // scrollIntoView would also move the point at which the Tab key starts.
  if (link) list.scrollTop = link.offsetTop - list.clientHeight / 2;
}

showCurrentPage();
find("#menu").addEventListener("toggle", showCurrentPage);
setUpSearch();
watchForms();
