#include "node/net/bulk_window.h"

#include <algorithm>

namespace kimberlite::net {

bool BulkWindow::is_stale(TimeMs now) const {
  return unconfirmed_ < kReceiptBytesMin && now.value - last_sent_at_.value > kWindowLifeMs;
}

std::size_t BulkWindow::free_bytes(std::size_t window_min, TimeMs now) const {
  const std::size_t window = std::max(is_stale(now) ? kWindowBytesFirst : window_, window_min);
  return window - std::min(window, unconfirmed_);
}

void BulkWindow::sent(std::size_t bytes, TimeMs now) {
  if (is_stale(now)) {
    window_ = kWindowBytesFirst;
    shortest_ms_.reset();
  }
  last_sent_at_ = now;
  unconfirmed_ += bytes;
  pieces_.push_back({bytes, now, 2 * unconfirmed_ > window_});
}

Result<void> BulkWindow::confirmed(std::size_t bytes, TimeMs now) {
  if (bytes > unconfirmed_)
    return fail(Reason::MALFORMED, "frame.receipt", "the peer confirmed more bytes than this node has sent",
                "The peer is faulty or runs an incompatible release.");
  if (bytes == 0) return {};
  unconfirmed_ -= bytes;
  // Earlier pieces may have waited at the peer for enough bytes to follow, so only the newest gives the round trip.
  Piece newest;
  for (std::size_t left = bytes; left > 0;) {
    newest = pieces_.front();
    const std::size_t taken = std::min(left, newest.bytes);
    left -= taken;
    pieces_.front().bytes -= taken;
    if (taken == newest.bytes) pieces_.pop_front();
  }
  const std::int64_t round_trip_ms = now.value - newest.sent_at.value;
  shortest_ms_ = std::min(shortest_ms_.value_or(round_trip_ms), round_trip_ms);
  const std::int64_t delay_ms = round_trip_ms - *shortest_ms_;
  if (delay_ms > kQueueingDelayMaxMs)
    window_ = std::max(kWindowBytesMin, window_ - std::min(window_, bytes / 2));
  else if (delay_ms < kQueueingDelayMaxMs / 2 && (newest.fills_window || 2 * unconfirmed_ > window_))
    window_ = std::min(kWindowBytesMax, window_ + bytes);
  return {};
}

}  // namespace kimberlite::net
