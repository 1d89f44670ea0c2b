// The outgoing frames for one peer, in one queue per priority, each with a byte limit (peer_network.h). A full vote,
// proposal or envelope queue drops its oldest frame. A catch-up frame that does not fit is refused instead, so that a
// log range in transit has no gaps.
//
// With Protocol::kPaced, bulk frames leave in pieces, as fast as BulkWindow allows, and other frames overtake them. The
// two bulk queues take turns. Any other frame is completed once it has been started. Not thread-safe: PeerLink guards
// it with its lock.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_set>

#include "node/net/bulk_window.h"
#include "node/net/frame.h"
#include "node/net/peer_network.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::net {

/// Shorter payloads are queued even if an equal one is waiting. Their copies cost nearly nothing, and a report of a
/// state that changes and changes back (Standing) must arrive in order.
inline constexpr std::size_t kMergedPayloadBytesMin = 8;

class SendQueue {
 public:
  /// Drops all frames, including partly written ones, and prepares for a new connection. Keeps the drop counters.
  void reset(Protocol protocol);
  /// Queues a payload, unless an equal one of this priority has not been written completely. A payload larger than
  /// kFrameBytesMax is dropped and counted. REQUIRES: the payload is not empty.
  void push(Priority priority, std::shared_ptr<const std::string> payload);
  /// Appends segments to `out` until it holds about `out_bytes_max` bytes or nothing more may be sent. Frames are taken
  /// by priority, and in order within a priority. A long frame is split across calls. `now` is from a steady clock.
  void fill(std::string& out, std::size_t out_bytes_max, TimeMs now);
  /// Records what arrived from the peer. Call fill() afterwards, because a receipt may be due or the window may have
  /// free bytes again. Fails like BulkWindow::confirmed().
  Result<void> on_flow(const FlowReport& report, TimeMs now);

  /// Returns the payload bytes of a priority that have not been written yet.
  [[nodiscard]] std::size_t bytes(Priority priority) const { return lanes_[index(priority)].bytes; }
  /// Returns the total number of dropped or refused frames of a priority.
  [[nodiscard]] std::uint64_t dropped(Priority priority) const { return lanes_[index(priority)].dropped; }
  /// Returns the byte limit of a priority's queue.
  static std::size_t bytes_max(Priority priority);

 private:
  using Payload = std::shared_ptr<const std::string>;
  struct Lane {
    std::deque<Payload> frames;
    Payload started;                                // the partly written frame, or null
    std::size_t written{};                          // the payload bytes of `started` that have been written
    std::unordered_set<std::string_view> contents;  // of `frames` and `started`; never iterated
    std::size_t bytes{};
    std::uint64_t dropped{};

    /// Returns the bytes that the next frame has left. Starts that frame if necessary. REQUIRES: `bytes` is not 0.
    std::size_t start();
    void write(std::string& out, std::size_t count);
  };

  static constexpr std::size_t index(Priority priority) { return static_cast<std::size_t>(priority); }
  void append_receipt(std::string& out);
  /// Returns false if the window is too full for a piece.
  bool append_piece(std::string& out, std::size_t bytes_max, TimeMs now);

  Protocol protocol_{Protocol::kWholeFrames};
  std::array<Lane, kPriorities> lanes_;
  std::optional<Priority> unfinished_;  // the lane whose frame is being written whole, which nothing may interrupt
  Priority last_piece_{Priority::kCatchUp};
  BulkWindow window_;
  std::size_t receipt_bytes_{};  // received from the peer, and not confirmed yet
};

}  // namespace kimberlite::net
