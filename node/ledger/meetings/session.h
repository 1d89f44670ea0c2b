// Meetings that decide motions while they are in session: convening, signing in, and the support that a motion needs
// there. Thread-safe: no state.
#pragma once

#include <string>

#include "kimberlite/v1/meetings.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::ledger {

/// Returns the number of supporters that a motion in meeting `id` needs: more than half of the participants that have
/// signed in so far. The time `closes` is the motion's deadline. Fails with NOT_FOUND, WRONG_STATE (not in session, or
/// at most half of the members are present), SIGNER_NOT_AUTHORISED (the signer has not signed in), PERIOD_TOO_SHORT or
/// BAD_DATES (the meeting ends before the deadline).
Result<int> supports_in_meeting(const Context& context, const std::string& id, TimeMs closes);

/// Checks the deadline of a reserved matter that is to close at meeting `id`. Fails with NOT_FOUND, or with BAD_DATES
/// if the meeting is not in session at `closes`.
Result<void> require_deadline_in_meeting(const Context& context, const std::string& id, TimeMs closes);

/// Fails with SIGNER_NOT_AUTHORISED unless the signer's party has signed in to the meeting.
Result<void> require_presence(const Context& context, const std::string& id);

/// Handles `meeting.convene`. Fails with NOT_CHAIR, EXISTS_ALREADY, BAD_DATES (the meeting ends before it begins, is
/// already over, or lasts too long) or PERIOD_TOO_SHORT (less than `meeting_notice_days` of notice).
Result<void> apply(Context& context, const v1::MeetingConvene& event);
/// Handles `meeting.sign_in` from a participant's root key or delegate, or from an observer. Fails with
/// NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED, NOT_FOUND, WRONG_STATE (not in session) or EXISTS_ALREADY.
Result<void> apply(Context& context, const v1::MeetingSignIn& event);

}  // namespace kimberlite::ledger
