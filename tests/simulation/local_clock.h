// The monotonic clock of one simulated node. It starts at an arbitrary value, may run fast or slow, and may jump
// forward (as after a suspend). It never goes backward, as the replica's contract requires. Not thread-safe.
#pragma once

#include <cstdint>

#include "proto/base/types.h"

namespace kimberlite::simulation {

class LocalClock {
 public:
  explicit LocalClock(std::int64_t start_ms) : local_base_ms_(start_ms) {}

  /// Returns the clock's reading at world time `world_ms`.
  [[nodiscard]] TimeMs at(std::int64_t world_ms) const {
    return TimeMs{local_base_ms_ + (world_ms - world_base_ms_) * rate_per_mille_ / kTrueRate};
  }
  /// Returns the world milliseconds from `world_ms` until the clock reaches `local`, or 0 if it already has.
  [[nodiscard]] std::int64_t world_ms_until(TimeMs local, std::int64_t world_ms) const {
    const std::int64_t numerator = (local.value - local_base_ms_) * kTrueRate;
    const std::int64_t due_ms = world_base_ms_ + (numerator + rate_per_mille_ - 1) / rate_per_mille_;
    return due_ms > world_ms ? due_ms - world_ms : 0;
  }
  void jump(std::int64_t ahead_ms) { local_base_ms_ += ahead_ms; }
  /// Makes the clock advance by `per_mille` ms per 1,000 ms of world time. REQUIRES: per_mille > 0.
  void set_rate(std::int64_t per_mille, std::int64_t world_ms) {
    local_base_ms_ = at(world_ms).value;
    world_base_ms_ = world_ms;
    rate_per_mille_ = per_mille;
  }

  static constexpr std::int64_t kTrueRate = 1000;

 private:
  std::int64_t local_base_ms_;
  std::int64_t world_base_ms_ = 0;
  std::int64_t rate_per_mille_ = kTrueRate;
};

}  // namespace kimberlite::simulation
