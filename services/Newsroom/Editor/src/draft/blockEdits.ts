import type { Node } from 'prosemirror-model';
import { AttrStep, type Step, Transform } from 'prosemirror-transform';
import { t } from '../page/text';

/** An unsent change to an attribute of a block, such as a picture's alt text. */
export interface BlockEdit {
  /** The id of the step's transaction. */
  id: string;
  name: string;
  /** The value that the step overwrites. */
  replaced: unknown;
  /** The block's position and the attribute's value after all unsent steps. */
  position: number;
  value: unknown;
}

const labels: Record<string, string | undefined> = {
  alt: 'text.alt',
  caption: 'text.caption',
  credit: 'text.credit',
  title: 'text.recordingTitle',
  poster: 'text.choosePoster',
  subtitles: 'text.addSubtitles',
  'data-chart': 'text.chart.kind',
  'data-unit': 'text.chart.unit',
  'data-source': 'text.chart.source',
  'data-colour': 'text.chart.colour',
  'data-omit': 'text.chart.isDrawn',
};

/** The attributes that unsent steps set on blocks which are still there after the last of them. */
export function listBlockEdits(confirmed: Node, unsent: { id: string; step: Step }[]): BlockEdit[] {
  if (!unsent.some(({ step }) => step instanceof AttrStep)) return [];
  const { doc, docs, mapping } = unsent.reduce((transform, { step }) => transform.step(step), new Transform(confirmed));
  return unsent.flatMap(({ id, step }, index) => {
    if (!(step instanceof AttrStep)) return [];
    const { pos, deletedAfter } = mapping.slice(index + 1).mapResult(step.pos);
    if (deletedAfter) return [];
    const replaced: unknown = docs[index]?.nodeAt(step.pos)?.attrs[step.attr];
    const value: unknown = doc.nodeAt(pos)?.attrs[step.attr];
    return [{ id, name: step.attr, replaced, position: pos, value }];
  });
}

/** An attribute's label and value, so that a person can enter it again. */
export function describeAttribute(name: string, value: unknown): string {
  return `${t(labels[name] ?? name)}: ${typeof value === 'string' && value ? value : '—'}`;
}

/** A line for the last value that the steps give each attribute. Every key press is a step with the whole text. */
export function describeAttributes(steps: readonly Step[]): string[] {
  const last = new Map(
    steps.filter(step => step instanceof AttrStep).map(step => [`${String(step.pos)} ${step.attr}`, step]),
  );
  return [...last.values()].filter(({ value }) => value).map(({ attr, value }) => describeAttribute(attr, value));
}
