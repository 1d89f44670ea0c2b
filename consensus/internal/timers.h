// The timeouts of a view: the leader timeout, the view timeout, and their back-off while no block becomes final.
// Deadlines are plain values that are compared with the `now` of a step; there are no background timers. Not
// thread-safe.
#pragma once

#include <cstdint>
#include <optional>

#include "proto/base/types.h"

namespace kimberlite::consensus {

/// Upper limit to which back-off can raise the view timeout.
inline constexpr std::int64_t kViewTimeMaxMs = 30'000;

/// Returns `at` plus `ms`.
constexpr TimeMs later(TimeMs at, std::int64_t ms) {
  return TimeMs{at.value + ms};
}

/// The earlier of two deadlines, either of which may be absent.
constexpr std::optional<TimeMs> earlier(std::optional<TimeMs> a, std::optional<TimeMs> b) {
  if (!a || !b) return a ? a : b;
  return *a < *b ? a : b;
}

/// The message delay bound Δ from which the timeouts are computed, with back-off. It grows by 50% after each view that
/// is nullified or times out, up to a third of kViewTimeMaxMs. It is reset when a block becomes final.
class BackOff {
 public:
  explicit BackOff(std::int64_t delta_ms);
  void lengthen();
  void reset() { current_ms_ = delta_ms_; }
  [[nodiscard]] std::int64_t current_ms() const { return current_ms_; }

 private:
  std::int64_t delta_ms_;
  std::int64_t current_ms_;
};

/// The leader timeout (t_l = 2Δ) and the view timeout (t_a = 3Δ) of the current view. Both are stopped until start().
class ViewTimers {
 public:
  /// Starts the leader timer and the view timer at `now`. If `skip_leader` is true, both expire immediately.
  void start(TimeMs now, std::int64_t delta_ms, bool skip_leader);
  void stop();
  /// Shortens both running timers so that they expire no later than `deadline`.
  void cap_deadlines(TimeMs deadline);
  /// Stops the leader timer because a proposal has arrived. The view timer keeps running.
  void proposal_seen() { leader_deadline_.reset(), forward_at_.reset(); }

  [[nodiscard]] bool running() const { return view_deadline_.has_value(); }
  [[nodiscard]] bool leader_timed_out(TimeMs now) const { return leader_deadline_ && *leader_deadline_ <= now; }
  [[nodiscard]] bool view_timed_out(TimeMs now) const { return view_deadline_ && *view_deadline_ <= now; }
  /// Returns true exactly once, when half of the leader timeout has passed.
  bool consume_halfway(TimeMs now);
  /// Returns the earliest deadline after `now`.
  [[nodiscard]] std::optional<TimeMs> next_deadline(TimeMs now) const;

 private:
  std::optional<TimeMs> leader_deadline_;
  std::optional<TimeMs> view_deadline_;
  std::optional<TimeMs> forward_at_;
};

}  // namespace kimberlite::consensus
