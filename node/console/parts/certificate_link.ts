// Links to certificates and their printable documents, and the badge for a certificate's state.
import {printedNumberOf} from '../formats/codes';
import {count, translate, translateName} from '../words/words';

import {h, link} from './dom';

/// Renders a certificate's state as a coloured label.
export function badge(state: string|number|undefined): HTMLElement {
  return h('span', {class: `badge ${state}`}, translateName(String(state)));
}

export function certificateLink(number: string|number|undefined): HTMLElement {
  return link(`/certificate/${number}`, String(number));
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
      translate('papers_print', {count: count(numbers.length)}));
}
