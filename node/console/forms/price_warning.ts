// Asks for the user's consent before a price is sent to the node of another government.
import {isForeignNode} from '../api/confidentiality';
import {Ledger} from '../api/ledger';
import {localizedNames} from '../api/participant_names';
import {h, replace} from '../ui/dom';
import {alertBox} from '../ui/status';
import {translate} from '../words/words';

/// The public key whose user has agreed to send prices to this node. A reload clears it.
let agreedKey = '';

export function maySendPrices(ledger: Ledger): boolean {
  return !isForeignNode(ledger) || agreedKey === ledger.key?.publicKey;
}

/// Calls `start` at once if the user may send prices to this node. Otherwise shows a warning in `place`, and calls
/// `start` after the user has accepted it.
export async function afterPriceWarning(ledger: Ledger, place: HTMLElement, start: () => unknown): Promise<void> {
  if (maySendPrices(ledger)) return void await start();
  const {participant} = ledger.status;
  const who = (await localizedNames(ledger)).get(participant) ?? participant;
  const accept = (event: Event) => {
    event.preventDefault();
    agreedKey = ledger.key?.publicKey ?? '';
    replace(place);
    void start();
  };
  // The warning is a form, because a live page does not redraw while a form is open.
  const warning = alertBox(
      'attention', h('h2', {}, translate('foreign_node_title')), h('p', {}, translate('foreign_node_text', {who})),
      h('p', {}, translate('foreign_node_advice'), ' ', h('code', {dir: 'ltr'}, 'kimberlite console')));
  replace(
      place,
      h('form', {class: 'narrow stack price-warning', submit: accept}, h('div', {role: 'alert'}, warning),
        h('p', {}, h('button', {type: 'submit'}, translate('foreign_node_accept')))));
}
