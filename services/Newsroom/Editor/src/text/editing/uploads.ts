import type { Node } from 'prosemirror-model';
import type { EditorView } from 'prosemirror-view';
import { create } from '../dom';
import type { StoredPicture, TextHost } from '../host';
import { findCopy } from '../model/media';
import { findDepth, findPart } from '../model/parts';
import { schema } from '../model/schema';
import { createEmpty, insertBlock } from './blocks';
import { focusField } from './focus';
import { awaitAt } from './pending';

/** A file to upload, or a picture that the site has already. */
type Source = File | StoredPicture;
const { nodes } = schema;

/** Lets the user choose picture files. */
export function choosePictures(view: EditorView, isMultiple: boolean, use: (files: File[]) => void): void {
  chooseFiles(view, 'image/jpeg,image/png,image/webp,image/avif,image/gif,.heic,.heif,.hif', isMultiple, use);
}

/** Lets the user choose files of some types or endings. */
export function chooseFiles(view: EditorView, accept: string, isMultiple: boolean, use: (files: File[]) => void): void {
  const input = create('input', { type: 'file', accept, hidden: '', multiple: isMultiple ? '' : null });
  input.addEventListener('change', () => use([...(input.files ?? [])]));
  for (const end of ['change', 'cancel']) input.addEventListener(end, () => input.remove());
  // Safari forgets an input that is not in the page.
  view.dom.after(input);
  input.click();
}

/** Lets the user choose pictures from the media library. */
export function chooseFromLibrary(host: TextHost, isMultiple: boolean, use: (pictures: StoredPicture[]) => void): void {
  host.pickPictures(isMultiple).then(
    use,
    (error: Error) => host.notify(error.message),
  );
}

/** Adds pictures to the body: as one gallery, or each by itself. */
export function addPictures(view: EditorView, host: TextHost, files: Source[], pos: number, isGallery: boolean): void {
  upload(view, host, files, pos, (uploads, at) => {
    const { tr } = view.state;
    let first: number | undefined;
    for (const group of isGallery ? [uploads] : uploads.map(picture => [picture])) {
      const figure = createFigure(group);
      const start = insertBlock(tr, at, figure);
      first ??= start;
      at = start + figure.nodeSize;
    }
    view.dispatch(tr);
    return first ?? at;
  });
}

/** Adds pictures to the figure that starts at a position, which makes it a gallery. */
export function addToFigure(view: EditorView, host: TextHost, files: File[], figure: number): void {
  upload(view, host, files, figure + 1, (uploads, at) => {
    const { tr } = view.state;
    const [$at, pictures] = [tr.doc.resolve(at), uploads.map(createPicture)];
    const depth = findDepth($at, 'figure');
    // Somebody may have deleted the figure meanwhile.
    const start = depth
      ? $at.posAtIndex($at.node(depth).childCount - 1, depth)
      : insertBlock(tr, at, createEmpty(nodes.figure, ...pictures));
    view.dispatch(depth ? tr.insert(start, pictures) : tr);
    return start;
  });
}

/** Sets the lead picture. A replaced picture's caption and credit go with it, because they would be false. */
export function setLead(view: EditorView, host: TextHost, files: Source[]): void {
  upload(view, host, files, findPart(view.state.doc, 'lead').start, uploads => {
    const { tr } = view.state;
    const { node: lead, start } = findPart(tr.doc, 'lead');
    const photos = uploads.map(createPhoto);
    const replacement = lead.firstChild && photos.shift();
    if (replacement) tr.replaceWith(start, start + lead.child(0).nodeSize, replacement);
    view.dispatch(tr.insert(findPart(tr.doc, 'lead').end, photos));
    return start;
  });
}

function createPhoto({ id, width, height, caption, credit, alt }: StoredPicture): Node {
  return nodes.photo.create({ picture: { mediaId: id, width, height }, alt: alt ?? null }, [
    nodes.photoCaption.create(null, caption ? schema.text(caption) : null),
    nodes.photoCredit.create(null, credit ? schema.text(credit) : null),
  ]);
}

// The caption of a picture by itself is that of its figure, where it can have links.
function createFigure(pictures: StoredPicture[]): Node {
  const [only, second] = pictures;
  if (!only?.caption || second) return createEmpty(nodes.figure, ...pictures.map(createPicture));
  const caption = nodes.caption.create(null, nodes.paragraph.create(null, schema.text(only.caption)));
  return nodes.figure.create(null, [createPicture({ ...only, caption: '' }), caption]);
}

function createPicture({ id, width, height, alt, caption, credit }: StoredPicture): Node {
  const media = findCopy({ mediaId: id, width });
  const words = { alt: alt ?? null, caption: caption ?? null, credit: credit ?? null };
  return nodes.picture.create({ src: `/media/${id}`, width: `${width}`, height: `${height}`, media, ...words });
}

/** Uploads files. `place` puts those that arrived into the document and returns the position of the first. */
function upload(
  view: EditorView,
  host: TextHost,
  files: Source[],
  pos: number,
  place: (uploads: StoredPicture[], pos: number) => number,
): void {
  if (files.length === 0 || !view.editable) return;
  const notices: string[] = [];
  // One at a time, because the server converts each while the request waits.
  const uploadAll = async () => {
    const uploads: StoredPicture[] = [];
    for (const file of files) {
      if (!(file instanceof File)) {
        uploads.push(file);
        continue;
      }
      try {
        const stored = await host.upload(file);
        uploads.push(stored);
        if (stored.notice) notices.push(`${file.name}: ${stored.notice}`);
        if (stored.rights) notices.push(host.t('text.pictureTerms', { name: file.name, terms: stored.rights }));
      } catch (error) {
        const reason = error instanceof Error ? error.message : '';
        notices.push(host.t('text.uploadFailed', { name: file.name, reason }));
      }
    }
    return uploads;
  };
  let hasTyped = false;
  const typing = new AbortController();
  document.addEventListener('beforeinput', () => (hasTyped = true), { signal: typing.signal });
  const label = host.t('text.uploading', files.map(file => (file instanceof File ? file.name : '')).join(', '));
  void awaitAt(view, pos, label, uploadAll(), (uploads, at) => {
    typing.abort();
    if (notices.length > 0) host.notify(notices.join(' '));
    if (uploads.length === 0) return;
    const first = place(uploads, at);
    // The rest of a sentence must not end up in the alt text.
    if (!hasTyped) focusField(view, first);
  });
}
