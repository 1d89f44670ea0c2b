// Signs and submits the rows of a register. Each certificate gets its own envelope, because its QR code contains that
// envelope. A refused row therefore does not affect the others.
import {forEachConcurrently} from '../api/batches';
import {sendEnvelopes} from '../api/envelopes';
import {Ledger, refusalMessage} from '../api/ledger';
import {signWithoutPrices} from '../signing/encryption';
import {translate} from '../words/words';

import {rowBatches} from './register_batches';
import {bytesOf, dryRunRegister, openRows, Row} from './register_rows';

/// Batch limits for /v1/envelopes, whose request body may be at most 128 KiB.
const sentBytesMax = 110 * 1024;
const sentRowsMax = 150;
/// Size of an envelope without its event: the key, signature and chain id. Base64 adds a third to the total.
const envelopeBytes = 250;
const eventToSign = ({event, toSign = event}: Row) => toSign;
const sentBytesOf = (row: Row) => (bytesOf(eventToSign(row)) + envelopeBytes) * 4 / 3;

/// Records the printed certificates of the rows that need it, and dry-runs their receipts, which can then name the ids.
async function recordFirst(ledger: Ledger, rows: Row[]): Promise<void> {
  const waiting = rows.flatMap((row) => row.record ? [{row, record: row.record}] : []);
  if (waiting.length === 0) return;
  await signRows(ledger, waiting.map(({record}) => record), () => undefined);
  for (const {row, record} of waiting) row.fault = record.fault;
  const recorded = waiting.filter(({record}) => record.onLedger);
  const receipts = await dryRunRegister(ledger, recorded.map(({row}) => row.source), () => undefined);
  // Another node can be a block behind. The rows are unchanged, so the user can try again.
  if (receipts.some(({record}) => record)) throw new Error(translate('register_node_behind'));
  recorded.forEach(({row}, at) => Object.assign(row, receipts[at], {wasRecorded: true}));
}

/// Signs and submits the rows, and marks each as on the ledger or refused. Calls `onProgress` with the number of
/// finished rows. Throws if the connection fails; a second call resends the same envelopes, so nothing is recorded
/// twice.
export async function signRows(ledger: Ledger, rows: Row[], onProgress: (done: number) => void): Promise<void> {
  await recordFirst(ledger, openRows(rows));
  const open = openRows(rows);
  let done = rows.length - open.length;
  let last = 0;
  await forEachConcurrently(rowBatches(open, sentBytesOf, sentBytesMax, sentRowsMax), async (some) => {
    const unsigned = some.filter(({signed}) => !signed);
    const envelopes = await signWithoutPrices(ledger, unsigned.map((row) => [eventToSign(row)]));
    unsigned.forEach((row, at) => row.signed = envelopes[at] as Uint8Array);
    const outcomes = await sendEnvelopes(ledger, some.map(({signed}) => signed as Uint8Array));
    outcomes.forEach(({outcome, log_index: logIndex = 0, refusal}, at) => {
      const row = some[at] as Row;
      row.onLedger = outcome === 'final';
      row.fault = refusalMessage(refusal);
      last = Math.max(last, logIndex);
    });
    onProgress(done += some.length);
  });
  await ledger.waitForTablesIfReachable(last);
}
