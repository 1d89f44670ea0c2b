// Tells participants that use this ledger from those that do not. All functions take rows of the table `participants`.
import {Field} from '../proof/wire';

import {Row} from './ledger';

export const isUnconnected = (participant: Partial<Row<'participants'>>|undefined) =>
    Boolean(participant?.['unconnected']);

/// Returns true if the participant is or once was not connected, so that it may have issued certificates only on paper.
export const wasUnconnected = (participant: Row<'participants'>|undefined) =>
    isUnconnected(participant) || participant?.['connected'] !== undefined;

/// Returns true if the ledger lacks some of the participant's trade in `year`, or in any year if that is undefined.
export function hasPartialTotals(participant: Row<'participants'>|undefined, year?: string|number): boolean {
  if (isUnconnected(participant)) return true;
  return wasUnconnected(participant) && Number(year ?? 0) <= Number(String(participant?.['connected']).slice(0, 4));
}

/// Returns true if a form should suggest the participant for this field of this event.
export function fitsField(participant: Row<'participants'>, event: string, field: Field): boolean {
  if (event === 'cert.record' && field.name === 'exporter') return wasUnconnected(participant);
  return !isUnconnected(participant) || !field.needs_connected;
}
