import type { Node } from 'prosemirror-model';
import type { NodeViewConstructor } from 'prosemirror-view';
import { create, setAttributes } from '../dom';
import type { TextHost } from '../host';
import { getText, isEmptyParagraph } from '../model/parts';
import { schema } from '../model/schema';

type Describe = (node: Node) => Record<string, string | null>;

/** An element whose attributes follow its content. CSS with `:has` would be evaluated at every key. */
function textView(tag: keyof HTMLElementTagNameMap, name: string, ...describers: Describe[]): NodeViewConstructor {
  return first => {
    const dom = create(tag, { class: `text-${name}` });
    const update = (node: Node) => {
      if (node.type !== first.type) return false;
      setAttributes(dom, { dir: getText(node, 'dir'), lang: getText(node, 'lang') });
      for (const describe of describers) setAttributes(dom, describe(node));
      return true;
    };
    update(first);
    return { dom, contentDOM: dom, update, ignoreMutation: ({ type }) => type === 'attributes' };
  };
}

/** The views of nodes that show a placeholder while they are empty, or a warning when they are too long. */
export function listTextViews(host: TextHost): Record<string, NodeViewConstructor> {
  const placeholder =
    (name: string): Describe =>
    node => {
      const isEmpty = node.childCount === 0 || (node.childCount === 1 && isEmptyParagraph(node.firstChild));
      return { 'data-placeholder': isEmpty ? host.t(`text.${name}`) : null };
    };
  // The limits are those of the API: see docs/reference/article-fields.md and HtmlStructure.
  const limit =
    (most: number, key: string): Describe =>
    node => ({ 'data-warning': node.textContent.length > most ? host.t(`text.${key}`, most) : null });
  const emptyHeading: Describe = node => ({ 'aria-label': node.textContent.trim() ? null : host.t('text.headline') });
  const pullQuote: Describe = node => ({ 'data-pull': node.firstChild?.type === schema.nodes.quote ? '' : null });
  return {
    headline: textView('h1', 'headline', placeholder('headline'), emptyHeading, limit(500, 'tooLong')),
    standfirst: textView('p', 'standfirst', placeholder('standfirst'), limit(2000, 'tooLong')),
    body: textView('div', 'body', placeholder('bodyPlaceholder')),
    photoCaption: textView('p', 'caption', placeholder('caption'), limit(2000, 'tooLong')),
    photoCredit: textView('p', 'credit', placeholder('credit'), limit(300, 'tooLong')),
    caption: textView('div', 'caption', placeholder('caption')),
    box: textView('div', 'box', placeholder('box'), pullQuote, limit(2000, 'tooLongForBlock')),
    // Real details would close when their summary is clicked.
    details: textView('div', 'details'),
    summary: textView('div', 'summary', placeholder('summary'), limit(300, 'tooLongForBlock')),
    term: textView('dt', 'term', placeholder('term'), limit(300, 'tooLongForBlock')),
    definition: textView('dd', 'definition', placeholder('definition')),
    paywall: () => ({ dom: create('div', { class: 'text-paywall' }, host.t('text.paywall')) }),
    note: textView('div', 'note', placeholder('notePlaceholder')),
  };
}
