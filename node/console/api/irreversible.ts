// Tells which events need particular care.
import {EventKind} from '../proof/wire';

import {Ledger} from './ledger';

/// The local console may relay to a node of release 0.4.0, whose schema does not mark these events.
const unmarkedEvents = [
  'cert.void', 'cert.void_record', 'cert.lost', 'receipt.refuse', 'seizure.forfeit', 'key.revoke', 'node.retire',
  'participant.withdraw', 'participant.merge', 'observer.leave'
];

/// Returns true for an event that at most a correction can undo. It needs a reason, and menus list it apart.
export const isDrastic = (kind: EventKind): boolean => kind.irreversible ?? unmarkedEvents.includes(kind.name);

/// Returns true if nothing can undo the event on this network. The review then asks for an extra confirmation.
export function isIrreversible(ledger: Ledger, kind: EventKind): boolean {
  return isDrastic(kind) && !(kind.reversible_since && ledger.supports({since: kind.reversible_since}));
}
