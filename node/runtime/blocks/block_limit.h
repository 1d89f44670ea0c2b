// BlockLimit chooses how many envelopes this node puts into a block. A proposal has 34 bytes for each, and a full one
// would take longer than any view timeout on a thin link. The limit therefore follows the rate at which recent blocks
// arrived. It binds only the leader; validators accept any block up to kBlockEnvelopesMax. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>

#include "proto/base/types.h"

namespace kimberlite::runtime {

/// The limit after a pause. Such a proposal reaches 45 peers in less than a second at 1 Mbit/s.
inline constexpr std::size_t kBlockLimitMin = 64;

class BlockLimit {
 public:
  /// `delta_ms` is the network's bound on message delay.
  explicit BlockLimit(std::int64_t delta_ms) : delta_ms_(delta_ms) {}

  /// Records that a new block with this many envelopes was executed. `now` is from a steady clock.
  void on_block(std::size_t envelopes, TimeMs now);
  /// Returns the limit for the next block, between kBlockLimitMin and kBlockEnvelopesMax.
  [[nodiscard]] std::size_t envelopes_max(TimeMs now) const;

 private:
  std::int64_t delta_ms_;
  std::size_t limit_{kBlockLimitMin};
  TimeMs last_block_at_;
};

}  // namespace kimberlite::runtime
