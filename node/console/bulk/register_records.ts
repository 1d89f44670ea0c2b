// Handles the rows of a register of imports whose certificates exist only on paper. Such a row first records the
// certificate, and then confirms its receipt unless the ledger has put the goods on hold.
import {printedNumberOf} from '../formats/codes';
import {forEachConcurrently} from '../parts/batches';
import {wasUnconnected} from '../parts/connection';
import {Ledger, Row as TableRow} from '../parts/ledger';
import {Fields} from '../proof/wire';
import {translate} from '../words/words';

import type {Row} from './register_rows';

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
