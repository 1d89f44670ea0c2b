// The leader schedule: the epoch's validators in shuffled order. The shuffle's seed is the digest of the previous
// epoch's last block, which no single validator can choose. The order is part of the protocol, so every replica must
// compute the same one. Thread-safe: immutable.
#pragma once

#include <cstddef>
#include <vector>

#include "consensus/types.h"

namespace kimberlite::consensus {

class LeaderOrder {
 public:
  /// Shuffles with Fisher-Yates, from the last position down to the second. Each position draws a uniform index from a
  /// stream of 32-bit big-endian words. The stream is the concatenation of the tagged digests ("kimberlite/v1/leaders")
  /// of seed || counter (8 bytes, big-endian). Words that would bias the draw are skipped. REQUIRES: validators > 0.
  LeaderOrder(const Digest& seed, std::size_t validators);

  /// Returns the leader of a view. Leaders take turns in the shuffled order.
  [[nodiscard]] ValidatorIndex leader(View view) const { return order_[view.value % order_.size()]; }
  [[nodiscard]] const std::vector<ValidatorIndex>& order() const { return order_; }

 private:
  std::vector<ValidatorIndex> order_;
};

}  // namespace kimberlite::consensus
