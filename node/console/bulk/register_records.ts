// Handles the rows of a register of imports whose certificates exist only on paper. Such a row first records the
// certificate, and then confirms its receipt unless the ledger has put the goods on hold.
import {Ledger, Row as TableRow} from '../api/ledger';
import {printedNumberOf} from '../formats/codes';
import {forEachConcurrently} from '../parts/batches';
import {isConfidential} from '../parts/confidentiality';
import {wasUnconnected} from '../parts/connection';
import {fetchSeeds, revealRecord} from '../parts/openings';
import {Fields} from '../proof/wire';
import {translate} from '../words/words';

import type {Row} from './register_rows';

/// Returns the records that the signer's participant has voided.
export async function voidedRecords(ledger: Ledger): Promise<TableRow[]> {
  await ledger.refresh();
  return ledger.query(
      'certificates', {state: 'voided', importer: ledger.key?.party ?? '', wait_for: ledger.status.final_height});
}

/// Returns the rows whose certificate is not on the ledger, and whose exporter may have issued it on paper.
export async function unrecordedRows(ledger: Ledger, rows: Row[]): Promise<Row[]> {
  const unknown = rows.filter(({reason}) => reason === 'UNKNOWN_CERTIFICATE');
  if (unknown.length === 0) return [];
  const [participants, prefixes] =
      await Promise.all([ledger.query('participants'), ledger.query('prefixes_holders', {order: 'from'})]);
  const byCode = new Map<unknown, TableRow>(participants.map((row) => [row['code'], row]));
  const holders = new Map(prefixes.map((row) => [row['key'], row['participant']]));
  return unknown.filter(
      ({event}) => wasUnconnected(byCode.get(event['exporter'] ?? holders.get(String(event['number']).slice(0, 2)))));
}

/// Marks the rows whose recorded certificate is on hold as faulty, with the cause of the hold. Confirming them would
/// release the goods, which an officer must decide for each certificate.
export async function excludeHeldRows(ledger: Ledger, rows: Row[]): Promise<void> {
  const idOf = ({event}: Row) => String(event['number']);
  const recorded = rows.filter((row) => !row.onLedger && printedNumberOf(idOf(row)) !== idOf(row));
  if (recorded.length === 0) return;
  await ledger.refresh();
  const onHold = await ledger.query('certificates', {state: 'held', wait_for: ledger.status.final_height});
  const ids = new Set(onHold.map(({number}) => number));
  await forEachConcurrently(recorded.filter((row) => ids.has(idOf(row))), async (row) => {
    const history = ((await ledger.record(`certificate/${idOf(row)}`))?.['history'] ?? []) as Fields[];
    row.fault = translate('register_held', {cause: String(history[history.length - 1]?.['cause'] ?? '')});
    row.field = '';
  });
}

/// Marks the rows as faulty that would record a voided certificate again, for example in a second upload of a register.
export async function excludeVoidedRows(ledger: Ledger, rows: Row[], voided: TableRow[]): Promise<void> {
  const recording = rows.filter(({record, fault}) => record && !fault);
  await forEachConcurrently(recording, async (row) => {
    const printed = row.record?.event ?? {};
    for (const {number} of voided.filter((one) => one['printed_number'] === printed['number'])) {
      const stored = await ledger.record(`certificate/${number}`) ?? {};
      // A value that cannot be decrypted here does not tell the two apart.
      const record = isConfidential(ledger) ? {
        usd: printed['usd'] ?? '',
        ...revealRecord(stored, ledger.status.chain_id, await fetchSeeds(ledger, String(number)))
      } as Fields :
                                              stored;
      if (['issue_date', 'carats', 'usd', 'parcels'].some((name) => record[name] !== printed[name])) continue;
      if (originsText(record) === originsText(printed)) row.fault = translate('register_voided', {id: String(number)});
    }
  });
}

/// Marks the row as faulty if it confirms a recorded certificate, but `printed` states another issue date or other
/// origins than the record. The row then describes another document, or one of the two has a typing error.
export async function excludeContradictingRow(ledger: Ledger, row: Row, printed: Fields): Promise<void> {
  const id = String(row.event['number']);
  if (row.fault || row.onLedger || printedNumberOf(id) === id || !printed['issue_date']) return;
  const record = await ledger.record(`certificate/${id}`) ?? {};
  if (record['issue_date'] !== printed['issue_date'] || originsText(record) !== originsText(printed))
    row.fault = translate('register_contradicts', {id});
}

/// Returns the known origins of a record or of `cert.record` in a form that can be compared.
function originsText(fields: Fields): string {
  return [...new Set((fields['origins'] ?? []) as string[])].sort().join();
}
