// Tells which events need particular care.
import {EventKind} from '../proof/wire';

import {Ledger} from './ledger';

/// Returns true for an event that at most a correction can undo. It needs a reason, and menus list it apart.
export const isDrastic = (kind: EventKind): boolean => kind.irreversible ?? false;

/// Returns true if nothing can undo the event on this network. The review then asks for an extra confirmation.
export function isIrreversible(ledger: Ledger, kind: EventKind): boolean {
  return isDrastic(kind) && !(kind.reversible_since && ledger.supports({since: kind.reversible_since}));
}
