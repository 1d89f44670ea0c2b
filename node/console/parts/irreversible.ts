// The events that no later event can undo. Menus list them apart, and the review asks for an extra confirmation.

const irreversibleEvents = new Set([
  'cert.void', 'cert.void_record', 'cert.lost', 'receipt.refuse', 'seizure.forfeit', 'key.revoke', 'node.retire',
  'participant.withdraw', 'participant.merge', 'observer.leave'
]);

export function isIrreversible(event: string): boolean {
  return irreversibleEvents.has(event);
}
