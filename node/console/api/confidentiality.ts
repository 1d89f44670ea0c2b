// Tells whether the network has confidential values, and whether another government's node would see prices.
import {Ledger, Row} from './ledger';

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

/// Returns the participants that may know a confidential value, because the certificate was redirected from them.
/// Throws Refusal.
export async function formerImporters(
    ledger: Ledger, {number = '', corrections}: Row<'certificates'>): Promise<string[]> {
  if (!corrections || !isConfidential(ledger)) return [];
  return (await ledger.query('certificates_former_importers', {key: number})).map(({value}) => String(value));
}
