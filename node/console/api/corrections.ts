// Corrections as /v1/actions and /v1/complete describe them, and the addresses of their pages.
import type * as api from 'generated/api';

import {Fields} from '../proof/wire';

import {RefusalJson} from './ledger';

/// Of several entries with one role, any one suffices.
export interface MissingSignature {
  role: 'second_key'|'importer'|'exporter'|'expert';
  party?: string;  ///< absent for a motion
}

/// Values are in the ledger's JSON notation, and an empty one means none.
export type Change = api.FieldChange;

export type HistoryLine = Omit<Step, 'step'>;

export interface Correction extends api.CorrectionReview {
  about: string;
  /// The proposer's signature is the first.
  signatures: {party?: string, holder?: string, public_key?: string, motion?: string, at: string}[];
  missing: MissingSignature[];
  undone: HistoryLine[];
}

export type OfferKind = Offer['kind'];
export type Step = api.UndoableStep&{at: string};

/// A correction that the signed-in key can propose now.
export interface Offer extends Omit<api.CorrectionOffer, 'values'> {
  values: Fields;             ///< the whole event, without a reason
  needs: MissingSignature[];  ///< the review can name further signatures
  step?: Step;
}

/// A correction that the signed-in key cannot propose now.
export interface Blocked extends api.BlockedCorrection {
  step?: Step;  ///< what `participant` must undo first
  refusal?: RefusalJson;
}

/// The corrections of one record.
export interface Corrections {
  offers: Offer[];
  blocked: Blocked[];
  pending: Correction[];
  applied: Correction[];   ///< newest first
  more: boolean;           ///< true if `applied` lacks the oldest ones
  unapplied?: Correction;  ///< the latest proposal, if it ended without effect
}

export const isOfCertificate = (record: string) => record.startsWith('certificate/');
export const recordPage = (record: string) => isOfCertificate(record) ? `/${record}` : `/record/${record}`;
export const correctionPage = (id: string) => `/correct?id=${id}`;

/// Returns the address of the choice among a record's corrections, or of the form for one of them.
export function choicePage(record: string, kind?: string): string {
  return `/correct?record=${record}${kind ? `&kind=${kind}` : ''}`;
}

/// Returns the `kind` that selects an offer on its choice page. A receipt can have several supplements.
export const choiceOf = ({kind, values}: Offer) => [kind, values['supplement']].filter(Boolean).join(':');
