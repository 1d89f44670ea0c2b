// Predicts a node's verdict on a client's envelope. Thread-safe: pure function.
#pragma once

#include <expected>
#include <utility>

#include "node/ledger/rules.h"
#include "proto/base/types.h"

namespace kimberlite::guidance {

/// Returns the ledger's verdict on the envelope in `block`. Before `genesis_time` it refuses every envelope, as a node
/// does, even if the rules version would accept it.
inline std::expected<ledger::Applied, ledger::Refusal> dry_run(const StateReader& state, const ledger::BlockInfo& block,
                                                               TimeMs genesis_time, const OpenedEnvelope& envelope) {
  if (block.time_ms >= genesis_time) return ledger::apply_envelope(state, block, envelope);
  Error error = ledger::not_begun_error(genesis_time);
  return std::unexpected(ledger::Refusal{error.reason, 0, std::move(error.field), std::move(error.message)});
}

}  // namespace kimberlite::guidance
