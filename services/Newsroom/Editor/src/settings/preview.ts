import { find, h } from "../page/dom";

const pauseMs = 400;

/** Keeps the preview in step with the form. Returns a function that asks for a new one soon. */
export function setUpPreview(form: HTMLFormElement): () => void {
  const stage = find("#preview-stage");
  const button = find<HTMLButtonElement>("#show-preview");
  const path = find<HTMLInputElement>("[name=path]", form);
  let shown = find<HTMLIFrameElement>("iframe", stage);
  let loading: HTMLIFrameElement | undefined;
  let count = 0;
  let timer = 0;

  // The page loads in a new frame behind the old one: nothing flickers, and the browser's history does not grow.
  function load(scrollTop: number): void {
    clearTimeout(timer);
    loading?.remove();
    const frame = (loading = h("iframe", { name: `preview-${String(++count)}`, title: shown.title }));
    stage.append(frame);
    frame.onload = () => {
      if (frame.contentDocument?.URL === "about:blank" || frame === shown) return;
      const hadFocus = document.activeElement === shown;
      shown.remove();
      [shown, loading] = [frame, undefined];
      frame.contentDocument?.documentElement.scrollTo(0, scrollTop);
      catchLinks();
      if (hadFocus) frame.focus();
    };
    // A copy is sent, because Save must stay the only thing that submits the form.
    const copy = h("form", { method: "post", action: button.formAction, target: frame.name, hidden: true });
    for (const [name, value] of new FormData(form))
      if (typeof value === "string") copy.append(h("input", { type: "hidden", name, value }));
    document.body.append(copy);
    copy.submit();
    copy.remove();
  }

  function reload(): void {
    // Asks the window, because a page that has only begun to arrive has no root element.
    load(shown.contentDocument?.defaultView?.scrollY ?? 0);
  }

  function open(event: Event, url: URL): void {
    event.preventDefault();
    if (url.origin !== location.origin || url.pathname === new URL(button.formAction).pathname) return;
    path.value = url.pathname + url.search;
    load(0);
  }

  // The site's pages may not be framed, so a link leads to the preview of its page.
  function catchLinks(): void {
    shown.contentDocument?.addEventListener("click", (event) => {
      const link = (event.target as Element).closest("a");
      if (link?.href && !link.getAttribute("href")?.startsWith("#")) open(event, new URL(link.href));
    });
    shown.contentDocument?.addEventListener("submit", (event) => {
      const search = event.target as HTMLFormElement;
      if (search.method === "dialog") return;
      const url = new URL(search.action);
      for (const [name, value] of new FormData(search))
        if (typeof value === "string") url.searchParams.append(name, value);
      open(event, url);
    });
  }

  shown.onload = catchLinks;
  catchLinks();
  button.onclick = (event) => {
    event.preventDefault();
    reload();
    stage.scrollIntoView({ block: "nearest" });
  };
  return () => {
    clearTimeout(timer);
    timer = window.setTimeout(reload, pauseMs);
  };
}
