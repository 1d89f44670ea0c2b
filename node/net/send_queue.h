// The outgoing frames for one peer, in one queue per priority, each with a byte limit (peer_network.h). A full vote,
// proposal or envelope queue drops its oldest frame. A catch-up frame that does not fit is refused instead, so that a
// log range in transit has no gaps. A partly written frame is always completed first. Not thread-safe: PeerLink guards
// it with its lock.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <string>

#include "node/net/peer_network.h"

namespace kimberlite::net {

class SendQueue {
 public:
  /// Queues a payload. A payload larger than kFrameBytesMax is dropped and counted. REQUIRES: the payload is not empty.
  void push(Priority priority, std::shared_ptr<const std::string> payload);
  /// Appends framed bytes to `out` until it holds `out_bytes_max` bytes or the queues are empty. Frames are taken by
  /// priority, and in order within a priority. A long frame is split across calls.
  void fill(std::string& out, std::size_t out_bytes_max);
  /// Drops all frames, including a partly written one. Keeps the drop counters.
  void clear();

  /// Returns the queued payload bytes of a priority, excluding a partly written frame.
  [[nodiscard]] std::size_t bytes(Priority priority) const { return lanes_[index(priority)].bytes; }
  /// Returns the total number of dropped or refused frames of a priority.
  [[nodiscard]] std::uint64_t dropped(Priority priority) const { return lanes_[index(priority)].dropped; }
  /// Returns the byte limit of a priority's queue.
  static std::size_t bytes_max(Priority priority);

 private:
  struct Lane {
    std::deque<std::shared_ptr<const std::string>> frames;
    std::size_t bytes{};
    std::uint64_t dropped{};
  };

  static constexpr std::size_t index(Priority priority) { return static_cast<std::size_t>(priority); }
  bool take_next();

  std::array<Lane, kPriorities> lanes_;
  // The partly written frame, or null. Its header and its first `current_offset_` payload bytes have been written.
  std::shared_ptr<const std::string> current_;
  std::size_t current_offset_{};
};

}  // namespace kimberlite::net
