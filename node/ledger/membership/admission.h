// Builds the records of a newly admitted participant. The current and the legacy handler of `participant.admit` share
// these functions. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"

namespace kimberlite::v1 {
class ParticipantAdmit;
}

namespace kimberlite::ledger {

/// Returns the record of a participant that is admitted now, without earlier membership periods or a receipt policy.
v1::ParticipantRecord admitted_participant(const Context& context, const v1::ParticipantAdmit& event);
/// Copies the membership periods of `before` to the participant's new record. The current period continues if the
/// participant was listed as not connected, and has not left.
void continue_membership(v1::ParticipantRecord& record, const v1::ParticipantRecord& before);
/// Returns the validator entry for the new participant's node. REQUIRES: the event has a node key.
v1::ValidatorEntry node_of(const v1::ParticipantAdmit& event);

}  // namespace kimberlite::ledger
