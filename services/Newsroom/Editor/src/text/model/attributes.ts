import type { Attrs, AttributeSpec } from 'prosemirror-model';

/** Specs of optional text attributes. Steps come from other browsers, so their types are checked. */
export function textAttributes(names: string[]): Record<string, AttributeSpec> {
  return Object.fromEntries(names.map(name => [name, { default: null, validate: 'string|null' }]));
}

export function readAttributes(element: Element, names: string[]): Attrs {
  return Object.fromEntries(names.map(name => [name, element.getAttribute(name)]));
}

/** Whether a body can link to a URL. */
export function isLinkable(url: unknown): url is string {
  return typeof url === 'string' && /^(https?:\/\/|mailto:|tel:|[/#])/i.test(url);
}
