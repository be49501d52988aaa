import { h } from "../page/dom";
import { t } from "../page/text";

/** Marks each form with changes beside its buttons, and asks before the page is left with one. */
export function watchForms(): void {
  let isSending = false;
  for (const form of document.querySelectorAll<HTMLFormElement>("main form[method=post]")) {
    const actions = form.querySelector(".form-actions");
    // The form of an upload is sent by a script, and has little to lose.
    if (!actions || form.querySelector("[type=file][required]")) continue;
    actions.append(h("span", { className: "quiet unsaved-mark" }, t("settings.unsaved")));
    form.addEventListener("input", (event) => {
      // A password manager fills in passwords unasked.
      const { type } = event.target as HTMLInputElement;
      if (!["password", "search", "file"].includes(type)) form.dataset["unsaved"] = "";
    });
    form.addEventListener("submit", () => (isSending = true));
  }
  addEventListener("beforeunload", (event) => {
    if (!isSending && document.querySelector("form[data-unsaved]")) event.preventDefault();
  });
}
