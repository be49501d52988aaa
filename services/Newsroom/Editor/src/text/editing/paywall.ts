import type { Command } from 'prosemirror-state';
import { schema } from '../model/schema';

const { body, paywall } = schema.nodes;

/** Ends the teaser before the block with the cursor, in place of an earlier end. A free article gets the level. */
export function placePaywall(level: string): Command {
  return ({ tr, selection: { $from } }, dispatch) => {
    if ($from.depth < 2 || $from.node(1).type !== body) return false;
    $from.node(1).forEach((node, offset) => {
      const start = tr.mapping.map($from.start(1) + offset);
      if (node.type === paywall) tr.delete(start, start + node.nodeSize);
    });
    tr.insert(tr.mapping.map($from.before(2)), paywall.create());
    if (!tr.doc.attrs['restrictedTo']) tr.setDocAttribute('restrictedTo', [level]);
    dispatch?.(tr.scrollIntoView());
    return true;
  };
}
