// A simulated clock for tests with long timeouts. Not thread-safe.
#pragma once

#include <algorithm>
#include <chrono>

#include "node/runtime/platform/clock.h"

namespace kimberlite::runtime {

/// While this object exists, the steady clock jumps to the next timer instead of waiting for it. REQUIRES: no node is
/// running.
class FastForwardTime final : public SimulatedTime {
 public:
  FastForwardTime() { simulated_time = this; }
  ~FastForwardTime() override { simulated_time = nullptr; }
  FastForwardTime(const FastForwardTime&) = delete;
  FastForwardTime& operator=(const FastForwardTime&) = delete;

  [[nodiscard]] std::chrono::steady_clock::time_point steady_now() const override { return now_; }
  [[nodiscard]] TimeMs wall_now_ms() const override { return TimeMs{1}; }
  void sleeps(std::chrono::steady_clock::duration wait) override { now_ += std::max(wait, decltype(wait)::zero()); }

 private:
  std::chrono::steady_clock::time_point now_ = std::chrono::steady_clock::now();
};

}  // namespace kimberlite::runtime
