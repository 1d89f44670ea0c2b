// Signs the rows of a register and sends them. Each certificate has an envelope of its own: the code on its paper holds
// that. So a row that the ledger refuses spoils no other.
import {batches, fewAtOnce} from './batches';
import {faultIn, Ledger} from './ledger';
import {bytesOf, Row} from './register_rows';

/// Of one question, whose body has at most 128 KiB.
const sentBytesMax = 110 * 1024;
const sentRowsMax = 150;
/// What an envelope has beside its event: keys, signature, network. As text all of it takes a third more.
const envelopeBytes = 250;
const sentBytesOf = ({event}: Row) => (bytesOf(event) + envelopeBytes) * 4 / 3;

/// Afterwards each row is on the ledger, or has a fault. `told`: hears how many are. If a line is lost this throws;
/// called again it sends the same envelopes, so that nothing is on the ledger twice.
export async function signRows(ledger: Ledger, rows: Row[], told: (done: number) => void): Promise<void> {
  const open = rows.filter(({fault, onLedger}) => !fault && !onLedger);
  let done = rows.length - open.length;
  let last = 0;
  await fewAtOnce(batches(open, sentBytesOf, sentBytesMax, sentRowsMax), async (some) => {
    const unsigned = some.filter(({signed}) => !signed);
    const envelopes = await ledger.sign(unsigned.map(({event}) => [event]));
    unsigned.forEach((row, at) => row.signed = envelopes[at] as Uint8Array);
    const outcomes = await ledger.sendAll(some.map(({signed}) => signed as Uint8Array));
    outcomes.forEach(({outcome, log_index: logIndex = 0, refusal}, at) => {
      const row = some[at] as Row;
      row.onLedger = outcome === 'final';
      row.fault = faultIn(refusal);
      last = Math.max(last, logIndex);
    });
    told(done += some.length);
  });
  await ledger.showingIfReachable(last);
}
