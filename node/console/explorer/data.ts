// Requests the blocks, epochs, evidence and events that the explorer shows. Every request reads through an index.
import type * as api from 'generated/api';

import {Ledger, Row, unlessRefused} from '../api/ledger';

/// `time` is by the validators' clocks, also on a network with a simulated date.
export type Block = api.Block&Required<Omit<api.Block, 'proposer'>>;

/// The fields from `last_height` on are set once the epoch has ended.
export interface Epoch extends api.Epoch {
  epoch: number;
  validators: {participant: string, node_key: string}[];
  first_height: number;
}

/// Two contradictory messages that one validator signed. `reported_by` is set if it is on the ledger.
export type Contradiction = Required<api.Misbehaviour>['evidence'][number]&{participant: string, kind: string};

export interface Evidence {
  evidence: Contradiction[];
  recovery_conflicts: number;
  more: boolean;
}

/// Why there is nothing to show.
export type Absence = 'forbidden'|'missing';

export function isAbsent(result: unknown): result is Absence {
  return result === 'forbidden' || result === 'missing';
}

/// Returns the result of `request`, or "forbidden" if the reader may not see it. Throws all other errors.
function orForbidden<T>(request: Promise<T>): Promise<T|'forbidden'> {
  return unlessRefused(request, 'forbidden', 'NOT_A_PARTICIPANT');
}

/// Returns the result of `request`, or the reason for its absence. Throws all other errors.
export function orAbsence<T>(request: Promise<T>): Promise<T|Absence> {
  return unlessRefused(orForbidden(request), 'missing', 'NOT_FOUND');
}

function get<T>(ledger: Ledger, path: string): Promise<T> {
  return ledger.request(path) as Promise<unknown>as Promise<T>;
}

function pageQuery(limit: number, before: number|undefined): string {
  return before === undefined ? `limit=${limit}` : `limit=${limit}&before=${before}`;
}

/// Returns the newest blocks below the height `before`, newest first.
export async function loadBlocks(ledger: Ledger, limit: number, before?: number): Promise<Block[]|'forbidden'> {
  const response = await orForbidden(get<{blocks: Block[]}>(ledger, `/v1/blocks?${pageQuery(limit, before)}`));
  return isAbsent(response) ? response : response.blocks;
}

export function loadBlock(ledger: Ledger, heightOrDigest: string): Promise<Block|Absence> {
  return orAbsence(get<Block>(ledger, `/v1/block/${heightOrDigest}`));
}

/// Returns the newest epochs below the number `before`, newest first.
export async function loadEpochs(ledger: Ledger, limit: number, before?: number): Promise<Epoch[]> {
  return (await get<{epochs: Epoch[]}>(ledger, `/v1/epochs?${pageQuery(limit, before)}`)).epochs;
}

export function loadEpoch(ledger: Ledger, epoch: number): Promise<Epoch|Absence> {
  return orAbsence(get<Epoch>(ledger, `/v1/epoch/${epoch}`));
}

/// Returns the evidence that the node has detected, and the reports on the ledger if the reader may see them.
export function loadEvidence(ledger: Ledger): Promise<Evidence> {
  return get(ledger, '/v1/misbehaviour');
}

/// A place in the list of events, which runs from the newest to the oldest. An envelope's events can span pages.
export interface EventCursor {
  to: number;    ///< the log index of the newest envelope to include
  skip: number;  ///< the number of that envelope's events that earlier pages showed
}

export interface EventPage {
  rows: Row<'activity'>[];
  older: EventCursor|undefined;
}

function eventQuery(limit: number, {to, skip}: EventCursor) {
  // The table's own cursor, `after`, would make the node read all newer rows first.
  return {'log_index.to': to, order: '-log_index', offset: skip, limit: limit + 1} as const;
}

/// Returns up to `limit` rows of the view `activity`, newest first, from `cursor` down to the log index `from`. Waits
/// until the tables include the block `height`.
export async function loadEvents(
    ledger: Ledger, limit: number, cursor: EventCursor,
    {from = 0, height}: {from?: number, height?: number} = {}): Promise<EventPage|'forbidden'> {
  const query = {'log_index.from': from, ...eventQuery(limit, cursor), ...height ? {wait_for: height} : {}};
  const all = await orForbidden(ledger.query('activity', query));
  return isAbsent(all) ? all : eventPage(all, limit, cursor);
}

/// Like loadEvents(), for a subject such as "area/ZW/ZW-MARANGE".
export async function loadEventsOf(
    ledger: Ledger, subject: string, limit: number, cursor: EventCursor): Promise<EventPage|'forbidden'> {
  const all = await orForbidden(ledger.query('activity', {subject, ...eventQuery(limit, cursor)}));
  return isAbsent(all) ? all : eventPage(all, limit, cursor);
}

/// `all` has one row more than `limit` if an older page follows.
function eventPage(all: Row<'activity'>[], limit: number, {to, skip}: EventCursor): EventPage {
  const [rows, next] = [all.slice(0, limit), all[limit]];
  if (!next) return {rows, older: undefined};
  const index = Number(next['log_index']);
  const shown = rows.filter((row) => row['log_index'] === index).length;
  return {rows, older: {to: index, skip: shown + (index === to ? skip : 0)}};
}
