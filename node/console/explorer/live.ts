// Updates parts of a page in place, without disturbing a user who reads them with a keyboard or a screen reader.
import {Child, h} from '../ui/dom';

/// Returns the smallest subtrees in which `old` and `fresh` differ, as pairs of an old node and its replacement.
function differences(old: Node, fresh: Node): [Node, Node][] {
  if (old.isEqualNode(fresh)) return [];
  const isAlike = old.childNodes.length === fresh.childNodes.length && old.cloneNode().isEqualNode(fresh.cloneNode());
  if (!isAlike) return [[old, fresh]];
  return [...old.childNodes].flatMap((child, at) => differences(child, fresh.childNodes[at] as Node));
}

/// A part of a page whose content changes. The content must have no event listeners, because old nodes are reused.
export class LiveRegion {
  readonly element: HTMLElement;

  constructor(attributes: Record<string, string> = {}) {
    this.element = h('div', attributes, h('div'));
  }

  /// Replaces only the nodes that differ. Changes nothing if that would remove the element that has the keyboard's
  /// focus, so call it again later.
  update(content: Child): void {
    const changes = differences(this.element.firstChild as Node, h('div', {}, content));
    if (changes.some(([old]) => old.contains(document.activeElement))) return;
    for (const [old, fresh] of changes) old.parentNode?.replaceChild(fresh, old);
  }
}
