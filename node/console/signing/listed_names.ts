// Copies the names and addresses that a register lists into the office's own records, from which certificates are
// printed. They never reach the ledger.
import {Ledger} from '../api/ledger';
import {fillNames, FillResult, ForeignParty} from '../api/office';
import {translate} from '../words/words';

/// The names in one row of a register.
export interface ListedNames {
  foreign: (ForeignParty&{number: string})[];  ///< has at most one entry
  companies: (ForeignParty&{trader: string})[];
}

/// Merges the names of several rows, with each company once.
export function mergedNames(rows: ListedNames[]): ListedNames {
  const byTrader = new Map(rows.flatMap(({companies}) => companies).map((company) => [company.trader, company]));
  return {foreign: rows.flatMap(({foreign}) => foreign), companies: [...byTrader.values()]};
}

function remarkOn(subject: string, {kept, refusal}: FillResult): string[] {
  const line = (...texts: string[]) => texts.filter(Boolean).join(', ').replace(/\n/g, ', ');
  if (refusal) return [translate('register_name_refused', {subject, why: line(refusal.message)})];
  return kept ? [translate('register_name_kept', {subject, kept: line(kept.name, kept.address)})] : [];
}

/// Stores the names of rows that are on the ledger, and keeps any that the office already has. Returns one line for
/// each name that was not stored. It can be repeated. Throws Refusal.
export async function storeNames(ledger: Ledger, rows: ListedNames[]): Promise<string[]> {
  const {foreign, companies} = mergedNames(rows);
  const subjects = [...companies.map(({trader}) => trader), ...foreign.map(({number}) => number)];
  const results =
      [...await fillNames(ledger, 'companies', companies), ...await fillNames(ledger, 'foreign-parties', foreign)];
  return results.flatMap((result, at) => remarkOn(subjects[at] ?? '', result));
}
