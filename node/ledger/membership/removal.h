// Ends the `removal` measures on a participant when it is readmitted. Thread-safe: no state.
#pragma once

#include <string>

#include "node/ledger/context.h"

namespace kimberlite::ledger {

/// Ends all active measures of the kind `removal` on the participant, and records the text `decision` as the reason.
void end_removal(Context& context, const std::string& participant, const std::string& decision);

}  // namespace kimberlite::ledger
