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

function nameCurrencies(): void {
  const names = new Intl.DisplayNames(document.documentElement.lang, { type: "currency", fallback: "none" });
  for (const option of document.querySelectorAll<HTMLOptionElement>("[data-currencies] option")) {
    const name = /^[A-Z]{3}$/.test(option.value) ? names.of(option.value) : undefined;
    if (name) option.text = `${option.value} – ${name}`;
  }
}

showCurrentPage();
nameCurrencies();
find("#menu").addEventListener("toggle", showCurrentPage);
setUpSearch();
watchForms();
