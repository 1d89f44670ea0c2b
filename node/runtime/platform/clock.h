// The runtime's two clocks: the wall clock for block timestamps, and the steady clock for timers and consensus. A
// simulation can replace both. Thread-safe.
#pragma once

#include <algorithm>
#include <chrono>

#include "proto/base/types.h"

namespace kimberlite::runtime {

/// The interface through which a simulation supplies the time.
class SimulatedTime {
 public:
  virtual ~SimulatedTime() = default;
  /// Returns the simulated steady clock's time.
  [[nodiscard]] virtual std::chrono::steady_clock::time_point steady_now() const = 0;
  /// Returns the simulated wall clock's time, in UTC milliseconds.
  [[nodiscard]] virtual TimeMs wall_now_ms() const = 0;
  /// Called where the event loop would sleep. `wait` is the time until the loop's next timer is due.
  virtual void sleeps(std::chrono::steady_clock::duration wait) = 0;
};

/// The simulation's clocks, or null to use the system's. Set it only in a single-threaded process, before any node
/// starts.
inline SimulatedTime* simulated_time = nullptr;

/// A std::chrono clock that reads the simulated steady clock if there is one, and the system's otherwise.
struct NodeClock {
  using duration = std::chrono::steady_clock::duration;
  using rep = duration::rep;
  using period = duration::period;
  using time_point = std::chrono::steady_clock::time_point;
  static constexpr bool is_steady = true;

  static time_point now() {
    return simulated_time == nullptr ? std::chrono::steady_clock::now() : simulated_time->steady_now();
  }
};

/// Returns the wall clock time, in UTC milliseconds.
inline TimeMs wall_now_ms() {
  if (simulated_time != nullptr) return simulated_time->wall_now_ms();
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return TimeMs{std::chrono::duration_cast<std::chrono::milliseconds>(now).count()};
}

/// Returns the time by which anything may be deleted because of its age. A quorum has agreed on the time of the last
/// final block, so one machine's clock cannot advance this.
inline TimeMs deletion_time(TimeMs last_block_time) {
  return std::min(wall_now_ms(), last_block_time);
}

/// Returns the time with which to date a new record, so that a clock that is behind cannot make it look old.
inline TimeMs recording_time(TimeMs last_block_time) {
  return std::max(wall_now_ms(), last_block_time);
}

/// Returns the steady clock's time in milliseconds. It never decreases, and its origin is arbitrary.
inline TimeMs steady_now_ms() {
  return TimeMs{std::chrono::duration_cast<std::chrono::milliseconds>(NodeClock::now().time_since_epoch()).count()};
}

/// Converts a value from steady_now_ms() to a time point.
inline std::chrono::steady_clock::time_point to_steady(TimeMs time) {
  return std::chrono::steady_clock::time_point(std::chrono::milliseconds(time.value));
}

}  // namespace kimberlite::runtime
