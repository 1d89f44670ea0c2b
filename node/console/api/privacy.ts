// The client for the list of personal data, and for erasures. Only for administrators and the root key.
import {Ledger} from './ledger';

/// The subject is a pseudonym, a person's id, a key that only notes name, or a foreign company's name.
export interface Party {
  kind: 'company'|'person'|'key'|'foreign';
  subject: string;
}

export interface Privacy {
  retention_years: number;  ///< 0 if everything is kept
  personal_data: {kind: string, file: string}[];
  parties: (Party&{name: string, holder: string})[];
  restored?: string;  ///< the time of a recent restore, which has undone the erasures since its backup
}

export interface ErasureReview {
  has_valid_key: boolean;
  open_applications: string[];
  open_discrepancies: string[];
  needs_other_administrator: boolean;
  counts: Record<string, number>;
  searched: string[];   ///< details that are removed from free texts
  too_short: string[];  ///< details that stay in free texts
  shared: string[];     ///< details that stay where they belong to another party
}

export interface Erasure {
  at: string;
  kind: Party['kind']|'retention';
  subject: string;
  state: 'pending'|'copies'|'mail'|'complete';
  files: string;  ///< the copies in the node's data folder
}

async function request<T>(ledger: Ledger, resource: string, body?: object): Promise<T> {
  return await ledger.request(`/v1/office/${resource}`, body && JSON.stringify(body)) as unknown as T;
}

export const privacy = (ledger: Ledger) => request<Privacy>(ledger, 'privacy');

/// Returns the erasures, newest first.
export async function erasures(ledger: Ledger): Promise<Erasure[]> {
  return (await request<{erasures: Erasure[]}>(ledger, 'erasures')).erasures;
}

export function reviewErasure(ledger: Ledger, {kind, subject}: Party): Promise<ErasureReview> {
  return request(ledger, 'erasure-review', {kind, subject});
}

/// A retry with the same `requestId`, which is 32 random hex digits, succeeds.
export async function erase(ledger: Ledger, {kind, subject}: Party, requestId: string): Promise<void> {
  await request(ledger, 'erasures', {kind, subject, request_id: requestId});
}
