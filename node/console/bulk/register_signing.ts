// Signs and submits the rows of a register. Each certificate gets its own envelope, because its QR code contains that
// envelope. A refused row therefore does not affect the others.
import {forEachConcurrently, jsonBytesOf} from '../api/batches';
import {Outcome, sendEnvelopes} from '../api/envelopes';
import {Ledger} from '../api/ledger';
import {isOwnOfficer} from '../api/office';
import {waitForTablesIfReachable} from '../api/table_lag';
import {eventRefusalMessage} from '../forms/refusals';
import {shownIds} from '../signing/reassessment';
import {ResendCheck} from '../signing/resend_check';
import {closeSignature} from '../signing/settlement';
import {Signature} from '../signing/signature_store';
import {signAndKeep} from '../signing/submission';
import {Progress} from '../ui/progress';
import {count, translate} from '../words/words';

import {rowBatches} from './register_batches';
import {dryRunRows, namesOf, openRows, Row, twoEventText} from './register_rows';

/// Batch limits for /v1/envelopes, whose request body may be at most 128 KiB.
const sentBytesMax = 110 * 1024;
const sentRowsMax = 150;
/// Rows are sent in rounds, whose size follows the speed of the network. Rows beyond what the links between the nodes
/// can carry would only wait in queues, where they delay other offices' events.
const roundRowsMin = 32;
const roundRowsMax = 512;
const quickRoundMsMax = 2_500;
const slowRoundMsMin = 5_000;
/// Size of an envelope without its event: the key, signature and chain id. Base64 adds a third to the total.
const envelopeBytes = 250;
const eventToSign = ({event, toSign = event}: Row) => toSign;
const sentBytesOf = (row: Row) => (jsonBytesOf(eventToSign(row)) + envelopeBytes) * 4 / 3;

/// Returns the size of the next round, after a round of `rows` whose slowest request took `tookMs`.
function nextRoundRows(rows: number, tookMs: number): number {
  if (tookMs > slowRoundMsMin) return Math.max(rows / 2, roundRowsMin);
  return tookMs < quickRoundMsMax ? Math.min(rows * 2, roundRowsMax) : rows;
}

/// The stored signature of each signed row, with all rows that share it.
const signatures = new WeakMap<Row, {signature: Signature, check: ResendCheck, rows: Row[]}>();

async function sign(ledger: Ledger, rows: Row[]): Promise<void> {
  if (rows.length === 0) return;
  const followUp = {
    savedInput: rows.map(({savedInput = []}) => savedInput),
    names: isOwnOfficer(ledger) ? rows.map(namesOf) : undefined,
    shownWarnings: rows.flatMap(shownIds)
  };
  const signature = await signAndKeep(ledger, rows.map((row) => [eventToSign(row)]), followUp);
  const shared = {signature, check: new ResendCheck(ledger, signature), rows};
  rows.forEach((row, at) => {
    row.signed = signature.entries[at]?.envelope as Uint8Array;
    signatures.set(row, shared);
  });
}

/// Closes the signatures of these rows. After a retry, a signature may have other rows that still lack an outcome.
async function closeAnswered(ledger: Ledger, answered: Row[]): Promise<void> {
  const outcomeOf = ({onLedger}: Row): Outcome => ({outcome: onLedger ? 'final' : 'refused'});
  for (const {signature, rows} of new Set(answered.flatMap((row) => signatures.get(row) ?? [])))
    if (openRows(rows).length === 0) await closeSignature(ledger, signature, rows.map(outcomeOf));
}

/// Records or issues the certificates of the rows that need it, and then dry-runs their receipts or shipments.
async function recordFirst(ledger: Ledger, rows: Row[], progress: Progress, lateCause?: string): Promise<void> {
  const waiting = rows.flatMap((row) => row.record ? [{row, record: row.record}] : []);
  if (waiting.length === 0) return;
  await signRows(ledger, waiting.map(({record}) => record), progress);
  for (const {row, record} of waiting) row.fault = record.fault;
  const recorded = waiting.filter(({record}) => record.onLedger);
  const receipts = await dryRunRows(ledger, 'register', recorded.map(({row}) => row.source), {lateCause});
  // Another node can be a block behind. The rows are unchanged, so the user can try again.
  if (receipts.some(({record}) => record)) throw new Error(translate('register_node_behind'));
  recorded.forEach(({row}, at) => {
    const receipt = receipts[at] as Row;
    const isReviewed = !row.isOnlyRecorded && JSON.stringify(receipt.event) === JSON.stringify(row.event);
    if (!isReviewed && !receipt.onLedger) receipt.fault ||= twoEventText('register_receipt_changed', row);
    Object.assign(row, receipt, {wasRecorded: true});
  });
}

/// Signs and submits the rows, and marks each as on the ledger or refused. Throws if the connection fails; a second
/// call resends the same envelopes, so nothing is recorded twice.
export async function signRows(ledger: Ledger, rows: Row[], progress: Progress, lateCause?: string): Promise<void> {
  await recordFirst(ledger, openRows(rows), progress, lateCause);
  const unsent = openRows(rows);
  for (const {check} of new Set(unsent.flatMap((row) => signatures.get(row) ?? []))) await check.run();
  let done = rows.length - unsent.length;
  let last = 0;
  const showProgress = (isSlow: boolean) => progress(
      done, rows.length,
      isSlow ? translate('sending_slow', {done: count(done), total: count(rows.length)}) : undefined);
  const send = async (some: Row[]) => {
    await sign(ledger, some.filter(({signed}) => !signed));
    const begunMs = performance.now();
    const outcomes =
        await sendEnvelopes(ledger, some.map(({signed}) => signed as Uint8Array), () => showProgress(true));
    outcomes.forEach(({outcome, log_index: logIndex = 0, refusal}, at) => {
      const row = some[at] as Row;
      row.onLedger = outcome === 'final';
      row.fault = eventRefusalMessage(row.event['action'], refusal);
      row.reason = refusal?.reason ?? '';
      last = Math.max(last, logIndex);
    });
    const tookMs = performance.now() - begunMs;
    await closeAnswered(ledger, some);
    done += some.length;
    showProgress(tookMs >= quickRoundMsMax);
    return tookMs;
  };
  for (let roundRows = roundRowsMin; unsent.length > 0;) {
    const times: number[] = [];
    const requests = rowBatches(unsent.splice(0, roundRows), sentBytesOf, sentBytesMax, sentRowsMax);
    await forEachConcurrently(requests, async (some) => void times.push(await send(some)));
    roundRows = nextRoundRows(roundRows, Math.max(...times));
  }
  await waitForTablesIfReachable(ledger, last);
}
