// The client for the list of personal data, and for erasures. Only for administrators and the root key.
import type * as api from 'generated/api';

import {Ledger} from './ledger';
import {get, post} from './office';

/// The subject is a pseudonym, a person's id, a key that only notes name, or a foreign company's name.
export type Party = api.ErasureReviewRequest;

export type Privacy = api.Privacy;

/// An erasure removes the `searched` details from free texts. Those that are `too_short` stay, and so do the `shared`
/// ones where they belong to another party.
export type ErasureReview = api.ErasureReview;

export type Erasure = api.Erasure;

export const privacy = (ledger: Ledger) => get<Privacy>(ledger, 'privacy');

/// Returns the erasures, newest first.
export async function erasures(ledger: Ledger): Promise<Erasure[]> {
  return (await get<{erasures: Erasure[]}>(ledger, 'erasures')).erasures;
}

export function reviewErasure(ledger: Ledger, {kind, subject}: Party): Promise<ErasureReview> {
  return post(ledger, 'erasure-review', {kind, subject});
}

/// A retry with the same `requestId`, which is 32 random hex digits, succeeds.
export async function erase(ledger: Ledger, {kind, subject}: Party, requestId: string): Promise<void> {
  await post(ledger, 'erasures', {kind, subject, request_id: requestId});
}
