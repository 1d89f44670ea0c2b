// Event handlers for peer review: visits that a participant invites, missions that it consents to, review teams and
// their reports, and indications of non-compliance. None of them changes a certificate. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/reviews.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns the number of days after a review within which its team must report.
constexpr int report_days(v1::ReviewKind kind) {
  return kind == v1::REVIEW_KIND_MISSION ? 21 : 60;
}
/// The number of days that team members have to sign a report, and that the reviewed participant has to comment on it.
inline constexpr int kReviewCommentDays = 21;

/// Handles `review.open_round`. Fails with NOT_CHAIR or EXISTS_ALREADY (the number is not higher than the newest).
Result<void> apply(Context& context, const v1::ReviewOpenRound& event);
/// Fails with FIELD_OUT_OF_RANGE if `round` is later than both round 1 and the newest round that the Chair has opened.
/// Does nothing under old rules versions.
Result<void> require_open_round(const Context& context, std::uint32_t round);

/// Handles `review.invite`, by which a participant invites or reschedules a visit. Fails with NOT_A_PARTICIPANT,
/// SIGNER_NOT_AUTHORISED (not a root key), BAD_DATES, EXISTS_ALREADY (the id belongs to a mission or to another
/// participant), WRONG_STATE or an error of require_open_round().
Result<void> apply(Context& context, const v1::ReviewInvite& event);
/// Handles `review.record`, which records a review that took place before the participant joined the ledger. Fails with
/// NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED, EXISTS_ALREADY, BAD_DATES, MISSING_FIELD (`round`), NOT_ELIGIBLE or
/// NOT_FOUND (a team member), or an error of require_open_round().
Result<void> apply(Context& context, const v1::ReviewHistory& event);
/// Handles `review.confirm`, by which the team's leader or the Chair confirms a past review. Fails with
/// NOT_A_PARTICIPANT, NOT_FOUND, WRONG_STATE, NOT_ELIGIBLE (a review of the signer) or NOT_CHAIR.
Result<void> apply(Context& context, const v1::ReviewConfirm& event);
/// Handles `review.call`, by which the Chair calls a review mission or an expert mission. The Vice-Chair signs if the
/// Chair is to be reviewed. Fails with NOT_ELIGIBLE (a review of the signer), NOT_CHAIR, FIELD_OUT_OF_RANGE (the kind
/// is a visit), EXISTS_ALREADY, NOT_A_PARTICIPANT (an applicant can receive only an expert mission), BAD_DATES,
/// NOT_FOUND (unknown indication) or NO_ADOPTED_MOTION (a review mission needs a motion with the subject
/// "mission:CODE").
Result<void> apply(Context& context, const v1::ReviewCall& event);
/// Handles `review.answer`, by which the reviewed participant accepts or declines a mission. Declining a review mission
/// raises an indication of non-compliance. The participant can also decline the team of any review before the review
/// starts. Fails with NOT_FOUND, SIGNER_NOT_AUTHORISED, WRONG_STATE (already answered), MISSING_FIELD (declined without
/// a cause) or TOO_LATE (the review has begun).
Result<void> apply(Context& context, const v1::ReviewAnswer& event);
/// Handles `review.team`, which names or replaces the team. Fails with NOT_FOUND (unknown review or observer), an error
/// of require_impartial_chair(), WRONG_STATE, NOT_A_PARTICIPANT, NOT_ELIGIBLE (the reviewed participant, a recused
/// party or a duplicate) or MISSING_FIELD (the team lacks an observer from industry or from civil society).
Result<void> apply(Context& context, const v1::ReviewTeam& event);
/// Handles `review.recuse`, by which a member leaves the team. If the leader leaves, the review needs a new team. Fails
/// with NOT_FOUND, WRONG_STATE or SIGNER_NOT_AUTHORISED.
Result<void> apply(Context& context, const v1::ReviewRecuse& event);
/// Handles `review.report`. The leader can replace the text until it is published, and the team must then sign again.
/// Fails with NOT_FOUND, WRONG_STATE, SIGNER_NOT_AUTHORISED (not the leader's root key) or PERIOD_NOT_ENDED.
Result<void> apply(Context& context, const v1::ReviewReport& event);
/// Handles `review.sign` from a team member's root key or observer key. A new signature replaces the member's earlier
/// one. Fails with NOT_FOUND, WRONG_STATE (no report, or already published), SIGNER_NOT_AUTHORISED or WRONG_STATE (the
/// signature is for a different text).
Result<void> apply(Context& context, const v1::ReviewSign& event);
/// Handles `review.comment` from the reviewed participant, before or after publication. Fails with NOT_FOUND,
/// SIGNER_NOT_AUTHORISED, WRONG_STATE (no report) or RECORD_FULL.
Result<void> apply(Context& context, const v1::ReviewComment& event);
/// Handles `review.publish` from the team's leader or the Chair. Fails with NOT_FOUND, WRONG_STATE, NOT_ELIGIBLE,
/// NOT_CHAIR, PERIOD_NOT_ENDED (a signature or the comment is missing before the deadline) or WRONG_STATE (no majority
/// of the members agrees).
Result<void> apply(Context& context, const v1::ReviewPublish& event);

/// Handles `indication.raise`, by which a participant or an observer reports a sign of non-compliance. Fails with
/// SIGNER_NOT_AUTHORISED (not a root or observer key), EXISTS_ALREADY, NOT_A_PARTICIPANT or NOT_ELIGIBLE (about the
/// signer itself).
Result<void> apply(Context& context, const v1::IndicationRaise& event);
/// Handles `indication.weigh`, by which the monitoring group's chair or the Chair assesses a reported sign of
/// non-compliance. Fails with NOT_FOUND, NOT_ELIGIBLE (about the signer itself), NOT_CHAIR, FIELD_OUT_OF_RANGE or
/// WRONG_STATE. The last means that the indication is already dismissed or settled, or was found credible and can only
/// be settled.
Result<void> apply(Context& context, const v1::IndicationWeigh& event);
/// Handles `indication.note` from the participant concerned, the party that raised the indication, or the Chair. Fails
/// with NOT_FOUND, SIGNER_NOT_AUTHORISED, WRONG_STATE (dismissed or settled) or RECORD_FULL.
Result<void> apply(Context& context, const v1::IndicationNote& event);

}  // namespace kimberlite::ledger
