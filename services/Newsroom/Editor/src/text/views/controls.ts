import type { Node } from 'prosemirror-model';
import type { EditorView, NodeView } from 'prosemirror-view';
import { isComposing } from '../../page/keys';
import { create } from '../dom';
import { moveCursor } from '../editing/blocks';
import type { TextHost } from '../host';
import { createIconButton, type Icon } from '../icons';
import { getText } from '../model/parts';

/** The node that a control belongs to. */
export interface Owner {
  view: EditorView;
  host: TextHost;
  getPos(): number | undefined;
}

const controls = 'input, select, button, label, video, audio';

/** The parts of a node view that keep ProseMirror out of its fields and buttons. */
export function guardControls(contentDOM?: HTMLElement): Pick<NodeView, 'stopEvent' | 'ignoreMutation'> {
  return {
    // Files may be dropped anywhere.
    stopEvent: ({ target, type }) =>
      target instanceof Element && target.closest(controls) !== null && !/^dr(ag|op)/.test(type),
    ignoreMutation: ({ type, target }) =>
      type !== 'selection' && (type === 'attributes' || !contentDOM?.contains(target)),
  };
}

/** Calls `use` with the node and its position, if it is still in the document and may be changed. */
export function withNode({ view, getPos }: Owner, use: (node: Node, pos: number) => void): void {
  const pos = getPos();
  const node = pos === undefined ? null : view.state.doc.nodeAt(pos);
  if (node && pos !== undefined && view.editable) use(node, pos);
}

export function createTool(owner: Owner, icon: Icon, label: string, run: (node: Node, pos: number) => void) {
  return createIconButton(icon, owner.host.t(`text.${label}`), () => withNode(owner, run));
}

export function remove(view: EditorView, from: number, to: number): void {
  view.dispatch(moveCursor(view.state.tr.delete(from, to), from));
  view.focus();
}

/** Swaps a node with the one before it. */
export function moveUp(view: EditorView, node: Node, pos: number): void {
  const previous = view.state.doc.resolve(pos).nodeBefore;
  if (!previous) return;
  const start = pos - previous.nodeSize;
  view.dispatch(moveCursor(view.state.tr.delete(pos, pos + node.nodeSize).insert(start, node), start));
  view.focus();
}

/** Swaps a node with the one after it. */
export function moveDown(view: EditorView, node: Node, pos: number): void {
  const next = view.state.doc.resolve(pos + node.nodeSize).nodeAfter;
  if (!next) return;
  const start = pos + next.nodeSize;
  view.dispatch(moveCursor(view.state.tr.delete(pos, pos + node.nodeSize).insert(start, node), start));
  view.focus();
}

export function setAttribute(owner: Owner, name: string, value: string | null): void {
  withNode(owner, (_, pos) => owner.view.dispatch(owner.view.state.tr.setNodeAttribute(pos, name, value)));
}

/** A field for a text attribute, which becomes `empty` when the field is cleared. Enter goes on in the text. */
export function createField(owner: Owner, name: string, label: string, maxLength: number, empty: '' | null = null) {
  const dom = create('input', { type: 'text', dir: 'auto', 'aria-label': label, maxlength: `${maxLength}` });
  dom.placeholder = label;
  const read = () => (dom.value.trim() ? dom.value : null);
  dom.addEventListener('input', () => setAttribute(owner, name, read() ?? empty));
  dom.addEventListener('keydown', event => {
    if (isComposing(event) || (event.key !== 'Enter' && event.key !== 'Escape')) return;
    event.preventDefault();
    withNode(owner, (_, pos) => owner.view.dispatch(moveCursor(owner.view.state.tr, pos + 1)));
    owner.view.focus();
  });
  const update = (node: Node) => {
    const value = getText(node, name) || null;
    if (value !== read()) dom.value = value ?? '';
  };
  return { dom, update };
}

/** The alt text of a picture, and the checkbox that says that it needs none. */
export function createAltField(owner: Owner, maxLength: number) {
  const { host } = owner;
  const field = createField(owner, 'alt', host.t('text.alt'), maxLength);
  field.dom.placeholder = host.t('text.altPlaceholder');
  const checkbox = create('input', { type: 'checkbox' });
  const label = create('label', { title: host.t('text.decorativeHelp') }, checkbox, host.t('text.decorative'));
  const dom = create('span', { class: 'text-alt' }, field.dom, label);
  // A click by mistake must not cost the text.
  let replaced: string | null = null;
  checkbox.addEventListener('change', () => {
    if (checkbox.checked) replaced = field.dom.value || null;
    setAttribute(owner, 'alt', checkbox.checked ? '' : replaced);
  });
  const update = (node: Node) => {
    field.update(node);
    checkbox.checked = field.dom.disabled = node.attrs.alt === '';
    dom.toggleAttribute('data-missing', node.attrs.alt === null);
  };
  return { dom, update };
}
