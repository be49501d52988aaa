import { find, h } from "../page/dom";
import { request, RequestError } from "../page/request";
import { t } from "../page/text";
import { showProblem, showProgress } from "./progress";
import { listZip, type LocalFile } from "./zip";

const filesAtOnce = 2;
const maxListed = 200;

/** A file that the import needs. A copy's path ends with one of its paths. */
interface NeededFile {
  id: string;
  url: string;
  paths: string[];
}

/** Lets the person choose a folder or a ZIP file, and uploads what the import needs of it before the form is sent. */
export function offerMedia(id: string, form: HTMLFormElement): void {
  const [folder, zip] = [find<HTMLInputElement>("#import-folder"), find<HTMLInputElement>("#import-zip")];
  const [problem, button] = [find("#import-problem"), find<HTMLButtonElement>("button", form)];
  find("#import-media").hidden = false;

  const match = async () => {
    const copies = indexByEnding(await listChosen(folder, zip));
    const needed = copies.size > 0 ? await listNeeded(id) : [];
    return needed.map((file) => ({ ...file, copy: file.paths.map((path) => copies.get(path)).find(Boolean) }));
  };
  const attempt = async (act: () => Promise<void>) => {
    button.disabled = true;
    showProblem(problem);
    try {
      await act();
    } catch (error) {
      const isRemote = error instanceof RequestError;
      showProblem(problem, isRemote ? t("import.script.resume", error.message) : t("import.script.badZip"));
    }
    button.disabled = false;
  };

  for (const input of [folder, zip])
    input.addEventListener("change", () => {
      void attempt(async () => {
        showFound(await match());
      });
    });
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    void attempt(async () => {
      const queue = (await match()).filter((file) => file.copy);
      const total = queue.length;
      let done = 0;
      const work = async () => {
        for (let file = queue.pop(); file?.copy; file = queue.pop()) {
          showProgress(form, t("import.script.files", { done, total }), done, total);
          await sendFile(`/newsroom/imports/${id}/media/${file.id}`, await file.copy.read());
          done++;
        }
      };
      // After a failure the other uploads stop too.
      await Promise.all(Array.from({ length: filesAtOnce }, work)).finally(() => (queue.length = 0));
      form.submit();
    });
  });
}

async function listChosen(folder: HTMLInputElement, zip: HTMLInputElement): Promise<LocalFile[]> {
  const loose: LocalFile[] = [...(folder.files ?? [])].map((file) => ({
    path: file.webkitRelativePath,
    read: () => Promise.resolve(file),
  }));
  return zip.files?.[0] ? loose.concat(await listZip(zip.files[0])) : loose;
}

// The same rule as ImportFolder.cs: the copy may begin at any depth, and the shorter path counts.
function indexByEnding(files: LocalFile[]): Map<string, LocalFile> {
  const copies = new Map<string, LocalFile>();
  for (const file of files.sort((one, other) => other.path.length - one.path.length)) {
    const parts = file.path.normalize().split(/[/\\]/);
    for (const at of parts.keys()) copies.set(parts.slice(at).join("/"), file);
  }
  return copies;
}

async function listNeeded(id: string): Promise<NeededFile[]> {
  const files: NeededFile[] = [];
  for (let after: string | undefined = ""; after !== undefined; ) {
    const page: { files: NeededFile[]; next?: string } = await request("GET", `/imports/${id}/media?after=${after}`);
    files.push(...page.files);
    after = page.next;
  }
  return files;
}

function showFound(files: (NeededFile & { copy: LocalFile | undefined })[]): void {
  const missing = files.filter((file) => !file.copy);
  const found = find("#import-found");
  const text = t("import.script.found", { done: files.length - missing.length, total: files.length });
  found.replaceChildren(h("p", { className: `notice ${missing.length > 0 ? "warn" : "good"}` }, text));
  if (missing.length === 0) return;
  const list = h("ul", { dir: "ltr" }, ...missing.slice(0, maxListed).map((file) => h("li", {}, file.url)));
  found.append(
    h("details", { className: "import-notes" }, h("summary", {}, t("import.script.missing", missing.length)), list),
  );
}

async function sendFile(url: string, body: Blob): Promise<void> {
  const response = await fetch(url, { method: "PUT", body, redirect: "error" }).catch(() => {
    throw new RequestError(t("error.offline"), 0);
  });
  // The report names a file that is no picture.
  if (response.ok || response.status === 422) return;
  const { detail } = (await response.json().catch(() => ({}))) as { detail?: string };
  throw new RequestError(detail ?? t("error.down"), response.status);
}
