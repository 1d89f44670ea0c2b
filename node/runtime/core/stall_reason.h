// Explains why the network is not finalizing blocks, for status pages. Thread-safe.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "consensus/replica.h"
#include "proto/validators/validator_set.h"

namespace kimberlite::runtime {

/// This node's view of the network's health.
struct NetworkView {
  /// The validators that cannot vote now, possibly including this node. Each entry has the participant and the reason,
  /// if known.
  std::vector<std::pair<std::string, std::string>> offline;
  std::int64_t clock_ahead_ms{};  ///< the local clock's offset from the median; negative if behind
  bool catching_up{};             ///< true if this node is behind the other validators
  bool stalled{};                 ///< true if work is pending and no block has become final for a long time
  bool is_key_unlisted{};  ///< true if the local log has this node's key neither as a validator nor as a candidate
};

/// Returns the reason why no block can become final, or an empty string if the network can make progress.
std::string stall_reason(const NetworkView& reach, const ValidatorSet& validators,
                         const consensus::ReplicaStatus& replica);

}  // namespace kimberlite::runtime
