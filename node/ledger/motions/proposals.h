// Proposals: the events that motions contain. A motion holds its event byte for byte, so that participants see exactly
// what they support. The event is dry-run when the motion opens, and may be submitted once the motion is adopted.
// Thread-safe: no state.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "kimberlite/v1/motions.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"
#include "proto/messages/event.h"

namespace kimberlite::ledger {

/// Returns the event that the motion contains. REQUIRES: it contains one, and its envelope has been validated.
v1::Event proposed_event(const v1::MotionOpen& motion);

/// Precedes the leaver's code in the subject of a motion that returns a participant to paper.
inline constexpr std::string_view kReturnToPaperSubject = "return_to_paper:";
/// Returns the subject of a motion that contains `proposal`. REQUIRES: that event is well-formed.
std::string subject_for(const Context& context, const v1::Event& proposal);

/// Stores the event that a new motion contains, and returns the motion's subject, such as "admit:VE". First dry-runs
/// the event as if the motion were adopted at its deadline. Fails with NOT_YET_IN_FORCE, FIELD_OUT_OF_RANGE (the event
/// needs no motion, or names another one), the dry run's error unless that error is temporary, or an error of
/// check_key_proofs().
Result<std::string> put_proposal(Context& context, const v1::MotionOpen& motion);

/// Checks whether the event is the one that an adopted motion contains. If so, marks the motion as used and returns the
/// authorization. Any participant's root key or delegate may submit such an event. Returns nullopt if the event names
/// no motion, or a motion that contains no event. Fails with NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED,
/// NO_ADOPTED_MOTION or TOO_LATE (the motion has lapsed).
Result<std::optional<Decision>> find_decision(Context& context, const EventContent& event);

}  // namespace kimberlite::ledger
