// Helpers that build DOM elements. Strings always become text nodes and are never parsed as HTML.

export type Child = Node|string|number|null|undefined|Child[];
type Listener = (event: Event) => void;
type Attributes = Record<string, string|number|boolean|Listener|undefined>;

const drawing = 'http://www.w3.org/2000/svg';

function fill<E extends Element>(element: E, attributes: Attributes, children: Child[]): E {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function')
      element.addEventListener(name, value);
    else if (value === true)
      element.setAttribute(name, '');
    else if (value !== undefined && value !== false)
      element.setAttribute(name, String(value));
  }
  append(element, children);
  return element;
}

export function append(parent: Element, children: Child): void {
  if (Array.isArray(children))
    children.forEach((child) => append(parent, child));
  else if (children !== null && children !== undefined)
    parent.append(children instanceof Node ? children : String(children));
}

/// Creates an HTML element. An attribute whose value is a function becomes a listener for the event of that name.
export function h<Tag extends keyof HTMLElementTagNameMap>(
    tag: Tag, attributes: Attributes = {}, ...children: Child[]): HTMLElementTagNameMap[Tag] {
  return fill(document.createElement(tag), attributes, children);
}

/// Creates an SVG element.
export function svg(tag: string, attributes: Attributes = {}, ...children: Child[]): SVGElement {
  return fill(document.createElementNS(drawing, tag) as SVGElement, attributes, children);
}

/// Creates a link to a URL on this node.
export function link(address: string, ...text: Child[]): HTMLAnchorElement {
  return h('a', {href: address}, ...text);
}

/// Replaces all children of `parent`.
export function replace(parent: Element, ...children: Child[]): void {
  parent.replaceChildren();
  append(parent, children);
}

/// Renders a text whose identifiers, such as AO-0000002-BW, are broken only if they are longer than a line.
export function withWholeIds(text: string): Child {
  return text.split(/\b([A-Z]+(?:-[A-Z\d]+)+)\b/)
      .map((part, at) => at % 2 ? h('bdi', {class: 'identifier'}, part) : part);
}
