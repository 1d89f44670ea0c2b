// Loads a trader's shipments, applications and purchases, counts what the trader has to do, and polls for changes.
import {Ledger, Refusal, Row} from '../api/ledger';
import {pause} from '../api/log_stream';
import {Application, applications, isOwnTrader, Remark, remarks} from '../api/office';

/// Returns undefined if the node refuses the request. Still throws if the node does not respond.
export async function unlessRefused<T>(request: Promise<T>): Promise<T|undefined> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof Refusal && !['UNAVAILABLE', 'OVERLOADED'].includes(error.reason)) return undefined;
    throw error;
  }
}

/// The states in which the importing trader can first report what arrived.
const deliverableStates = ['shipped', 'arrived', 'held'];
/// The states in which the goods will never reach the importer under this certificate.
const endedStates = ['voided', 'expired', 'replaced', 'returned', 'forfeited', 'closed_by_review'];

export function awaitsConfirmation(shipment: Row): boolean {
  return deliverableStates.includes(String(shipment['state'])) && !shipment['acknowledgement_at'];
}

/// Returns the shipment's state. An unshipped certificate is "expired" after its expiry date, even if no office has
/// recorded that yet.
export function currentState({status}: Ledger, {state, expiry_date: expiry}: Row): string {
  const isUnshipped = state === 'issued' || state === 'pending_coapproval';
  return isUnshipped && String(expiry) < status.ledger_time.slice(0, 10) ? 'expired' : String(state);
}

/// The trader's records at its own office. They are empty at any other node.
interface OfficeRecords {
  applications: Application[];
  discrepancies: Remark[];  ///< only the open ones
}

async function officeRecords(ledger: Ledger): Promise<OfficeRecords> {
  const found = isOwnTrader(ledger) ? await unlessRefused(Promise.all([applications(ledger), remarks(ledger)])) : null;
  return {applications: found?.[0] ?? [], discrepancies: found?.[1] ?? []};
}

/// The shipments are rows of the view `parcels`, newest first.
export interface TraderWork extends OfficeRecords {
  toConfirm: Row[];
  incoming: Row[];
  received: Row[];
  ended: Row[];
  purchases: Row[];  ///< the purchase notes that await the trader's signature
}

export function shipmentsAs(ledger: Ledger, side: 'exporter'|'importer'): Promise<Row[]> {
  const {party = '', holder = ''} = ledger.key ?? {};
  return ledger.query('parcels', {[side]: party, [`${side}_trader`]: holder, order: '-issued'});
}

export async function loadWork(ledger: Ledger): Promise<TraderWork> {
  const {party: participant = '', holder = ''} = ledger.key ?? {};
  const [imports, notes, records] = await Promise.all([
    shipmentsAs(ledger, 'importer'), ledger.query('trade_notes', {participant, holder, kind: 'purchase'}),
    officeRecords(ledger)
  ]);
  const hasEnded = (row: Row) => endedStates.includes(currentState(ledger, row));
  const newestFirst = (one: Row, other: Row) => String(other['received']).localeCompare(String(one['received']));
  return {
    ...records,
    toConfirm: imports.filter(awaitsConfirmation),
    incoming: imports.filter((row) => !row['received'] && !awaitsConfirmation(row) && !hasEnded(row)),
    received: imports.filter((row) => row['received']).sort(newestFirst),
    ended: imports.filter(hasEnded),
    purchases: notes.filter((note) => !note['signed'])
  };
}

export const needsChanges = ({state}: Application) => state === 'changes_needed';

/// Returns the number of shipments to confirm, purchases to sign and applications to change.
export async function traderTaskCount(ledger: Ledger): Promise<number> {
  const work = await loadWork(ledger);
  return work.toConfirm.length + work.purchases.length + work.applications.filter(needsChanges).length;
}

const traderPollMs = 5_000;

/// Calls `changed` whenever the ledger or the trader's records at its office have changed, until `signal` aborts. It
/// polls, because the office's records are not on the log, and a trader cannot read a members-only log.
export async function pollForTrader(ledger: Ledger, signal: AbortSignal, changed: () => Promise<void>): Promise<void> {
  const version = async () => JSON.stringify([ledger.status.log_size, await officeRecords(ledger)]);
  let shown = await version().catch(() => '');
  const poll = async () => {
    if (ledger.wasBehind) shown = '';
    await ledger.catchUp();
    const current = await version();
    if (current === shown || signal.aborted) return;
    await changed();
    shown = current;
  };
  for (await pause(traderPollMs, signal); !signal.aborted; await pause(traderPollMs, signal))
    await poll().catch(() => undefined);  // the next poll tries again
}
