// Links to certificates and their printable documents, and the tag for a certificate's state.
import {printedNumberOf} from '../formats/codes';
import {h, link} from '../ui/dom';
import {tag, Tone} from '../ui/status';
import {count, translate, translateName} from '../words/words';

/// The states that are not listed here stop the goods.
const stateTones: Record<string, Tone> = {
  pending_coapproval: 'waiting',
  issued: 'progress',
  shipped: 'progress',
  arrived: 'progress',
  held: 'attention',
  confirmed: 'done',
  confirmed_short: 'waiting',
  returning: 'attention',
  returned: 'waiting',
  replaced: 'waiting',
  closed_by_review: 'waiting',
};

/// Renders a certificate's state as a status tag. It is never green if `hasProblem`.
export function stateTag(state: string|number|undefined, {hasProblem = false} = {}): HTMLElement {
  const tone = stateTones[String(state)] ?? 'blocked';
  return tag(hasProblem && tone === 'done' ? 'waiting' : tone, translateName(String(state)));
}

export function certificateLink(number: string|number|undefined): HTMLElement {
  return h('a', {href: `/certificate/${number}`, class: 'whole'}, String(number));
}

/// Maximum number of printable documents on one page.
const papersMax = 100;

/// Returns a link that prints these certificates or their receipts, or null if there are none or too many. Of a
/// recorded certificate, only the receipt can be printed.
export function papersLink(ids: string[], receipts = false): HTMLAnchorElement|null {
  const numbers = ids.filter((id) => receipts || printedNumberOf(id) === id);
  if (numbers.length === 0 || numbers.length > papersMax) return null;
  return link(
      `/paper/${numbers.join(',')}${receipts ? '?receipt' : ''}`,
      translate(receipts ? 'papers_print_receipts' : 'papers_print', {count: count(numbers.length)}));
}
