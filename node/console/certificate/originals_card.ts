// The card that tells the exporting office how many originals of a certificate it has printed, and when.
import {Ledger, Row} from '../api/ledger';
import {printTimes} from '../api/prints';
import {Child, h} from '../ui/dom';
import {card} from '../ui/layout';
import {moment, translate} from '../words/words';

/// Returns null if the user can see no logged print. Throws Refusal.
export async function originalsCard(ledger: Ledger, certificate: Row<'certificates'>): Promise<Child> {
  const times = await printTimes(ledger, certificate);
  if (!times?.length) return null;
  const items =
      times.map((at, index) => h('li', {}, translate('original_printed_at', {print: index + 1, time: moment(at)})));
  return card(translate('originals_printed', {count: times.length}), h('ul', {class: 'list'}, items));
}
