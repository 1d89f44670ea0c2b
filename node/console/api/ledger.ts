// Client for the /v1/ API of the node that serves the console (see deploy/manual/reference/http.md).
import {EventSince} from 'generated/rules';

import {createAccessToken, Key} from '../keys/keys';
import {Fields, Json, Schema} from '../proof/wire';
import {Explanation} from '../ui/explanation';
import {translate, translateRefusal} from '../words/words';

import {Bounded, SmallTable} from './bounded_queries';
import {nowMs, syncClock} from './clock';
import {AnyTable, Exact, Query, Row, RowOfQuery, Sum, Table, TableName, UrlQuery} from './rows';

export * from './rows';

/// An error with the node's reason code and the offending field. `isFailure` is true if the node did not respond or
/// could not process the request, so that the error says nothing about the requested data.
export class Refusal extends Error {
  constructor(
      readonly reason: string, readonly field: string, message: string, readonly isFailure = false,
      readonly explanation?: Explanation) {
    super(message);
  }
}

/// Returns `fallback` if the node refuses the request, for example because the reader may not see its subject. Still
/// throws if the request fails, so that a failure never passes for an empty result. With a `reason`, it
/// throws for every other reason too.
export function unlessRefused<T, Fallback>(
    request: Promise<T>, fallback: Fallback, reason?: string): Promise<T|Fallback> {
  return request.catch((error: unknown) => {
    if (error instanceof Refusal && (reason ? error.reason === reason : !error.isFailure)) return fallback;
    throw error;
  });
}

/// Returns the result of a request, or undefined if the reader may not see it.
export const unlessForbidden = <T>(request: Promise<T>) => unlessRefused(request, undefined, 'NOT_A_PARTICIPANT');
/// Returns the result of a request, or undefined if its subject does not exist.
export const unlessNotFound = <T>(request: Promise<T>) => unlessRefused(request, undefined, 'NOT_FOUND');

/// A refusal in the node's JSON format.
export interface RefusalJson {
  reason: string;
  field: string;
  message: string;
  explanation?: Explanation|undefined;
}
/// Returns the localised message for a refusal, or an empty string if there is none.
export function refusalMessage(refused: RefusalJson|undefined): string {
  return refused ? translateRefusal(refused.reason, refused.message) : '';
}
export function refusalFrom(refused: RefusalJson): Refusal {
  return new Refusal(refused.reason, refused.field, refusalMessage(refused), false, refused.explanation);
}

export interface Status {
  network_name: string;
  chain_id: string;
  clock: 'replay'|'wall';
  participant: string;
  validator: boolean;
  final_height: number;
  log_size: number;
  ledger_time: string;
  block_time: string;
  progressing: boolean;
  why: string;
  software: string;
  epoch: number;
  rules: number;
  rules_known: number;
  pool_envelopes: number;
  evidence: number;
  checkpoint_size: number;
  checkpoint_signatures: number;
  peers: {participant: string, address: string, connected?: boolean}[];
  away: string[];
  validators: {participant: string, why?: string, final_height?: number, software?: string, rules?: number}[];
  public_address: string;  ///< the public URL of this node's web console; empty if none is configured
  confidential_values?: boolean;
  operator_contact?: string;        ///< free text from the node's settings; empty if none is configured
  log_readers: 'public'|'members';  ///< who may read the log
}

/// Maximum number of rows in one response from a node.
export const responseRowsMax = 1_000;
/// Maximum number of rows that the console loads, because the browser holds them all in memory.
const rowsMax = 100_000;
/// Default timeout: a request fails after this long without receiving a byte.
const defaultTimeoutMs = 20_000;

/// The schema, and the release of the node that served it. It is large, so all pages share it until that release
/// changes.
let sharedSchema: {software: string, schema: Promise<Schema>}|undefined;

/// The access tokens of the signed-in key. They are not part of Ledger, so that the public page's bundle can leave them
/// out.
class AccessTokens {
  private accessToken: Promise<string>|undefined;
  private tokenRenewalMs = 0;
  /// The participant whose node the current access token was created for.
  private tokenNode = '';

  constructor(private readonly ledger: Ledger) {}

  /// Discards the access token, so that the next request creates a new one.
  discard(): void {
    this.accessToken = undefined;
  }

  private async headers(path: string): Promise<Record<string, string>> {
    const {key, status} = this.ledger;
    // A delegate's key gives access only to documents' files. Elsewhere the node refuses its token, even for public
    // data.
    if (!key || (key.kind === 'delegate' && !path.startsWith('/v1/document/'))) return {};
    if (!this.accessToken || Date.now() > this.tokenRenewalMs || this.tokenNode !== status.participant) {
      this.tokenNode = status.participant;
      this.accessToken = createAccessToken(key, status.chain_id, status.participant, nowMs());
      this.tokenRenewalMs = Date.now() + 5 * 60_000;
    }
    const token = await this.accessToken.catch((error: unknown) => {
      this.discard();
      throw error;
    });
    return {Authorization: `Bearer ${token}`};
  }

  /// Calls the callback `send` with the access token's header for a request to `path`. A token is valid at one node
  /// only, and the local console may switch to another node at any time. If the token is rejected after such a switch,
  /// calls `send` once more with a new token.
  async authorized<T>(path: string, send: (headers: Record<string, string>) => Promise<T>): Promise<T> {
    const node = this.ledger.status.participant;
    try {
      return await send(await this.headers(path));
    } catch (error) {
      if (!(error instanceof Refusal) || error.reason !== 'PASS_REFUSED') throw error;
      await this.ledger.onRefused?.();
      await this.ledger.refresh();
      if (this.ledger.status.participant === node) throw error;
      return send(await this.headers(path));
    }
  }
}

export class Ledger {
  /// The signed-in key and its access tokens. Change them with setKey().
  key: Key|undefined;
  tokens: AccessTokens|undefined;
  /// Runs when the node refuses the key's access token. It can throw an error that explains why.
  declare onRefused?: () => Promise<void>;
  /// The lowest block height among the table responses since the status was last read.
  heightMin = Infinity;

  constructor(public status: Status) {}

  /// Returns true if the network's rules version has the event, field or signer.
  supports({since = 0}: {since?: number}): boolean {
    return since <= this.status.rules;
  }

  /// True if the network's rules version has documents. The public page cannot afford to load the schema for this.
  get hasDocuments(): boolean {
    return this.supports({since: EventSince.documentAdd});
  }

  /// Returns true if `time`, a timestamp from a table or a record, is set and not later than the ledger's time. For
  /// example, a participant whose `withdrawn` time has not passed is still a member.
  hasPassed(time: Json|undefined): boolean {
    return time !== undefined && Date.parse(String(time)) <= Date.parse(this.status.ledger_time);
  }

  /// Calls the callback `send` with the headers that authenticate a request to `path`, if a key is signed in.
  authorized<T>(path: string, send: (headers: Record<string, string>) => Promise<T>): Promise<T> {
    return this.tokens?.authorized(path, send) ?? send({});
  }

  /// GETs `path`, or POSTs `body` to it, and returns the JSON response. Throws Refusal.
  async request(path: string, body?: BodyInit, {headers = {}, timeoutMs = defaultTimeoutMs}: {
    headers?: Record<string, string>,
    timeoutMs?: number
  } = {}): Promise<Json> {
    return this.authorized(path, (token) => {
      const all = {...headers, ...token};
      return fetchJson(path, body ? {method: 'POST', body, headers: all} : {headers: all}, timeoutMs);
    });
  }

  /// Returns one page of a table.
  async table<T extends TableName, Q extends Query<T>>(table: T, query: Exact<T, Q>): Promise<Table<RowOfQuery<T, Q>>> {
    const response =
        await this.request(withQuery(`/v1/${table}`, query as UrlQuery)) as unknown as Table<RowOfQuery<T, Q>>;
    this.heightMin = Math.min(this.heightMin, response.height ?? Infinity);
    return response;
  }
  /// Returns the first `count` rows of a table, following the pagination. Throws if there are more than `rowsMax`.
  async firstRows<T extends TableName, Q extends Query<T>>(table: T, query: Exact<T, Q>, count: number):
      Promise<Table<Row<T>>> {
    const all = await this.table(table as AnyTable, {...query as UrlQuery, limit: Math.min(count, responseRowsMax)});
    let last = all;
    while (last.more && all.rows.length < count) {
      if (!last.next || all.rows.length >= rowsMax) throw new Error(translate('table_long', {count: all.rows.length}));
      last = await this.request(`/v1/${last.next}`) as unknown as typeof all;
      all.rows.push(...last.rows);
    }
    return {...all, rows: all.rows.slice(0, count) as Row<T>[], more: last.more || all.rows.length > count};
  }
  /// Returns a table's rows: one page if `query` has a limit, and otherwise all rows.
  query<T extends SmallTable>(table: T): Promise<Row<T>[]>;
  query<T extends TableName, Q extends Query<T>>(table: T, query: Exact<T, Q>&Bounded<T>): Promise<RowOfQuery<T, Q>[]>;
  async query(table: AnyTable, query: UrlQuery = {}): Promise<unknown[]> {
    return ('limit' in query ? await this.table(table, query) : await this.firstRows(table, query, Infinity)).rows;
  }
  /// Returns the number of matching rows and the totals of their amounts.
  async sums<T extends TableName, Q extends Query<T>>(table: T, query: Exact<T, Q>): Promise<Sum<T>> {
    return (await this.query(table as AnyTable, {...query as UrlQuery, sums: ''}))[0] as Sum<T>?? {};
  }

  /// Returns an envelope's outcome, which is "final" if the ledger accepted it, and "unknown" if the node has no trace
  /// of it. A decided outcome has the other fields of `Outcome` too.
  async envelopeOutcome(id: string): Promise<{outcome: string}> {
    return await unlessRefused(this.request(`/v1/envelope/${id}`), {outcome: 'unknown'}, 'NOT_FOUND') as
        {outcome: string};
  }

  async record(key: string): Promise<Fields|undefined> {
    return (await unlessRefused(this.request(`/v1/record/${key}`), {}, 'NOT_FOUND') as {record?: Fields}).record;
  }

  schema(): Promise<Schema> {
    const {software} = this.status;
    if (sharedSchema?.software !== software) {
      const schema = this.request('/v1/schema').catch((error: unknown) => {
        sharedSchema = undefined;
        throw error;
      }) as unknown as Promise<Schema>;
      sharedSchema = {software, schema};
    }
    return sharedSchema.schema;
  }

  /// Reloads the node's status, whose time and height become stale while a page is open.
  async refresh(): Promise<void> {
    this.status = await statusOf();
    this.heightMin = Infinity;
  }
}

// The next functions are not methods, so that the public page's bundle can leave them out.

/// Returns true if a table response since the last status refresh lacked some final blocks. This happens because the
/// node updates its tables asynchronously.
export const wasBehind = ({heightMin, status}: Ledger) => heightMin < status.final_height;

/// Sets the key that authenticates requests and signs events.
export function setKey(ledger: Ledger, key: Key|undefined): void {
  ledger.key = key;
  ledger.tokens = new AccessTokens(ledger);
}

/// Returns all rows of any table. Call it only for a file that the user has asked for.
export function tableToDownload<T extends TableName, Q extends Query<T>>(
    ledger: Ledger, table: T, query: Exact<T, Q>): Promise<Table<Row<T>>> {
  return ledger.firstRows<T, Q>(table, query, Infinity);
}

/// GETs `path` and returns the raw response body. Throws Refusal.
export async function fetchBytes(ledger: Ledger, path: string): Promise<Uint8Array> {
  return ledger.authorized(path, async (headers) => {
    const {ok, status, body} = await fetchWhole(path, {headers}, defaultTimeoutMs);
    if (!ok) throw refusalOf(status, jsonIn(body), headers);
    return body;
  });
}

/// GETs `path` and returns the response with its body unread, for streaming. Throws Refusal.
export async function openStream(
    ledger: Ledger, path: string, more: Record<string, string> = {}, signal?: AbortSignal): Promise<Response> {
  return ledger.authorized(path, async (token) => {
    const headers = {...more, ...token};
    const response = await fetch(path, {headers, cache: cacheOf(path), ...signal ? {signal} : {}}).catch(() => {
      throw noResponse();
    });
    if (response.ok) return response;
    throw refusalOf(response.status, await response.json().catch(() => undefined), headers);
  });
}

/// Returns the address `path` with these query parameters.
export function withQuery(path: string, query: UrlQuery = {}): string {
  const conditions = new URLSearchParams(
      Object.entries(query).flatMap(([name, values]) => [values].flat().map((value) => [name, String(value)])));
  return `${path}${conditions.toString() ? '?' : ''}${conditions}`;
}

/// Returns the URL of the console page that shows a table (pages/table.ts).
export function tablePage<T extends TableName, Q extends Query<T>>(table: T, query?: Exact<T, Q>): string {
  return withQuery(`/table/${table}`, query as UrlQuery);
}

/// A request that gets 503 is repeated for about five seconds. The pauses grow, so that a busy node can recover.
const triesMax = 12;
const firstPauseMs = 100;
const pauseGrowth = 1.3;

/// Returns the cache mode for `path`. API responses may contain restricted data, so the browser must not store them.
/// A stored tile could be damaged, or belong to a log that this address served earlier.
function cacheOf(path: string): RequestCache {
  return /^\/(v1|tile)\//.test(path) ? 'no-store' : 'default';
}

export function noResponse(): Refusal {
  return new Refusal('UNAVAILABLE', '', translate('no_answer'), true);
}

/// Parses the bytes as JSON. Returns undefined if they are invalid or truncated.
export function jsonIn(body: Uint8Array): Json|undefined {
  try {
    return JSON.parse(new TextDecoder().decode(body)) as Json;
  } catch {
    return undefined;
  }
}

/// Fetches a response with all of its body. Throws UNAVAILABLE if the connection fails, or if no byte arrives for
/// `silenceMsMax`. A slow connection does not time out as long as bytes keep arriving.
async function fetchWhole(path: string, request: RequestInit, silenceMsMax: number):
    Promise<{ok: boolean, status: number, body: Uint8Array}> {
  const timeout = new AbortController();
  let timer: ReturnType<typeof setTimeout>|undefined;
  const restartTimer = () => {
    clearTimeout(timer);
    timer = setTimeout(() => timeout.abort(), silenceMsMax);
  };
  try {
    restartTimer();
    const {ok, status, body} = await fetch(path, {...request, cache: cacheOf(path), signal: timeout.signal});
    const reader = body?.getReader();
    const parts: Uint8Array[] = [];
    for (let part = await reader?.read(); part && !part.done; part = await reader?.read()) {
      restartTimer();
      parts.push(part.value);
    }
    // Most responses arrive in one part. They avoid the Blob, whose bytes travel to the browser's main process and
    // back.
    const only = parts.length === 1 ? parts[0] : undefined;
    return {ok, status, body: only?.slice() ?? new Uint8Array(await new Blob(parts).arrayBuffer())};
  } catch {
    throw noResponse();
  } finally {
    clearTimeout(timer);
  }
}

/// Returns true if the node cannot use the office's records or notes. That seldom ends within seconds, and no other
/// node has them.
function lacksOfficeData(content: Json|undefined): boolean {
  const {reason, field} = (content ?? {}) as Fields;
  return reason === 'UNAVAILABLE' && (field === 'office' || field === 'notes');
}

/// Converts the node's response with an error status to a Refusal. `headers` are those of the request.
export function refusalOf(status: number, content: Json|undefined, headers: HeadersInit = {}): Refusal {
  const error = (content ?? {}) as Fields;
  if (lacksOfficeData(content))
    return new Refusal(
        'UNAVAILABLE', String(error['field']), `${translate('office_unavailable')}\n${error['message']}`, true);
  // A proxy responds with 502, 503 or 504 when it cannot reach the node.
  const reason = String(error['reason'] ?? (status > 501 ? 'UNAVAILABLE' : status));
  // Replace the node's message for NOT_A_PARTICIPANT, because that message gives advice for the command line.
  const forbidden = status === 403 && reason === 'NOT_A_PARTICIPANT';
  const message = forbidden ? translate('Authorization' in headers ? 'members_other' : 'members_only') :
      error['message']      ? translateRefusal(reason, String(error['message'])) :
                              translate('no_answer');
  // A response without a reason comes from a proxy, except when the node denies access to the log's tiles.
  const isFailure =
      status >= 500 || (!error['reason'] && status !== 403) || ['OVERLOADED', 'PASS_REFUSED'].includes(reason);
  return new Refusal(reason, String(error['field'] ?? ''), message, isFailure, error['explanation'] as Explanation);
}

/// Returns true if the node did not respond or was not ready, so that the same request may succeed later.
export function isUnavailable(error: unknown): boolean {
  return error instanceof Refusal && error.reason === 'UNAVAILABLE';
}

/// A GET that returns 503 after this long has timed out on the node and would do so again, so it is not retried.
const nodeTimeoutMs = 5_000;
async function fetchJson(
    path: string, request: RequestInit = {}, timeoutMs = defaultTimeoutMs, tries = 1): Promise<Json> {
  const begun = Date.now();
  const {ok, status, body} = await fetchWhole(path, request, timeoutMs);
  const timedOut = request.method !== 'POST' && Date.now() - begun > nodeTimeoutMs;
  const content = jsonIn(body);
  if (status === 503 && !timedOut && !lacksOfficeData(content) && tries < triesMax) {
    await new Promise((resolve) => setTimeout(resolve, firstPauseMs * pauseGrowth ** (tries - 1)));
    return fetchJson(path, request, timeoutMs, tries + 1);
  }
  if (!ok) throw refusalOf(status, content, request.headers);
  if (content === undefined) throw noResponse();  // the body is truncated, or is an HTML page from a proxy
  return content;
}

export async function statusOf(): Promise<Status> {
  const status = await fetchJson('/v1/status') as unknown as Status;
  if (status.clock === 'wall') syncClock(status.ledger_time);
  return status;
}

export async function openLedger(): Promise<Ledger> {
  return new Ledger(await statusOf());
}
