// Client for the office's record of printed originals. Every function throws Refusal.
import type * as api from 'generated/api';

import {toHex} from '../proof/wire';

import {Ledger, Row} from './ledger';
import {ForeignParty, get, isOwnOfficer, isOwnTrader, post} from './office';

/// The name and postal address of the issuing authority.
export type Letterhead = Required<api.Letterhead>;

export type PrintStatus = api.PrintStatus;

/// A recorded print, with the names that the node had at that moment.
export interface RecordedPrint {
  print: number;
  exporter: ForeignParty;
  importer: ForeignParty;
  authority: Letterhead;
}

const requestIdBytes = 16;
const storageKeyOf = ({key}: Ledger, number: string) => `kimberlite-print ${key?.publicKey} ${number}`;

/// Returns the status of an export of the user's participant. The result is "unlogged" if that participant has no node,
/// and undefined if the user is at another node.
export async function printStatus(ledger: Ledger, number: string): Promise<PrintStatus|'unlogged'|undefined> {
  const {status, key} = ledger;
  if (![status, ...status.validators, ...status.peers].some(({participant}) => participant === key?.party))
    return 'unlogged';
  if (!isOwnOfficer(ledger) && !isOwnTrader(ledger)) return undefined;
  const pending = localStorage.getItem(storageKeyOf(ledger, number));
  return get(ledger, 'prints', {number, ...pending ? {request_id: pending} : {}});
}

/// Returns when each original was printed, or undefined unless the user is an officer whose node logs those prints.
export async function printTimes(
    ledger: Ledger, certificate: Row<'certificates'|'parcels'>): Promise<string[]|undefined> {
  if (!isOwnOfficer(ledger) || certificate['exporter'] !== ledger.status.participant) return undefined;
  const status = await printStatus(ledger, String(certificate['number']));
  return status === 'unlogged' ? undefined : status?.printed_at;
}

/// Has the node count and log an original. Until finishPrint(), another call is a retry, also after a reload.
export async function recordPrint(
    ledger: Ledger, number: string, revision: number, reason: string): Promise<RecordedPrint> {
  const storageKey = storageKeyOf(ledger, number);
  const id = localStorage.getItem(storageKey) ?? toHex(crypto.getRandomValues(new Uint8Array(requestIdBytes)));
  localStorage.setItem(storageKey, id);
  return post(ledger, 'prints', {number, revision, reason, request_id: id});
}

/// Call this before the original can reach a printer.
export function finishPrint(ledger: Ledger, number: string): void {
  localStorage.removeItem(storageKeyOf(ledger, number));
}

/// Stores the letterhead of the officer's own office.
export async function saveLetterhead(ledger: Ledger, letterhead: Letterhead): Promise<void> {
  await post(ledger, 'letterhead', letterhead);
}
