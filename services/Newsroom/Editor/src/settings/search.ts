import { find, h } from "../page/dom";
import { loadFragment } from "../page/fragment";
import { RequestError } from "../page/request";
import { t } from "../page/text";

const typingPauseMs = 120;

/** Shows the results in the place of the navigation while somebody types. Enter opens them as a page. */
export function setUpSearch(): void {
  const input = find<HTMLInputElement>(".settings-search input");
  const results = find("#settings-results");
  let latest = 0;

  async function search(): Promise<void> {
    const ticket = ++latest;
    await new Promise((resolve) => setTimeout(resolve, typingPauseMs));
    if (ticket !== latest) return;
    const words = input.value.trim();
    const found = words === "" ? "" : await load(words);
    if (ticket !== latest) return;
    results.replaceChildren(found);
    results.hidden = words === "";
    find("#settings-subjects").hidden = !results.hidden;
    const count = results.querySelectorAll("a").length;
    find("#settings-count").textContent = results.hidden ? "" : t("palette.count", count);
  }

  input.addEventListener("input", () => void search());
  results.addEventListener("click", (event) => {
    // A setting of the open page loads nothing, so on a phone the menu would go on covering it.
    const menu = find("#menu");
    if ((event.target as Element).closest("a") && menu.matches(":popover-open")) menu.hidePopover();
  });
}

async function load(words: string): Promise<Node> {
  try {
    return await loadFragment(`/settings/search?${new URLSearchParams({ q: words }).toString()}`);
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    return h("p", { className: "notice warn", role: "alert" }, error.message);
  }
}
