// Tells participants that use this ledger from those that do not. All functions take rows of the table `participants`.
import {Row} from '../api/ledger';

export const isUnconnected = (participant: Row|undefined) => Boolean(participant?.['unconnected']);

/// Returns true if the participant is or once was not connected, so that it may have issued certificates only on paper.
export const wasUnconnected = (participant: Row|undefined) =>
    isUnconnected(participant) || participant?.['connected'] !== undefined;

/// Returns true if the ledger lacks some of the participant's trade in `year`, or in any year if that is undefined.
export function hasPartialTotals(participant: Row|undefined, year?: string|number): boolean {
  if (isUnconnected(participant)) return true;
  return wasUnconnected(participant) && Number(year ?? 0) <= Number(String(participant?.['connected']).slice(0, 4));
}

/// For each event, the fields that give a participant a role or a duty. The rules reject an unconnected one there.
const roleFields: Partial<Record<string, string[]>> = {
  'chair.handover': ['code'],
  'chair.select_vice': ['code'],
  'group.appoint': ['chair'],
  'indication.raise': ['about'],
  'notice.nonreporting': ['target'],
  'participant.merge': ['code', 'into'],
  'prefix.register': ['participant'],
  'review.call': ['participant'],
  'review.team': ['leader', 'governments'],
};

/// Returns true if a form should suggest the participant for this field of this event.
export function fitsField(participant: Row, event: string, field: string): boolean {
  if (event === 'cert.record' && field === 'exporter') return wasUnconnected(participant);
  return !isUnconnected(participant) || !roleFields[event]?.includes(field);
}
