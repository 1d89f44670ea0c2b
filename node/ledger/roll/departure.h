// Ends the membership of a participant that withdraws, is removed or merges. Thread-safe: no state.
#pragma once

#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Ends the participant's time on the roll, and the seat of its node. REQUIRES: on_roll(code). Errors: those of the
/// voting set (validators.h).
Result<void> leave_roll(Context& context, const std::string& code, v1::RollExit how, const std::string& decision);

}  // namespace kimberlite::ledger
