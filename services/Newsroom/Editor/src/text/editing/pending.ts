import { Plugin } from 'prosemirror-state';
import { Decoration, DecorationSet, type EditorView } from 'prosemirror-view';
import { create } from '../dom';
import { findPart } from '../model/parts';

interface Place {
  pos: number;
  progress: HTMLElement;
  work: Promise<unknown>;
}

/** Keeps the places of uploads and pastes while the text changes, here or in other browsers. */
export const pendingPlaces: Plugin<Place[]> = new Plugin<Place[]>({
  state: {
    init: () => [],
    apply(tr, places) {
      const change = tr.getMeta(pendingPlaces) as ((places: Place[]) => Place[]) | undefined;
      // Text that is typed meanwhile belongs after the awaited content.
      const mapped = places.map(place => ({ ...place, pos: tr.mapping.map(place.pos, -1) }));
      return change ? change(mapped) : mapped;
    },
  },
  props: {
    decorations(state) {
      const widgets = this.getState(state)?.map(({ pos, progress }) => Decoration.widget(pos, progress, { side: -1 }));
      return widgets?.length ? DecorationSet.create(state.doc, widgets) : null;
    },
  },
});

/** Whether an upload or a paste has yet to arrive in the text. */
export const isPending = (view: EditorView): boolean => pendingPlaces.getState(view.state)?.length !== 0;

export async function waitForPending(view: EditorView): Promise<void> {
  for (let place; (place = pendingPlaces.getState(view.state)?.[0]); ) await place.work;
}

/** Shows progress at a position until the work is done. Then `finish` gets the position as it is by that time. */
export async function awaitAt<Result>(
  view: EditorView,
  pos: number,
  label: string,
  work: Promise<Result>,
  finish: (result: Result, pos: number) => void,
  { bar = create('progress'), button }: { bar?: HTMLProgressElement; button?: HTMLElement } = {},
): Promise<void> {
  bar.ariaLabel = label;
  const progress = create('span', { class: 'text-progress', role: 'status' }, bar, create('bdi', {}, label));
  if (button) progress.append(button);
  const change = (update: (places: Place[]) => Place[]) => view.dispatch(view.state.tr.setMeta(pendingPlaces, update));
  change(places => [...places, { pos, progress, work }]);
  const result = await work;
  if (view.isDestroyed) return;
  const place = pendingPlaces.getState(view.state)?.find(other => other.progress === progress);
  change(places => places.filter(other => other.progress !== progress));
  finish(result, place?.pos ?? findPart(view.state.doc, 'body').end);
}
