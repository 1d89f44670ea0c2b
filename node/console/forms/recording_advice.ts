// The advice when the ledger refuses to record a printed certificate. A reason's usual advice is meant for the office
// that issues a certificate and can change it. The importer can only check its typing, and must never alter the copy.
import {RefusalJson} from '../api/ledger';
import {explanationOf} from '../ui/explanation';
import {TextKey, translate} from '../words/words';

/// The fields of `cert.record` that take an officer's reason for an unusual entry.
export const causeFields = ['correction_cause', 'duplicate_cause', 'late_cause'] as const;
type CauseField = typeof causeFields[number];

const causeAdvice: Record<CauseField, TextKey> = {
  correction_cause: 'correct_late_record',
  duplicate_cause: 'recording_refused_duplicate',
  late_cause: 'recording_refused_expired',
};

/// What is wrong with the certificate, if it was typed correctly.
const faults: Partial<Record<string, TextKey>> = {
  ALREADY_CONNECTED: 'recording_refused_connected',
  BAD_AMOUNT: 'recording_refused_goods',
  BAD_DATES: 'recording_refused_dates',
  DUPLICATE_NUMBER: 'recording_refused_number',
  EXPORTER_EMBARGOED: 'recording_refused_trade',
  HS_NOT_ROUGH: 'recording_refused_goods',
  IMPORTER_EMBARGOED: 'recording_refused_trade',
  IMPORTER_NOT_PARTICIPANT: 'recording_refused_trade',
  INTRA_PARTICIPANT: 'recording_refused_exporter',
  MALFORMED_NUMBER: 'recording_refused_number',
  ORIGIN_EMBARGOED: 'recording_refused_trade',
  PREFIX_MISMATCH: 'recording_refused_exporter',
  RECORD_FULL: 'recording_refused_number',
  VALIDITY_TOO_LONG: 'recording_refused_dates',
};

/// Returns the field with which the ledger would accept the refused entry, if the refusal names one.
export function wantedCause(refusal: RefusalJson): CauseField|undefined {
  return causeFields.find((name) => name === explanationOf(refusal).field);
}

function faultOf({reason, field}: RefusalJson): TextKey|undefined {
  // The node leaves the exporter empty if no participant has the number's prefix.
  if (field.endsWith('exporter') && ['MISSING_FIELD', 'NOT_A_PARTICIPANT'].includes(reason))
    return 'recording_refused_exporter';
  if (reason === 'NOT_A_PARTICIPANT' && /issue_da/.test(field)) return 'recording_refused_trade';
  if (reason === 'FIELD_OUT_OF_RANGE' && /carats|cents|usd|parcels|\bhs/.test(field)) return 'recording_refused_goods';
  return faults[reason];
}

/// Returns undefined if the refusal is not about the certificate's contents, so that the usual advice fits.
export function recordingAdvice(refusal: RefusalJson): string|undefined {
  const [{reason}, cause, fault] = [refusal, wantedCause(refusal), faultOf(refusal)];
  if (cause) return translate(causeAdvice[cause], {field: translate('field_correction_cause')});
  if (reason === 'HS_SUM_MISMATCH') return translate('recording_refused_sum');
  if (reason === 'UNKNOWN_TRADER') return translate('recording_refused_trader');
  // A genuine certificate can exceed these limits of the network.
  const isLimit = ['MALFORMED_NUMBER', 'VALIDITY_TOO_LONG'].includes(reason);
  return fault && `${translate(fault)} ${translate(isLimit ? 'recording_refused_by_rules' : 'recording_check_or_ask')}`;
}
