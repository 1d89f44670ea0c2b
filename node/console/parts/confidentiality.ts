// Tells whether the network has confidential values, and whether the user may send prices to the node that serves the
// page.
import {Ledger} from '../api/ledger';
import {h, replace} from '../ui/dom';
import {alertBox} from '../ui/status';
import {translate} from '../words/words';

import {localizedNames} from './check';

/// The local console sets this tag if its genesis file has confidential values. It then encrypts prices itself. A
/// relayed status could deny that values are confidential.
const encryptsLocally = document.querySelector('meta[name="kimberlite-local-completion"]') !== null;

export function isConfidential({status}: Ledger): boolean {
  return encryptsLocally || status.confidential_values === true;
}

/// Returns true if the network accepts the event or field.
export function isAccepted(ledger: Ledger, what: {since?: number, confidential_only?: boolean}): boolean {
  return ledger.supports(what) && (!what.confidential_only || isConfidential(ledger));
}

/// Returns true if a node of another government would see the prices that the user types.
export function isForeignNode(ledger: Ledger): boolean {
  return isConfidential(ledger) && !encryptsLocally && ledger.key?.party !== ledger.status.participant;
}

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
