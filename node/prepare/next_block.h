// Predicts the time and epoch of the next block, for a dry run of an event. Thread-safe: pure function.
#pragma once

#include <algorithm>

#include "node/ledger/rules.h"
#include "proto/base/types.h"

namespace kimberlite::prepare {

/// Returns the next block's time and epoch. The time is always later than `last_block_time`, because it selects the
/// rules version. This matters on a network that replays historical data, where `ledger_time` is in the past.
inline ledger::BlockInfo next_block(TimeMs ledger_time, TimeMs last_block_time, Epoch epoch) {
  return {std::max(ledger_time, TimeMs{last_block_time.value + 1}), epoch};
}

}  // namespace kimberlite::prepare
