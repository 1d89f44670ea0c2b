// BulkWindow limits the bulk data that is in transit to one peer, so that votes find the queues on the path short. The
// kernel cannot do this: TCP sends more until a router's queue overflows. The window follows the queueing delay, which
// is a receipt's round trip minus the shortest round trip of the connection, as in LEDBAT (RFC 6817). All connections
// that share a link see its delay, and so share the limit. Not thread-safe; the caller supplies the time of a steady
// clock.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>

#include "node/net/peer_network.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::net {

/// The window halves in each round trip with a longer queueing delay. Below half of this delay, it doubles.
inline constexpr std::int64_t kQueueingDelayMaxMs = 200;
/// A receiver sends a receipt once this many bytes are unconfirmed. Most single events therefore need none.
inline constexpr std::size_t kReceiptBytesMin = 512;
/// The smallest window. With 45 peers on 1 Mbit/s, all windows together then drain in 0.4 s.
inline constexpr std::size_t kWindowBytesMin = 1024;
static_assert(kWindowBytesMin >= 2 * kReceiptBytesMin, "bytes that need no receipt yet cannot block the next piece");
/// The smallest window for catch-up data. It goes to few peers at a time, and must arrive even if other users of the
/// link keep its queue long.
inline constexpr std::size_t kCatchUpWindowBytesMin = 8 * 1024;
/// The window of a new connection, and of one that has sent no bulk data for kWindowLifeMs.
/// Such a connection also measures its shortest round trip again, because its route may have changed.
inline constexpr std::size_t kWindowBytesFirst = 2 * 1024;
inline constexpr std::int64_t kWindowLifeMs = 10'000;
inline constexpr std::size_t kWindowBytesMax = kFrameBytesMax;

class BulkWindow {
 public:
  /// Returns how many more bytes may be sent now, if the window is taken to be at least `window_min` bytes.
  [[nodiscard]] std::size_t free_bytes(std::size_t window_min, TimeMs now) const;
  /// Records a piece with this many bytes of payload.
  void sent(std::size_t bytes, TimeMs now);
  /// Records the peer's receipts. Fails with MALFORMED if they confirm more than was sent.
  Result<void> confirmed(std::size_t bytes, TimeMs now);

 private:
  struct Piece {
    std::size_t bytes{};
    TimeMs sent_at;
    bool fills_window{};  // a window that is mostly unused says nothing about the link, and does not grow
  };
  [[nodiscard]] bool is_stale(TimeMs now) const;

  std::size_t window_{kWindowBytesFirst};
  std::size_t unconfirmed_{};
  std::deque<Piece> pieces_;  // the unconfirmed ones, which the window limits
  TimeMs last_sent_at_;
  std::optional<std::int64_t> shortest_ms_;
};

}  // namespace kimberlite::net
