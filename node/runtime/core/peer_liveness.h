// Decides when a connected peer is probed, and when it counts as hung. An open connection proves nothing, because the
// kernel keeps it open for a stopped process. The class counts checks instead of reading a clock, so a pause of this
// node does not count against its peers. Not thread-safe.
#pragma once

#include <cstdint>

namespace kimberlite::runtime {

/// A silent peer is probed once per this many checks.
inline constexpr std::uint64_t kProbeEveryChecks = 5;
/// A peer counts as hung after this many consecutive checks without a frame from it.
inline constexpr std::uint64_t kHungAfterChecks = 15;

class PeerLiveness {
 public:
  /// Records one check. `frames_received` is the total number of frames from this peer. A check without new frames
  /// counts against the peer only if `must_respond` is true. Returns true if the caller should send a probe now.
  bool check(std::uint64_t frames_received, bool must_respond) {
    silent_checks_ = must_respond && frames_received == frames_received_ ? silent_checks_ + 1 : 0;
    frames_received_ = frames_received;
    return silent_checks_ > 0 && silent_checks_ % kProbeEveryChecks == 0;
  }
  [[nodiscard]] bool is_hung() const { return silent_checks_ >= kHungAfterChecks; }

 private:
  std::uint64_t frames_received_{};
  std::uint64_t silent_checks_{};
};

}  // namespace kimberlite::runtime
