import type { Node } from 'prosemirror-model';
import { NodeSelection } from 'prosemirror-state';
import type { NodeView, NodeViewConstructor } from 'prosemirror-view';
import { create, createButton } from '../dom';
import { addToFigure, chooseFromLibrary, choosePictures, setLead } from '../editing/uploads';
import type { TextHost } from '../host';
import { createIcon } from '../icons';
import { findCopy, isCopy, type Picture } from '../model/media';
import { getText } from '../model/parts';
import { schema } from '../model/schema';
import {
  createAltField,
  createField,
  createTool,
  guardControls,
  moveUp,
  type Owner,
  remove,
  withNode,
} from './controls';
import { createRecordingView } from './recordingView';

/** A node view without `update`; `show` is called with every version of its node. */
type MediaView = Pick<NodeView, 'dom' | 'contentDOM'> & { show(node: Node): void };

const fixed = (name: string) => ({ class: name, contenteditable: 'false' });

/** The views of pictures and embeds, which have fields and buttons. */
export function listMediaViews(host: TextHost): Record<string, NodeViewConstructor> {
  const adapt =
    (createView: (owner: Owner, node: Node) => MediaView): NodeViewConstructor =>
    (first, view, getPos) => {
      const media = createView({ view, host, getPos }, first);
      media.show(first);
      const update = (node: Node) => {
        if (node.type === first.type) media.show(node);
        return node.type === first.type;
      };
      return { dom: media.dom, contentDOM: media.contentDOM, update, ...guardControls(media.contentDOM ?? undefined) };
    };
  return {
    lead: adapt(leadView),
    photo: adapt(photoView),
    figure: adapt(figureView),
    picture: adapt(pictureView),
    image: adapt(pictureView),
    embed: adapt(embedView),
    recording: host.recordings ? createRecordingView(host, host.recordings) : adapt(embedView),
  };
}

/** Shows the site's copy of a picture, or says that there is none yet. */
function createFrame(host: TextHost) {
  const dom = create('span', { class: 'text-frame' });
  let shown: string | undefined;
  const show = (copy: string | null, { address, width, height }: Picture) => {
    if (shown === (shown = `${copy} ${address}`)) return;
    const note = host.t('text.noCopy', /\/\/([^/]+)/.exec(address ?? '')?.[1] ?? '');
    const missing = create('span', { class: 'text-missing' }, createIcon('picture'), note);
    if (!isCopy(copy)) return dom.replaceChildren(missing);
    // The alt text stands beside it.
    const image = create('img', { loading: 'lazy', src: copy, alt: '', draggable: 'false' });
    if (width && height) Object.assign(image, { width, height });
    // The newsroom still gets a picture that readers do not.
    const showHidden = () => {
      image.onerror = () => image.replaceWith(missing);
      image.onload = () => image.after(create('span', { class: 'text-hidden' }, host.t('text.hiddenPicture')));
      image.src = `/newsroom/media/${copy.split('/')[2]}/preview`;
    };
    image.onerror = showHidden;
    dom.replaceChildren(image);
  };
  return { dom, show };
}

/** Whether a photo only keeps the members' pictures of a restricted article out of the lead's place. */
function isEmptyLead(photo: Node): boolean {
  const { address, mediaId } = photo.attrs.picture as Picture;
  return !address && !mediaId && !photo.textContent;
}

function leadView({ view, host }: Owner): MediaView {
  const contentDOM = create('div', { class: 'text-photos' });
  const add = createButton({ class: 'text-button' }, [createIcon('picture'), host.t('text.addLead')], () =>
    choosePictures(view, false, files => setLead(view, host, files)),
  );
  const pick = createButton({ class: 'text-button' }, [createIcon('library'), host.t('text.library')], () =>
    chooseFromLibrary(host, false, one => setLead(view, host, one)),
  );
  const invitation = create('div', fixed('text-add-lead'), add, pick);
  const dom = create('div', { class: 'text-lead' }, invitation, contentDOM);
  const show = (node: Node) => {
    invitation.hidden = node.firstChild !== null && !isEmptyLead(node.firstChild);
    // The cursor has no place in a lead without pictures.
    if (node.childCount > 0) dom.removeAttribute('contenteditable');
    else dom.contentEditable = 'false';
  };
  return { dom, contentDOM, show };
}

function photoView(owner: Owner): MediaView {
  const { view, host } = owner;
  const [frame, alt] = [createFrame(host), createAltField(owner, 2000)];
  const tools = create(
    'span',
    { class: 'text-tools' },
    createTool(owner, 'replace', 'replacePicture', () => choosePictures(view, false, one => setLead(view, host, one))),
    createTool(owner, 'up', 'moveUp', (node, pos) => moveUp(view, node, pos)),
    createTool(owner, 'remove', 'removePicture', (node, pos) => remove(view, pos, pos + node.nodeSize)),
  );
  const contentDOM = create('div', { class: 'text-legend' });
  const media = create('div', fixed('text-picture'), frame.dom, alt.dom, tools);
  const dom = create('div', { class: 'text-photo', 'data-further': host.t('text.furtherPictures') }, media, contentDOM);
  const show = (node: Node) => {
    const picture = node.attrs.picture as Picture;
    dom.hidden = isEmptyLead(node);
    frame.show(findCopy(picture), picture);
    alt.update(node);
  };
  return { dom, contentDOM, show };
}

function figureView(): MediaView {
  const dom = create('div', { class: 'text-figure' });
  return { dom, contentDOM: dom, show: node => dom.toggleAttribute('data-gallery', node.childCount > 2) };
}

function pictureView(owner: Owner, first: Node): MediaView {
  const { view, host } = owner;
  const [frame, alt] = [createFrame(host), createAltField(owner, 500)];
  const isInFigure = first.type === schema.nodes.picture;
  const findFigure = (pos: number) => view.state.doc.resolve(pos).before();
  const removal = createTool(owner, 'remove', 'removePicture', (_, pos) => {
    const $pos = view.state.doc.resolve(pos);
    if (isInFigure && $pos.parent.childCount === 2) remove(view, $pos.before(), $pos.after());
    else remove(view, pos, pos + 1);
  });
  const tools = create('span', { class: 'text-tools' }, removal);
  if (isInFigure) {
    const add = (files: File[]) => withNode(owner, (_, pos) => addToFigure(view, host, files, findFigure(pos)));
    tools.prepend(
      createTool(owner, 'plus', 'addToGallery', () => choosePictures(view, true, add)),
      createTool(owner, 'up', 'moveUp', (node, pos) => moveUp(view, node, pos)),
    );
    // A picture is cut, copied and dragged with its caption.
    frame.dom.addEventListener('click', () =>
      withNode(owner, (_, pos) => {
        view.dispatch(view.state.tr.setSelection(NodeSelection.create(view.state.doc, findFigure(pos))));
        view.focus();
      }),
    );
  }
  const dom = create(isInFigure ? 'div' : 'span', fixed('text-picture'), frame.dom, alt.dom, tools);
  const words = [
    createField(owner, 'caption', host.t('text.pictureCaption'), 2000, ''),
    createField(owner, 'credit', host.t('text.pictureCredit'), 300, ''),
  ];
  if (isInFigure) alt.dom.after(create('span', { class: 'text-words' }, ...words.map(field => field.dom)));
  const show = (node: Node) => {
    const size = { width: Number(node.attrs.width), height: Number(node.attrs.height) };
    frame.show(getText(node, 'media'), { address: getText(node, 'src'), ...size });
    for (const field of [alt, ...words]) field.update(node);
  };
  return { dom, show };
}

function embedView(owner: Owner): MediaView {
  const title = createField(owner, 'title', owner.host.t('text.embedTitle'), 200);
  const url = create('span', { class: 'text-url', dir: 'ltr' });
  const removal = createTool(owner, 'remove', 'removeEmbed', (_, pos) => remove(owner.view, pos, pos + 1));
  const dom = create('div', fixed('text-embed'), createIcon('embed'), create('div', {}, title.dom, url), removal);
  const show = (node: Node) => {
    title.update(node);
    url.textContent = getText(node, 'href');
  };
  return { dom, show };
}
