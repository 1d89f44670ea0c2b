// Motions: how governments decide. A motion is adopted when its time is over, no objection stands and enough
// participants support it. The Chair announces the result, and every node checks it. Thread-safe: no state.
#pragma once

#include <string_view>

#include "kimberlite/v1/motions.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Guard of an event that takes a motion, whose schema says on what. NO_ADOPTED_MOTION unless such a motion was adopted
/// and never used before; it is used up. Passes if the decision itself is behind the event (proposals.h).
Result<void> use_adopted_motion(Context& context, const google::protobuf::Message& event);
/// Uses up the motion for the event that is being applied. NO_ADOPTED_MOTION unless it was adopted and never used.
Result<void> use_up(Context& context, v1::MotionRecord& motion);

/// motion.open. Guards of all who speak: NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED (neither root key nor delegate). Then
/// DUPLICATE_MOTION; PERIOD_TOO_SHORT, or those of the meeting that decides (meetings.h); UNKNOWN_MOTION (`follows`);
/// and those of its event (proposals.h).
Result<void> apply(Context& context, const v1::MotionOpen& event);
/// motion.object. A participant may object again to change its cause. Guards: those of all who speak, UNKNOWN_MOTION,
/// MOTION_CLOSED, SIGNER_NOT_AUTHORISED (not at the meeting that decides). Then SIGNER_NOT_AUTHORISED if the motion
/// decides on the signer and the network does not let a participant object to that, or on its keys or its office.
Result<void> apply(Context& context, const v1::MotionObject& event);
/// motion.withdraw_objection. Guards: those of motion.object but the last, NO_OBJECTION.
Result<void> apply(Context& context, const v1::MotionWithdrawObjection& event);
/// motion.support. Guards: those of motion.object but the last.
Result<void> apply(Context& context, const v1::MotionSupport& event);
/// motion.close, by the Chair or the Vice-Chair, from number 3 of the rules on by whoever speaks for a participant. The
/// one that opened the motion may close it as withdrawn. Guards: NOT_CHAIR, UNKNOWN_MOTION, MOTION_CLOSED. Then
/// MOTION_STILL_OPEN and WRONG_RESULT, unless it is withdrawn.
Result<void> apply(Context& context, const v1::MotionClose& event);

/// Checks that the signer may close a motion. `withdraws` is true if the participant that opened it withdraws it.
using CloserCheck = Result<void> (*)(const Context& context, bool withdraws);

/// Applies `motion.close` with the given check of the signer, which differs between rules versions.
Result<void> close_motion(Context& context, const v1::MotionClose& event, CloserCheck check_closer);

}  // namespace kimberlite::ledger
