// Predicts the time and epoch of the next block, for a dry run of an event. Thread-safe: pure function.
#pragma once

#include <algorithm>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/rules.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/ledger/transaction.h"
#include "proto/base/types.h"

namespace kimberlite::prepare {

/// Returns the next block's time and epoch. The time is always later than `last_block_time`, because it selects the
/// rules version. This matters on a network that replays historical data, where `ledger_time` is in the past.
inline ledger::BlockInfo next_block(TimeMs ledger_time, TimeMs last_block_time, Epoch epoch) {
  return {std::max(ledger_time, TimeMs{last_block_time.value + 1}), epoch};
}

/// Does the same without a node's status. REQUIRES: the genesis state is applied.
inline ledger::BlockInfo next_block(const StateReader& state, TimeMs ledger_time) {
  const auto validators = ledger::Transaction(state).find<v1::ValidatorsRecord>();
  return next_block(ledger_time, TimeMs{ledger::newest_rules(state).block_ms()},
                    Epoch{validators ? validators->epoch() : 0});
}

}  // namespace kimberlite::prepare
