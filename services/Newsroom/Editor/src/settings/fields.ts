import { convertHeic } from "../heic/convert";
import { find } from "../page/dom";
import { request, RequestError } from "../page/request";
import { t } from "../page/text";

interface Picture {
  id: string;
  mediaType: string;
  content: string;
}

/** Shows a picker beside each colour. The text field stays, because a picker cannot be empty. */
export function setUpColours(form: HTMLFormElement): void {
  for (const pair of form.querySelectorAll(".settings-colour")) {
    const text = find<HTMLInputElement>("[pattern]", pair);
    const picker = find<HTMLInputElement>("[type=color]", pair);
    picker.hidden = false;
    picker.oninput = () => (text.value = picker.value);
    text.oninput = () => {
      if (text.validity.valid) picker.value = text.value || text.placeholder;
    };
  }
  // The default for the dark design belongs to the default colour. Without it, the site derives one.
  const dark = form.querySelector<HTMLInputElement>("[name='colour.dark']");
  if (!dark) return;
  find(".settings-colour", form).addEventListener("input", () => {
    if (dark.value === dark.placeholder) dark.value = "";
  });
}

/** Uploads a chosen picture at once, so that previews need to send only its id. */
export function setUpPictures(form: HTMLFormElement, onChange: () => void): void {
  for (const field of form.querySelectorAll(".settings-picture")) {
    const input = find<HTMLInputElement>("[type=file]", field);
    const status = find("[role=status]", field);
    const area = find(".drop-area", field);
    for (const type of ["dragenter", "dragleave", "drop"])
      input.addEventListener(type, () => area.classList.toggle("dragging", type === "dragenter"));
    input.onchange = async () => {
      const file = input.files?.[0];
      if (!file) return;
      Object.assign(status, { className: "quiet", textContent: t("settings.uploading") });
      try {
        const picture = await request<Picture>("POST", "/settings/pictures", (await convertHeic(file)).file);
        if (input.files?.[0] !== file) return;
        find<HTMLInputElement>("[type=hidden]", field).value = picture.id;
        const src = `data:${picture.mediaType};base64,${picture.content}`;
        Object.assign(find("img", field), { src, hidden: false });
        find<HTMLInputElement>("[type=checkbox]", field).checked = false;
        find("label", field).hidden = false;
        status.textContent = "";
        onChange();
      } catch (error) {
        if (!(error instanceof RequestError)) throw error;
        Object.assign(status, { className: "notice bad", textContent: error.message });
      }
      input.value = "";
    };
  }
}

/** Replaces the empty row at the end of each list with buttons to add, remove and order rows. */
export function setUpRows(form: HTMLFormElement, onChange: () => void): void {
  for (const list of form.querySelectorAll(".settings-rows")) {
    const field = list.closest("fieldset");
    const blank = list.lastElementChild;
    if (!field || !blank) continue;
    for (const tools of field.querySelectorAll<HTMLElement>("[hidden]")) tools.hidden = field.disabled;
    blank.remove();
    const add = find("[data-row=add]", field);
    field.onclick = (event) => {
      const button = (event.target as Element).closest<HTMLElement>("[data-row]");
      const row = button?.closest("li");
      if (button === add) {
        find("input, select", list.appendChild(blank.cloneNode(true) as Element)).focus();
      } else if (button && row) {
        if (button.dataset["row"] === "up") row.previousElementSibling?.before(row);
        else row.remove();
        (!row.isConnected ? add : row.previousElementSibling ? button : find("input", row)).focus();
        onChange();
      }
    };
  }
}
