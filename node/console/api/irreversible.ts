// Tells which events no later event can undo. Menus list them apart, and the review asks for an extra confirmation.
import {EventKind} from '../proof/wire';

/// The local console may relay to a node of release 0.4.0, whose schema does not mark these events.
const unmarkedEvents = [
  'cert.void', 'cert.void_record', 'cert.lost', 'receipt.refuse', 'seizure.forfeit', 'key.revoke', 'node.retire',
  'participant.withdraw', 'participant.merge', 'observer.leave'
];

export const isIrreversible = (kind: EventKind): boolean => kind.irreversible ?? unmarkedEvents.includes(kind.name);
