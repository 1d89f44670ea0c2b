// Builds the records of a newly admitted participant. The current and the legacy handler of `participant.admit` share
// these functions. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "node/ledger/lookups/origin_set.h"

namespace kimberlite::v1 {
class ParticipantAdmit;
}

namespace kimberlite::ledger {

/// Returns the record of a participant that is admitted now, without earlier membership periods or a receipt policy.
v1::ParticipantRecord admitted_participant(const Context& context, const v1::ParticipantAdmit& event);
/// Copies the membership periods of `before` to the participant's new record. The current period continues if the
/// participant was listed as not connected, and has not left.
void continue_membership(v1::ParticipantRecord& record, const v1::ParticipantRecord& before);
/// Returns the origins that the admission declares for one of its lots.
OriginSet declared_origins(const v1::ParticipantAdmit& event, const v1::OpeningStock& stock);
/// Copies what a participant that has returned to paper must not lose when it is listed or admitted again.
void keep_ledger_history(v1::ParticipantRecord& record, const v1::ParticipantRecord& before);
/// Returns the validator entry for the new participant's node. REQUIRES: the event has a node key.
v1::ValidatorEntry node_of(const v1::ParticipantAdmit& event);

}  // namespace kimberlite::ledger
