// Event handlers for meeting minutes, working groups and recommendations. None of them changes a certificate.
// Thread-safe: no state.
#pragma once

#include "kimberlite/v1/meetings.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Handles `meeting.record`, which stores a meeting's minutes. Replacing earlier minutes requires a cause. Fails with
/// NOT_CHAIR, ALREADY_REPORTED (no cause; EXISTS_ALREADY under old rules versions), BAD_DATES (the meeting ends before
/// it begins, or in the future) or NOT_FOUND (unknown attendee or recommendation).
Result<void> apply(Context& context, const v1::MeetingReport& event);
/// Handles `group.appoint`, which creates a working group or replaces its members. Fails with NOT_CHAIR,
/// NOT_A_PARTICIPANT (the group's chair or a member) or NOT_FOUND (unknown observer).
Result<void> apply(Context& context, const v1::GroupAppoint& event);
/// Handles `recommendation.make`. Fails with NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED (not a root key), EXISTS_ALREADY
/// or NOT_FOUND (the owner is not a participant, a working group or "ALL").
Result<void> apply(Context& context, const v1::RecommendationMake& event);
/// Handles `recommendation.progress`. The owner reports progress. The monitoring group's chair, the Chair or the
/// Vice-Chair then verifies or reopens a recommendation that is done. Fails with NOT_FOUND, WRONG_STATE (the state
/// change is not allowed) or SIGNER_NOT_AUTHORISED.
Result<void> apply(Context& context, const v1::RecommendationProgress& event);

}  // namespace kimberlite::ledger
