import { offerMedia } from "./imports/media";
import { showProblem, showProgress } from "./imports/progress";
import { find } from "./page/dom";
import { partBytes, sendInParts } from "./page/parts";
import { request, RequestError } from "./page/request";
import { t } from "./page/text";

const pollMs = 1_000;
const megabytes = (bytes: number) => Math.ceil(bytes / 1e6);

interface Status {
  state: string;
  progress: number;
  total: number;
  error?: string;
}

/** Sends the form as the browser would, but with progress, and a large file in parts. */
async function upload(form: HTMLFormElement): Promise<void> {
  const [problem, button] = [find("#problem"), find<HTMLButtonElement>("button", form)];
  const limit = Number(form.dataset["limit"]);
  const fail = (message: string) => {
    showProblem(problem, message);
    find(".import-progress", form).hidden = true;
    button.disabled = false;
  };
  const [file, fields] = [find<HTMLInputElement>("[type=file]", form).files?.[0], new FormData(form)];
  if (!file) return;
  if (file.size > limit) {
    fail(t("import.script.tooLarge", megabytes(limit)));
    return;
  }
  const showSent = (bytes: number) => {
    const label = t("import.script.uploading", { done: megabytes(bytes), total: megabytes(file.size) });
    showProgress(form, label, bytes, file.size);
  };
  [problem.hidden, button.disabled] = [true, true];
  const sending = new XMLHttpRequest();
  if (file.size > partBytes) {
    try {
      fields.delete("file");
      fields.append("upload", await sendInParts(file, showSent));
      fields.append("file", new Blob(), file.name);
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      fail(error.message);
      return;
    }
  } else {
    sending.upload.onprogress = ({ loaded }) => {
      showSent(Math.min(loaded, file.size));
    };
  }
  sending.open("POST", form.action);
  sending.responseType = "document";
  sending.onerror = () => {
    fail(t("error.offline"));
  };
  sending.onload = () => {
    if (sending.status === 200) location.assign(sending.responseURL);
    else fail(sending.responseXML?.querySelector("#problem")?.textContent || t("error.down"));
  };
  sending.send(fields);
}

/** Shows the progress of a job, and loads the page anew when its state changes. */
async function follow(id: string, state: string, form: HTMLElement): Promise<void> {
  const wait = find("#import-wait");
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, pollMs));
    try {
      const status = await request<Status>("GET", `/imports/${id}`);
      if (status.state !== state) break;
      const label = t("import.script.progress", { done: status.progress, total: status.total });
      showProgress(form, label, status.progress, status.total);
      showProblem(wait, status.error && t("import.script.waiting", status.error));
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      showProblem(wait, error.message);
    }
  }
  location.replace(`/newsroom/imports/${id}`);
}

const uploadForm = document.querySelector<HTMLFormElement>("#import-upload");
uploadForm?.addEventListener("submit", (event) => {
  event.preventDefault();
  void upload(uploadForm);
});

const { id = "", state = "" } = document.querySelector<HTMLElement>("#import")?.dataset ?? {};
const statusForm = document.querySelector<HTMLElement>("#import-status");
if (statusForm) void follow(id, state, statusForm);
if (document.querySelector("#import-media")) offerMedia(id, find<HTMLFormElement>("#import-start"));
