// Who must still sign the report of a false or duplicate certificate.
import {Ledger, Row} from '../api/ledger';
import {optional} from '../api/optional_data';

/// Returns the duties of all participants that concern the report about this number, or none if the user may not read
/// them. Never throws.
export async function incidentDuties(ledger: Ledger, number: string): Promise<Row<'today'>[]> {
  if (!ledger.key || ledger.key.kind === 'trader') return [];
  return optional(ledger.query('today', {about: number, record: 'incident'}), []);
}
