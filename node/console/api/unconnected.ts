// Tells participants that use this ledger from those that do not.
import {Field} from '../proof/wire';

import {Ledger, responseRowsMax, Row} from './ledger';

export const isUnconnected = (participant: Partial<Row<'participants'>>|undefined) =>
    Boolean(participant?.['unconnected']);

/// Returns true if the participant is or once was not connected, so that it may have issued certificates only on paper.
export const wasUnconnected = (participant: Row<'participants'>|undefined) =>
    isUnconnected(participant) || participant?.['connected'] !== undefined;

/// Returns true if the participant is or once was connected, so that it has keys and events.
export const wasConnected = (participant: Partial<Row<'participants'>>) =>
    !isUnconnected(participant) || participant['disconnected'] !== undefined;

/// Returns the codes of the participants of whose trade the ledger lacks some in `year`, or in any year if that is
/// undefined. Throws Refusal.
export async function withPartialTotals(ledger: Ledger, year?: string|number): Promise<string[]> {
  const inYear = year ? {'first_partial.to': `${year}Q4`, 'last_partial.from': `${year}Q1`} : {};
  const spans = await ledger.query('partial_quarters', {...inYear, limit: responseRowsMax});
  return spans.map(({code}) => String(code));
}

/// Returns true if a form should suggest the participant for this field of this event.
export function fitsField(participant: Row<'participants'>, event: string, field: Field): boolean {
  if (event === 'cert.record' && field.name === 'exporter') return wasUnconnected(participant);
  return !isUnconnected(participant) || !field.needs_connected;
}
