// Decides how many envelopes a client has outstanding. Envelopes beyond what the links between the nodes can carry only
// wait in queues, where they delay other offices' events. Deterministic: the caller supplies the times. Not
// thread-safe.
#pragma once

#include <chrono>
#include <cstddef>

namespace kimberlite::cli {

inline constexpr std::size_t kSubmitWindowMin = 8;
inline constexpr std::size_t kSubmitWindowStart = 32;
/// Maximum number of envelopes in flight. A node allows twice as many concurrent calls on one connection.
inline constexpr std::size_t kInFlightMax = 512;

/// An envelope's delay is how much longer it took than the quickest one, so that distance alone causes none. The window
/// grows below the first limit, and shrinks above the second, which exceeds the wait for one silent leader.
inline constexpr std::chrono::seconds kQuickDelayMax{2};
inline constexpr std::chrono::seconds kSlowDelayMin{4};

/// Envelopes that were sent before the window last shrank neither grow nor halve it, because they describe its earlier
/// size.
class SubmitWindow {
 public:
  using Time = std::chrono::steady_clock::time_point;

  /// Returns how many envelopes may be outstanding, from kSubmitWindowMin to kInFlightMax.
  [[nodiscard]] std::size_t size() const { return size_; }
  /// Records how many envelopes are outstanding. The window grows to at most twice the highest such number.
  void on_sent(std::size_t outstanding);
  /// Adds one to the window if the envelope was quick, which doubles it with each round trip. Halves it if the envelope
  /// was slow.
  void on_final(Time sent, Time now);
  /// Halves the window, because the envelope was slow or a node was too busy to admit it.
  void on_congestion(Time sent, Time now);
  /// Shrinks the window to its minimum, because an envelope had no verdict within a whole timeout.
  void on_timeout(Time now);

 private:
  std::size_t size_ = kSubmitWindowStart;
  std::size_t outstanding_max_ = 0;
  Time::duration quickest_ = Time::duration::max();
  Time shrunk_ = Time::min();
};

}  // namespace kimberlite::cli
