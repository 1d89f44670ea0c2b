// Loads a trader's shipments, applications and purchases, counts what the trader has to do, and polls for changes.
import {statesIn} from 'generated/phases';

import {forEachConcurrently} from '../api/batches';
import {OpenState} from '../api/bounded_queries';
import {Side} from '../api/company_names';
import {ColumnName, Ledger, Order, Query, responseRowsMax, Row, unlessRefused, wasBehind} from '../api/ledger';
import {pause} from '../api/log_stream';
import {Application, applications, isOwnTrader, Remark, remarks} from '../api/office';
import {optional} from '../api/optional_data';
import {catchUp} from '../api/table_lag';
import {isInPhase} from '../records/facts';
import {isIncomplete} from '../ui/failures';

/// The condition `.from` with this value selects the rows in which a time is set.
const anyTime = '1970';
/// The states in which the goods will never reach the importer under this certificate.
const endedStates = [...statesIn.unused, ...statesIn.replaced, ...statesIn.returned, 'forfeited', 'closed_by_review'];
const openStates =
    [...statesIn.unshipped, ...statesIn.underWay, ...statesIn.stopped].filter((state) => !endedStates.includes(state));

export type Shipment = Row<'certificates'|'parcels'>;

export function awaitsConfirmation(shipment: Shipment): boolean {
  return isInPhase(shipment['state'], 'underWay') && !shipment['acknowledgement_at'];
}

/// Returns the shipment's state. An unshipped certificate is "expired" after its expiry date, even if no office has
/// recorded that yet.
export function currentState({status}: Ledger, {state, expiry_date: expiry}: Shipment): string {
  return isInPhase(state, 'unshipped') && String(expiry) < status.ledger_time.slice(0, 10) ? 'expired' : String(state);
}

/// The trader's records at its own office.
interface OfficeRecords {
  applications: Application[];
  discrepancies: Remark[];  ///< only the open ones
}

/// Returns undefined at any other node than the trader's own.
async function officeRecords(ledger: Ledger): Promise<OfficeRecords|undefined> {
  if (!isOwnTrader(ledger)) return undefined;
  const found = await unlessRefused(Promise.all([applications(ledger), remarks(ledger)]), undefined);
  return found && {applications: found[0], discrepancies: found[1]};
}

/// The part of a list of finished items that the page shows.
export interface Part {
  offset: number;
  limit: number;
}

/// That part's rows, and the length of the whole list.
export interface Excerpt {
  rows: Row<'parcels'>[];
  total: number;
}

/// The shipments are rows of the view `parcels`, newest first.
export interface TraderWork {
  toConfirm: Row<'parcels'>[];
  incoming: Row<'parcels'>[];
  received: Excerpt;
  sent: Excerpt;
  ended: Excerpt;
  toAssess: Shipment[];             ///< the shipments that can have a stop, whichever part of its list is shown
  hasMoreEmbargoed: boolean;        ///< true if `toAssess` lacks some lots whose origin is under embargo
  purchases: Row<'trade_notes'>[];  ///< the purchase notes that await the trader's signature
  office: OfficeRecords|undefined;  ///< undefined if this node has no such records, or failed to return them
  officeFailure: unknown;           ///< the error in the latter case
}

/// Returns the conditions that select the shipments that have the signed-in trader on this side.
export function shipmentsAs({key}: Ledger, side: Side): Partial<Record<Side|`${Side}_trader`, string>> {
  return {[side]: key?.party ?? '', [`${side}_trader`]: key?.holder ?? ''};
}

export const newestFirst = (one: Shipment, other: Shipment) =>
    String(other['issued']).localeCompare(String(one['issued']));

async function importsIn(ledger: Ledger, states: readonly OpenState[]): Promise<Row<'parcels'>[]> {
  const load = (state: OpenState) =>
      ledger.query('parcels', {...shipmentsAs(ledger, 'importer'), state, order: '-issued'});
  return (await Promise.all(states.map(load))).flat().sort(newestFirst);
}

async function excerptOf(
    ledger: Ledger, conditions: Query<'parcels'>, order: Order<ColumnName<'parcels'>>, part: Part): Promise<Excerpt> {
  const [rows, sums] =
      await Promise.all([ledger.query('parcels', {...conditions, order, ...part}), ledger.sums('parcels', conditions)]);
  return {rows, total: Number(sums['rows'])};
}

/// Returns the imports that are not yet received, with a part of those that never will be.
async function unreceivedImports(
    ledger: Ledger, {offset, limit}: Part): Promise<{open: Row<'parcels'>[], ended: Excerpt}> {
  const own = shipmentsAs(ledger, 'importer');
  const counts = new Map(
      (await ledger.query('parcels', {...own, sums: 'state'})).map((row) => [row['state'], Number(row['rows'])]));
  const newestIn = async (state: string) =>
      (await ledger.firstRows('parcels', {...own, state, order: '-issued'}, offset + limit)).rows;
  const [unfinished, ...closed] = await Promise.all([
    importsIn(ledger, openStates.filter((state) => counts.has(state))),
    ...endedStates.filter((state) => counts.has(state)).map(newestIn)
  ]);
  const lapsed = unfinished.filter((row) => currentState(ledger, row) === 'expired');
  const rows = [...lapsed, ...closed.flat()].sort(newestFirst).slice(offset, offset + limit);
  const total = endedStates.reduce((sum, state) => sum + (counts.get(state) ?? 0), lapsed.length);
  return {open: unfinished.filter((row) => currentState(ledger, row) !== 'expired'), ended: {rows, total}};
}

/// The conditions that select the certificates that were contested, reported as a duplicate, or presented twice.
const troubleMarks: Query<'certificates'>[] =
    [{'contest_at.from': anyTime}, {'second_papers.from': 1}, {presented_twice: 1}];

/// Returns the shipments with such a mark. They are rows of `certificates`, because `parcels` lacks these columns.
async function markedShipments(ledger: Ledger): Promise<Shipment[]> {
  const sides = [shipmentsAs(ledger, 'importer'), shipmentsAs(ledger, 'exporter')];
  const load = (mark: Query<'certificates'>) => Promise.all(
      sides.map((side) => ledger.query('certificates', {...side, ...mark, order: '-issued', limit: responseRowsMax})));
  const rows: Shipment[] = [];
  // One mark at a time, because the node runs only a few queries at once.
  for (const mark of troubleMarks) rows.push(...(await load(mark)).flat());
  return rows;
}

/// The list of stops has at most this many lots for each origin under embargo, because each needs a request.
const embargoedLotsMax = 20;

/// Returns the newest imports in the trader's stock that have an origin under embargo.
async function embargoedImports(ledger: Ledger): Promise<{rows: Row<'parcels'>[], more: boolean}> {
  const embargoes = await ledger.query('measures', {kind: 'embargo_origin'});
  const inForce = embargoes.filter(({from, to}) => (!from || ledger.hasPassed(from)) && !ledger.hasPassed(to));
  const own = {participant: ledger.key?.party ?? '', owner: ledger.key?.holder ?? ''};
  const sources = new Set<string>();
  let more = false;
  await forEachConcurrently([...new Set(inForce.map(({target}) => String(target)))], async (origin) => {
    const lots = await ledger.table('stock', {...own, mined_in: origin, order: '-since', limit: embargoedLotsMax});
    for (const {source} of lots.rows) sources.add(String(source));
    more ||= lots.more;
  });
  const rows: Row<'parcels'>[] = [];
  await forEachConcurrently([...sources], async (number) => {
    rows.push(...await ledger.query('parcels', {number}));
  });
  return {rows: rows.sort((one, other) => String(one['number']).localeCompare(String(other['number']))), more};
}

async function openExports(ledger: Ledger): Promise<Row<'parcels'>[]> {
  const own = shipmentsAs(ledger, 'exporter');
  const states = (await ledger.query('parcels', {...own, sums: 'state'})).map(({state}) => state);
  const load = (state: OpenState) => ledger.query('parcels', {...own, state, order: '-issued', limit: responseRowsMax});
  return (await Promise.all(openStates.filter((state) => states.includes(state)).map(load))).flat();
}

/// No condition selects an unset column, but such rows sort last. This therefore skips as many notes as are signed.
async function unsignedPurchases(ledger: Ledger): Promise<Row<'trade_notes'>[]> {
  const own = {participant: ledger.key?.party ?? '', holder: ledger.key?.holder ?? '', kind: 'purchase'};
  const {rows: offset = 0} = await ledger.sums('trade_notes', {...own, 'signed.from': anyTime});
  const notes = await ledger.query('trade_notes', {...own, order: 'signed', offset, limit: responseRowsMax});
  return notes.filter((note) => !note['signed'] && !note['cancelled']);
}

/// Loads all unfinished work, and the part of each list of finished shipments that `partOf` returns.
export async function loadWork(ledger: Ledger, partOf: (list: 'received'|'sent'|'ended') => Part): Promise<TraderWork> {
  let officeFailure: unknown;
  const records = officeRecords(ledger).catch((error: unknown) => {
    officeFailure = error;
    throw error;
  });
  const [{open, ended}, received, sent, marked, embargoed, exports, purchases, office] = await Promise.all([
    unreceivedImports(ledger, partOf('ended')),
    excerptOf(ledger, {...shipmentsAs(ledger, 'importer'), 'received.from': anyTime}, '-received', partOf('received')),
    excerptOf(ledger, shipmentsAs(ledger, 'exporter'), '-issued', partOf('sent')), markedShipments(ledger),
    embargoedImports(ledger), openExports(ledger), unsignedPurchases(ledger), optional(records, undefined)
  ]);
  const incoming = open.filter((row) => !row['received'] && !awaitsConfirmation(row));
  const byNumber = new Map([...marked, ...embargoed.rows, ...exports, ...open].map((row) => [row['number'], row]));
  const toAssess =
      [...byNumber.values()].filter((row) => !endedStates.includes(currentState(ledger, row))).sort(newestFirst);
  return {
    toConfirm: open.filter(awaitsConfirmation),
    incoming,
    received,
    sent,
    ended,
    toAssess,
    hasMoreEmbargoed: embargoed.more,
    purchases,
    office,
    officeFailure
  };
}

/// Returns the current state of the certificate of each approved application, by the application's id.
export async function certificateStates(ledger: Ledger, shown: Application[]): Promise<Map<number, string>> {
  const states = new Map<number, string>();
  await forEachConcurrently(shown.filter(({state}) => state === 'approved'), async ({id, number = ''}) => {
    const [row] = await ledger.query('certificates', {key: number});
    if (row) states.set(id, currentState(ledger, row));
  });
  return states;
}

export const needsChanges = ({state}: Application) => state === 'changes_needed';

/// Returns the number of shipments to confirm, purchases to sign and applications to change.
export async function traderTaskCount(ledger: Ledger): Promise<number> {
  const [imports, purchases, office] =
      await Promise.all([importsIn(ledger, statesIn.underWay), unsignedPurchases(ledger), officeRecords(ledger)]);
  const returned = office?.applications.filter(needsChanges) ?? [];
  return imports.filter(awaitsConfirmation).length + purchases.length + returned.length;
}

const traderPollMs = 5_000;

/// Calls `changed` whenever the ledger or the trader's records at its office have changed, until `signal` aborts. It
/// polls, because the office's records are not on the log, and a trader cannot read a members-only log.
export async function pollForTrader(ledger: Ledger, signal: AbortSignal, changed: () => Promise<void>): Promise<void> {
  const version = async () =>
      JSON.stringify([ledger.status.log_size, await officeRecords(ledger).catch(() => 'failed')]);
  let shown = await version();
  const poll = async () => {
    if (wasBehind(ledger) || isIncomplete()) shown = '';
    await catchUp(ledger);
    const current = await version();
    if (current === shown || signal.aborted) return;
    await changed();
    shown = current;
  };
  for (await pause(traderPollMs, signal); !signal.aborted; await pause(traderPollMs, signal))
    await poll().catch(() => undefined);  // the next poll tries again
}
