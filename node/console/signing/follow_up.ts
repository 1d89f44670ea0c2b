// What must happen around an envelope, apart from sending it. It is plain data and is stored with the envelope, so that
// it also happens if the envelope's outcome becomes known only after a reload.
import {Ledger, Refusal} from '../api/ledger';
import {Approval, fixedNames, ForeignParty, reserveNumber, saveForeignParty} from '../api/office';
import {messageOf} from '../ui/fields';
import {TextKey, translate} from '../words/words';

import {dropDraft} from './drafts';
import {ListedNames, storeNames} from './listed_names';
import {RecordedExporter, saveRecordedExporter} from './recorded_exporter';

export interface FollowUp {
  savedInput?: string[][];          ///< for each envelope, the ids of the saved input of its forms
  shownWarnings?: string[];         ///< the shownIds() of the warnings and concerns that the user signed with
  draftId?: number|undefined;       ///< the colleague's draft that the envelope signs
  names?: ListedNames[]|undefined;  ///< for each envelope, the names in its row of a register
  correction?: string|undefined;    ///< the id of the correction that the envelope proposes or signs
  recordedExporter?: RecordedExporter|undefined;
  /// What the office's records need to know about the certificate that the envelope issues or corrects.
  certificate?: {number: string, consignee: ForeignParty, application?: Approval};
}

/// A part of the follow-up that could not be done. `canRetry` is false if the node refused it.
export interface FollowUpProblem {
  text: string;
  canRetry: boolean;
}

/// If the envelope approves an application, reserves its number. Call it each time before the envelope is sent, because
/// the office's records may have been restored from a backup that lacks the reservation. Throws Refusal.
export async function reserveFor(ledger: Ledger, {certificate}: FollowUp): Promise<void> {
  if (certificate?.application)
    await reserveNumber(ledger, certificate.application, certificate.number, certificate.consignee);
}

/// A new certificate gets its consignee only once, because the office may have changed or erased it since.
async function saveConsignee(
    ledger: Ledger, number: string, consignee: ForeignParty, correction?: string): Promise<void> {
  if (correction) return saveForeignParty(ledger, number, consignee, {correction});
  if (!consignee.name) return;
  const {parties, changes} = await fixedNames(ledger, [number]);
  if (!parties[number] && !changes[number]?.some(({side}) => side === 'importer'))
    await saveForeignParty(ledger, number, consignee);
}

/// Updates the office's records for an envelope that is final. It can be repeated, and never throws.
export async function completeFollowUp(
    ledger: Ledger, {draftId, certificate, names, correction, recordedExporter}: FollowUp,
    envelopeId: string): Promise<FollowUpProblem|undefined> {
  const problemOf = (text: TextKey) => (error: unknown) =>
      ({text: translate(text, {why: messageOf(error)}), canRetry: !(error instanceof Refusal) || error.isFailure});
  const isGone = (error: unknown) => error instanceof Refusal && error.reason === 'NOT_FOUND';
  const problemIn = (remarks: string[]) => remarks.length > 0 && {text: remarks.join('\n'), canRetry: false};
  const problems = await Promise.all([
    names && storeNames(ledger, names).then(problemIn, problemOf('register_names_not_saved')),
    certificate &&
        saveConsignee(ledger, certificate.number, certificate.consignee, correction)
            .catch(problemOf('consignee_not_saved')),
    recordedExporter &&
        saveRecordedExporter(ledger, recordedExporter, envelopeId, correction)
            .catch(problemOf('recording_exporter_not_saved')),
    draftId !== undefined &&
        dropDraft(ledger, draftId).catch((error) => isGone(error) ? undefined : problemOf('draft_not_deleted')(error))
  ]);
  return problems.find((problem): problem is FollowUpProblem => typeof problem === 'object');
}
