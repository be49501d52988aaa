import type { Node, ResolvedPos } from 'prosemirror-model';
import { schema } from './schema';

const order = ['headline', 'standfirst', 'lead', 'body'] as const;

/** A part of the document, with the positions of the start and the end of its content. A live post is a body alone. */
export function findPart(doc: Node, name: (typeof order)[number]): { node: Node; start: number; end: number } {
  if (doc.type.name === name) return { node: doc, start: 0, end: doc.content.size };
  const index = order.indexOf(name);
  const start = doc.resolve(0).posAtIndex(index) + 1;
  const node = doc.child(index);
  return { node, start, end: start + node.content.size };
}

export function isInBody($pos: ResolvedPos): boolean {
  return $pos.doc.type === schema.nodes.body || ($pos.depth > 0 && $pos.node(1).type === schema.nodes.body);
}

/** The depth of the innermost node around a position that has one of these types; 0 if there is none. */
export function findDepth($pos: ResolvedPos, ...types: (keyof typeof schema.nodes)[]): number {
  let depth = $pos.depth;
  while (depth > 0 && !types.includes($pos.node(depth).type.name)) depth--;
  return depth;
}

export function isEmptyParagraph(node: Node | null | undefined): boolean {
  return node?.type === schema.nodes.paragraph && node.content.size === 0;
}

/** A text attribute of a node or a mark. */
export function getText(owner: Pick<Node, 'attrs'>, name: string): string | null {
  const value: unknown = owner.attrs[name];
  return typeof value === 'string' ? value : null;
}
