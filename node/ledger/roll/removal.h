// Removal from the roll. From number 2 of the rules on it ends the participant's time on the roll, and only an
// admission brings it back. Thread-safe: no state.
#pragma once

#include <string>

#include "node/ledger/context.h"

namespace kimberlite::ledger {

/// Ends the removals that are in force on the participant, since it is admitted again by this decision.
void end_removal(Context& context, const std::string& participant, const std::string& decision);

}  // namespace kimberlite::ledger
