// Looks up the names of participants in the user's language.
import {participantName} from '../words/words';

import {Ledger, Row} from './ledger';

/// Returns the participants' localised names, by code.
export async function localizedNames(ledger: Ledger): Promise<Map<string, string>> {
  return namesByCode(await ledger.query('participants'));
}

/// Like localizedNames(), for rows of the table `participants`.
export function namesByCode(rows: Row<'participants'|'observers'>[]): Map<string, string> {
  return new Map(rows.map((row) => [String(row['code']), participantName(String(row['code']), String(row['name']))]));
}
