// Admission to the roll by an adopted motion, as it is from number 2 of the rules on: the new participant gets all that
// it needs to trade, and one that left comes back. participant.cc has that of number 1. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"

namespace kimberlite::v1 {
class ParticipantAdmit;
}

namespace kimberlite::ledger {

/// The record of a participant that is admitted now, without its past and its receipt policy.
v1::ParticipantRecord admitted_participant(const Context& context, const v1::ParticipantAdmit& event);
/// The node that it brings. REQUIRES: it brings one.
v1::ValidatorEntry node_of(const v1::ParticipantAdmit& event);

}  // namespace kimberlite::ledger
