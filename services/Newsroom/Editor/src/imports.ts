import { offerMedia } from "./imports/media";
import { showProblem, showProgress } from "./imports/progress";
import { find } from "./page/dom";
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

/** Sends the form as the browser would, but with progress. */
function upload(form: HTMLFormElement): void {
  const [problem, button] = [find("#problem"), find<HTMLButtonElement>("button", form)];
  const limit = Number(form.dataset["limit"]);
  const fail = (message: string) => {
    showProblem(problem, message);
    find(".import-progress", form).hidden = true;
    button.disabled = false;
  };
  if ((find<HTMLInputElement>("[type=file]", form).files?.[0]?.size ?? 0) > limit) {
    fail(t("import.script.tooLarge", megabytes(limit)));
    return;
  }
  const sending = new XMLHttpRequest();
  sending.open("POST", form.action);
  sending.responseType = "document";
  sending.upload.onprogress = ({ loaded, total }) => {
    showProgress(form, t("import.script.uploading", megabytes(loaded), megabytes(total)), loaded, total);
  };
  sending.onerror = () => {
    fail(t("error.offline"));
  };
  sending.onload = () => {
    if (sending.status === 200) location.assign(sending.responseURL);
    else fail(sending.responseXML?.querySelector("#problem")?.textContent || t("error.down"));
  };
  [problem.hidden, button.disabled] = [true, true];
  sending.send(new FormData(form));
}

/** Shows the progress of a job, and loads the page anew when its state changes. */
async function follow(id: string, state: string, form: HTMLElement): Promise<void> {
  const wait = find("#import-wait");
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, pollMs));
    try {
      const status = await request<Status>("GET", `/imports/${id}`);
      if (status.state !== state) break;
      showProgress(form, t("import.script.progress", status.progress, status.total), status.progress, status.total);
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
  upload(uploadForm);
});

const { id = "", state = "" } = document.querySelector<HTMLElement>("#import")?.dataset ?? {};
const statusForm = document.querySelector<HTMLElement>("#import-status");
if (statusForm) void follow(id, state, statusForm);
if (document.querySelector("#import-media")) offerMedia(id, find<HTMLFormElement>("#import-start"));
