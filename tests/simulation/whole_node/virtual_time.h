// Virtual time for simulated nodes. Each machine has a steady clock that may drift and jump ahead, and a wall clock
// that may be wrong. The runtime reads the clocks of the machine that is currently running. Not thread-safe.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

#include "node/runtime/platform/clock.h"
#include "tests/simulation/local_clock.h"
#include "tests/simulation/world.h"

namespace kimberlite::whole_node {

/// Unix time in milliseconds at which a simulation starts: 2026-06-01T00:00:00Z.
inline constexpr std::int64_t kWorldBeginMs = 1'780'272'000'000;

/// The largest wall clock error of a healthy machine.
inline constexpr std::int64_t kNormalClockOffsetMsMax = 400;

/// The clocks of one machine.
struct Clocks {
  simulation::LocalClock steady;
  std::int64_t wall_offset_ms{};  ///< How far the wall clock is ahead of true time.
};

class VirtualTime final : public runtime::SimulatedTime {
 public:
  /// Replaces the runtime's clocks for this object's lifetime. Only one instance may exist at a time.
  explicit VirtualTime(const simulation::World& world);
  ~VirtualTime() override;
  VirtualTime(const VirtualTime&) = delete;
  VirtualTime& operator=(const VirtualTime&) = delete;

  /// Makes the runtime read `clocks` until leave().
  void enter(const Clocks& clocks);
  /// Ends the scope of enter(). Returns the steady-clock deadline of the machine's next timer, if it set one in that
  /// scope.
  std::optional<TimeMs> leave();

  /// Returns the true UTC time, which may differ from every node's wall clock.
  [[nodiscard]] TimeMs true_wall_ms() const { return TimeMs{kWorldBeginMs + world_.now_ms()}; }

  [[nodiscard]] std::chrono::steady_clock::time_point steady_now() const override;
  [[nodiscard]] TimeMs wall_now_ms() const override;
  void sleeps(std::chrono::steady_clock::duration wait) override;

 private:
  const simulation::World& world_;
  const Clocks* clocks_{};
  std::optional<TimeMs> next_timer_;
};

}  // namespace kimberlite::whole_node
