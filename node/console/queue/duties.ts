// Loads the duties of the signed-in key from the ledger. Some stay open for years, such as those about shipments whose
// import nobody confirms. The node therefore counts a long queue, and returns only a page of one list.
import {forEachConcurrently} from '../api/batches';
import {Ledger, Query, Refusal, responseRowsMax, Row, Sum, tableToDownload} from '../api/ledger';

export const listNames =
    ['arrivals', 'to_ship', 'applications', 'discrepancies', 'overdue', 'enrolments', 'drafts', 'other'] as const;
export type ListName = typeof listNames[number];

/// A queue with more duties than this is long. A page of its lists has this many duties of each kind.
const pageDuties = 500;

/// The duties that have a list of their own.
const listOfDuty: Partial<Record<string, ListName>> = {
  to_arrive: 'arrivals',
  stock_to_compare: 'arrivals',
  to_confirm: 'arrivals',
  held: 'arrivals',
  to_ship: 'to_ship',
  discrepancy: 'discrepancies',
  dispute: 'discrepancies',
};

/// The kinds that are loaded in full even from a long queue, because they are merged with the office's private records.
const mergedKinds = ['discrepancy', 'dispute', 'key_to_approve'];

const overdue = {
  'days_late.from': 1
};

/// A row of `work_queue`, or of `today` if the reader may not see certificates.
export type Duty = Row<'today'>&Partial<Row<'work_queue'>>;

export interface LongQueue {
  view: 'work_queue'|'today';
  own: Query<'today'>;            ///< the conditions that select the queue
  counts: Sum<'today'>[];         ///< the number of `rows` for each `duty_id`
  overdueCounts: Sum<'today'>[];  ///< the same for the overdue duties
}

export interface Duties {
  /// Rows of the view `work_queue`: duties, with the columns of the certificates that they are about. A long queue has
  /// only those of `mergedKinds` here.
  rows: Duty[];
  office: string|undefined;  ///< the office whose duties these are; undefined for those of the whole participant
  long?: LongQueue;
}

export function isInList(list: ListName, {duty_id: id, days_late: daysLate = 0}: Duty): boolean {
  return list === 'overdue' ? Number(daysLate) > 0 : (listOfDuty[String(id)] ?? 'other') === list;
}

async function loadQueue(ledger: Ledger, view: LongQueue['view'], office?: string): Promise<Duties> {
  const own = {participant: ledger.key?.party ?? '', ...office ? {office} : {}};
  const allRows = async (conditions: Query<'today'>) =>
      (await ledger.firstRows(view, {...own, ...conditions, order: 'due'}, Infinity)).rows;
  const {rows, more} = await ledger.table(view, {...own, order: 'due', limit: pageDuties});
  if (!more) return {rows, office};
  const count = (conditions: Query<'today'>) => ledger.query('today', {...own, ...conditions, sums: 'duty_id'});
  const [counts, overdueCounts] = await Promise.all([count({}), count(overdue)]);
  const merged = mergedKinds.filter((kind) => counts.some(({duty_id: id}) => id === kind));
  const mergedRows = await Promise.all(merged.map((id) => allRows({duty_id: id})));
  return {rows: mergedRows.flat(), office, long: {view, own, counts, overdueCounts}};
}

/// Loads the duties of the signed-in key, earliest due first. An office gets only its own, unless `isWholeParticipant`.
export function loadDuties(ledger: Ledger, isWholeParticipant = false): Promise<Duties> {
  const office = ledger.key?.kind === 'body' && !isWholeParticipant ? ledger.key.holder : undefined;
  return loadQueue(ledger, 'work_queue', office).catch((error: unknown) => {
    // An applicant for membership may read only `today`, and no offices. A new office may not be in the tables yet.
    if (error instanceof Refusal && (error.reason === 'NOT_A_PARTICIPANT' || error.field === 'office'))
      return loadQueue(ledger, 'today');
    throw error;
  });
}

/// Returns true if the queue has a duty about the certificate.
export async function hasDutyAbout(ledger: Ledger, {rows, long}: Duties, number: string): Promise<boolean> {
  if (rows.some(({about}) => about === number)) return true;
  return long !== undefined && (await ledger.query('today', {...long.own, about: number})).length > 0;
}

/// Returns the counts of the list's kinds of duties that `Duties.rows` lacks.
function countsOf({counts, overdueCounts}: LongQueue, list: ListName): Sum<'today'>[] {
  const all = list === 'overdue' ? overdueCounts : counts.filter((row) => isInList(list, row));
  return all.filter(({duty_id: id}) => !mergedKinds.includes(String(id)));
}

/// Returns the number of the list's duties that `duties.rows` lacks.
export function unloadedCount({long}: Duties, list: ListName): number {
  return long ? countsOf(long, list).reduce((sum, {rows}) => sum + Number(rows), 0) : 0;
}

/// Returns the number of pages that those duties fill.
export function pageCount(long: LongQueue, list: ListName): number {
  return Math.ceil(Math.max(0, ...countsOf(long, list).map(({rows}) => Number(rows))) / pageDuties);
}

/// Runs `load` with the conditions of each kind in the list that has more than `skipped` duties, and joins the rows.
async function loadKinds(
    long: LongQueue, list: ListName, skipped: number,
    load: (conditions: Query<'today'>) => Promise<Duty[]>): Promise<Duty[]> {
  const kinds = countsOf(long, list).filter(({rows}) => Number(rows) > skipped).map(({duty_id: id}) => String(id));
  const loaded = new Map<string, Duty[]>();
  await forEachConcurrently(kinds, async (id) => {
    loaded.set(id, await load({...long.own, ...list === 'overdue' ? overdue : {}, duty_id: id, order: '-due'}));
  });
  return kinds.flatMap((id) => loaded.get(id) ?? []);
}

/// Loads a page of those duties. Page 0 has the latest deadlines, so that a backlog cannot hide today's work. Each kind
/// has its own share of a page for the same reason.
export function loadPage(ledger: Ledger, long: LongQueue, list: ListName, page: number): Promise<Duty[]> {
  const offset = page * pageDuties;
  const load = (conditions: Query<'today'>) => ledger.query(long.view, {...conditions, limit: pageDuties, offset});
  return loadKinds(long, list, offset, load);
}

/// Loads all of those duties. Call it only for a file that the user has asked for.
export function dutiesToDownload(ledger: Ledger, long: LongQueue, list: ListName): Promise<Duty[]> {
  return loadKinds(long, list, 0, async (conditions) => (await tableToDownload(ledger, long.view, conditions)).rows);
}

/// Loads those duties that may match a filter, for a user who sees `page`. `texts` are conditions `text` of the view
/// `work_queue`. `isPartial` is true if more duties match than were loaded.
export async function searchDuties(ledger: Ledger, long: LongQueue, list: ListName, page: number, texts: string[]):
    Promise<{rows: Duty[], isPartial: boolean}> {
  let isPartial = false;
  // Only duties about certificates fill several pages. The node cannot search the localised subjects of the others.
  const isSearchable = (kind: unknown) => long.view === 'work_queue' &&
      countsOf(long, list).some(({duty_id: id, rows}) => id === kind && Number(rows) > pageDuties);
  const rows = await loadKinds(long, list, page === 0 ? pageDuties : 0, async (conditions) => {
    const text = isSearchable(conditions['duty_id']) ? texts : [];
    const found = await ledger.table(long.view as 'work_queue', {...conditions, text, limit: responseRowsMax});
    if (found.more) isPartial = true;
    return found.rows;
  });
  return {rows, isPartial};
}
