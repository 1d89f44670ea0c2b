// Sends files to the peers that request them. It serves few peers at a time, so that each of them soon has a whole file
// and can pass it on. The number of copies then multiplies in each round, instead of all peers sharing one uplink. Not
// thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>

#include "node/runtime/documents/file_io.h"
#include "node/runtime/documents/peer_channel.h"
#include "node/runtime/documents/rate_limiter.h"

namespace kimberlite::runtime::documents {

/// The number of peers that are served at the same time.
inline constexpr std::size_t kReceiversMax = 2;
/// The number of pieces that a peer may request before it has received the first of them.
inline constexpr std::size_t kPiecesInFlightMax = 4;
/// A peer loses its slot if it gets no piece for this long while its link is free.
inline constexpr std::int64_t kReceiverIdleMs = 10'000;
/// The longest time that a link may be busy before the next piece. A piece takes this long at 1 kB/s.
inline constexpr std::int64_t kPieceMsMax = 64'000;
/// A peer keeps its slot for at least this many pieces, so that each turn makes progress however thin the link is.
inline constexpr std::size_t kPiecesPerTurnMin = 8;

class FileSender {
 public:
  struct Parts {
    PeerChannel& channel;
    std::uint64_t bytes_per_second;
    /// Opens a file that peers may have. Returns null if there is none.
    std::function<std::unique_ptr<FileReader>(const DocumentId&)> open;
    /// Called when a file turns out to be damaged.
    std::function<void(const DocumentId&, const FileReader&)> damaged;
  };
  explicit FileSender(Parts parts) : parts_(std::move(parts)), rate_(parts_.bytes_per_second) {}

  /// Queues the piece at `offset`, or responds that the file is absent or that this node is busy. `now` is the steady
  /// clock's time, here and below.
  void on_request(std::size_t peer, const DocumentId& id, std::uint64_t offset, TimeMs now);
  void disconnected(std::size_t peer) { transfers_.erase(peer); }
  /// Stops sending a document that is no longer listed.
  void cancel(const DocumentId& id);
  /// Sends the queued pieces that the rate limit allows.
  void tick(TimeMs now);
  [[nodiscard]] bool is_busy() const { return !transfers_.empty(); }

 private:
  struct Transfer {
    DocumentId id;
    std::unique_ptr<FileReader> file;
    TimeMs last_progress;
    TimeMs protected_until;  // after this time, another peer's request takes the slot
    std::size_t pieces_sent{};
    TimeMs link_busy_at = {};  // the last time that data was waiting for the peer's link
    std::deque<std::uint64_t> offsets = {};
  };

  bool free_slot(TimeMs now);
  void send_busy(std::size_t peer, const DocumentId& id);
  bool send_piece(std::size_t peer, Transfer& transfer, TimeMs now);

  Parts parts_;
  RateLimiter rate_;
  std::map<std::size_t, Transfer> transfers_;  // by peer
};

}  // namespace kimberlite::runtime::documents
