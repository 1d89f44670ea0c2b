// Event handlers for motions, by which the participants take decisions. A motion is adopted if, at its deadline, it has
// enough supporters and no objection. A participant announces the result, and every node verifies it. Thread-safe: no
// state.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Checks that the event names an adopted, unused motion, and marks that motion as used. The motion must have the
/// subject that the event's schema requires, such as "admit:VE". Fails with NO_ADOPTED_MOTION otherwise. Does nothing
/// if the motion contains the event itself, because apply_event() has then already checked it. Under the newest rules
/// version, only such a motion authorizes an event.
Result<void> use_adopted_motion(Context& context, const google::protobuf::Message& event);
/// Marks the motion as used by the current event. Fails with NO_ADOPTED_MOTION if it was not adopted or is already
/// used, and with TOO_LATE if it has lapsed.
Result<void> mark_motion_used(Context& context, v1::MotionRecord& motion);
/// Returns the time at which the power to carry out an adopted motion lapses, under rules versions where it does.
TimeMs motion_valid_until(const v1::MotionRecord& motion);
/// Returns that time for a motion that is closed as adopted now, or nullopt if it has no such power that lapses.
std::optional<TimeMs> valid_until_if_adopted(const Context& context, const v1::MotionRecord& motion);

/// Returns for how many days a motion of the signer must stay open, unless a meeting decides it. A participant that
/// others return to paper also gets the time to replace a lost root key, so that it can object.
std::int64_t shortest_motion_days(const Context& context, const v1::Event& proposal);

/// Returns the party that a motion with this subject is about, or "" if there is none.
std::string party_concerned(const Context& context, const std::string& subject);

/// Handles `motion.open`. Fails with NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED (neither a root key nor a delegate),
/// DUPLICATE_MOTION, PERIOD_TOO_SHORT, BAD_DATES (open for too long), an error of supports_in_meeting() or
/// require_deadline_in_meeting(), UNKNOWN_MOTION (the field `follows` names no
/// motion) or an error of put_proposal().
Result<void> apply(Context& context, const v1::MotionOpen& event);
/// Handles `motion.object`. A participant may object again to change its cause. Fails with NOT_A_PARTICIPANT,
/// SIGNER_NOT_AUTHORISED, UNKNOWN_MOTION or MOTION_CLOSED. It also fails with SIGNER_NOT_AUTHORISED if:
/// - a meeting decides the motion, which is not a reserved matter, and the signer has not signed in,
/// - the motion is about the signer and the network's `self_objection` is false, or
/// - the motion replaces the signer's key or chooses its successor as Chair.
Result<void> apply(Context& context, const v1::MotionObject& event);
/// Handles `motion.withdraw_objection`. Fails like `motion.support`, or with NO_OBJECTION.
Result<void> apply(Context& context, const v1::MotionWithdrawObjection& event);
/// Handles `motion.support`. Fails with NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED (also if the signer has not signed in
/// to the deciding meeting), UNKNOWN_MOTION or MOTION_CLOSED.
Result<void> apply(Context& context, const v1::MotionSupport& event);
/// Handles `motion.close`, by which any participant announces the result. The participant that opened the motion may
/// instead close it as withdrawn, before its deadline. Fails with NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED,
/// UNKNOWN_MOTION or MOTION_CLOSED and, except for a withdrawal, with MOTION_STILL_OPEN or WRONG_RESULT.
Result<void> apply(Context& context, const v1::MotionClose& event);

/// Checks that the signer may close a motion. The flag `withdraws` is true if the motion's author is withdrawing it.
using CloserCheck = Result<void> (*)(const Context& context, bool withdraws);

/// Applies `motion.close`. The callback `check_closer` checks the signer, because that check differs between rules
/// versions.
Result<void> close_motion(Context& context, const v1::MotionClose& event, CloserCheck check_closer);

}  // namespace kimberlite::ledger
