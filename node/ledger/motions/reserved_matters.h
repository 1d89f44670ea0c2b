// Reserved matters: the decisions that can take something from a participant. They always need the written quorum and
// the full time for objections, so that a meeting cannot take them while others are absent. Thread-safe: no state.
#pragma once

#include "node/ledger/transaction.h"

namespace kimberlite::v1 {
class Event;
}

namespace kimberlite::ledger {

/// Returns true if a motion that contains `event` is a reserved matter. That holds for every event except the selection
/// of a Vice-Chair, a review mission, the renewal of a measure, and decisions on exports that observers monitor.
bool is_reserved_matter(const Transaction& transaction, const v1::Event& event);

}  // namespace kimberlite::ledger
