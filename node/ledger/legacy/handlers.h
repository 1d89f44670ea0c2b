// Event handlers that only old rules versions use. They stay so that old logs replay with the same results, and must
// not change. Thread-safe: no state.
#pragma once

#include "node/ledger/context.h"
#include "node/ledger/subjects.h"
#include "proto/base/error.h"

namespace kimberlite::v1 {
class CertificateAmendRecord;
class CertificateCorrect;
class CertificateVoidRecord;
class IncidentClose;
class MotionClose;
class ParticipantAdmit;
class ReceiptWithdraw;
class RecommendationProgress;
}  // namespace kimberlite::v1

namespace kimberlite::ledger {

/// Returns the old handler that the rules version in force uses for this type of event, or null if it uses the current
/// handler.
const Handler* find_legacy_handler(const Context& context, const google::protobuf::Descriptor& event);

/// Handles `participant.admit` in rules versions without kAdmissionByMotion. The Chair admits a participant without a
/// motion, and no certificate number prefix is assigned. Fails with NOT_CHAIR, PARTICIPANT_EXISTS (also for a former
/// participant), KEY_EXISTS, or an error of put_validator().
Result<void> admit_without_motion(Context& context, const v1::ParticipantAdmit& event);

/// Handles `cert.close_incident` in rules versions without kIncidentReportsClosedSeparately. Only the newest report
/// counts: the whole incident is closed once its reporter and its claimed exporter have responded. Fails with
/// NOT_FOUND, SIGNER_NOT_AUTHORISED, or EXISTS_ALREADY (the signer has already responded).
Result<void> close_incident_by_newest_report(Context& context, const v1::IncidentClose& event);

/// Handles `motion.close` in rules versions without kAnyParticipantClosesMotion. The Chair or the Vice-Chair announces
/// the result, or any participant if both have left. The participant that opened the motion may withdraw it. Other
/// signers fail with NOT_CHAIR.
Result<void> close_motion_by_chair(Context& context, const v1::MotionClose& event);

/// Handles `recommendation.progress` in rules versions without kIndependentRecommendationVerifier. The monitoring
/// group's chair or the scheme's Chair verifies a recommendation.
Result<void> record_progress_with_group_verifier(Context& context, const v1::RecommendationProgress& event);

// The following handlers are for rules versions without kCorrections.

/// Handles `cert.correct`. Fails with an error of load_as_exporter() or check_correction().
Result<void> correct_alone(Context& context, const v1::CertificateCorrect& event);
/// Handles `receipt.withdraw`. Fails with an error of load_as_importer(), WRONG_STATE (not confirmed, or drawn from),
/// SIGNER_NOT_AUTHORISED (another office confirmed it) or TOO_LATE (after `receipt_withdrawal_hours`).
Result<void> withdraw_receipt_in_time(Context& context, const v1::ReceiptWithdraw& event);
/// Handles `cert.amend_record`. Fails with an error of load_as_importer(), WRONG_STATE (not recorded, or drawn from),
/// RECORD_FULL, ORIGIN_NOT_PROVEN (an origin is removed) or an error of check_printed_fields().
Result<void> amend_undrawn_record(Context& context, const v1::CertificateAmendRecord& event);
/// Handles `cert.void_record`. Fails with an error of load_as_importer(), or WRONG_STATE (not recorded, or drawn from).
Result<void> void_undrawn_record(Context& context, const v1::CertificateVoidRecord& event);

}  // namespace kimberlite::ledger
