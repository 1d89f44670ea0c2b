// Ends the `removal` measures on a participant when it is readmitted. Thread-safe: no state.
#pragma once

#include <string>

#include "node/ledger/context.h"

namespace kimberlite::ledger {

/// Ends all active `removal` measures on the participant, and records `decision` as the reason.
void end_removal(Context& context, const std::string& participant, const std::string& decision);

}  // namespace kimberlite::ledger
