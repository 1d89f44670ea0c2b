// Ends the membership of a participant that withdraws, is removed or merges. Thread-safe: no state.
#pragma once

#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Ends the participant's membership, and removes its node from the validator set as soon as the set allows it. Under
/// old rules versions, fails with the error of remove_validator() if the node cannot be removed at once. REQUIRES: the
/// participant is a member.
Result<void> end_membership(Context& context, const std::string& code, v1::RollExit how, const std::string& decision);

/// Removes the nodes of participants whose withdrawal has taken effect. No event marks that moment, so this runs after
/// every envelope. It reads nothing unless a withdrawal is due.
void complete_departures(Context& context);

}  // namespace kimberlite::ledger
