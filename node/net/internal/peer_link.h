// The part of a peer's state that all threads share: its send queue and the counters for status and metrics.
// Thread-safe.
//
// Invariant: while frames are queued on an open link, the network thread is about to call fill(). The caller of push()
// has woken that thread, a write is in flight, or the peer owes a receipt; each continues with fill(). A burst of
// messages therefore wakes the thread only once.
#pragma once

#include <cstddef>
#include <memory>
#include <mutex>
#include <string>

#include "node/net/peer_network.h"
#include "node/net/send_queue.h"

namespace kimberlite::net {

class PeerLink {
 public:
  /// Queues a message if the peer is connected. Returns true if the caller must wake the network thread to start
  /// writing.
  [[nodiscard]] bool push(Priority priority, std::shared_ptr<const std::string> message);
  /// Appends up to about `bytes_max` queued bytes to `out`. If there are none, the link becomes idle, and the next
  /// push() tells its caller to wake the network thread.
  void fill(std::string& out, std::size_t bytes_max);
  /// See SendQueue::on_flow().
  Result<void> on_flow(const FlowReport& report);

  /// Marks the peer as configured and records its participant, key and address.
  void configure(const PeerAddress& peer);
  /// Marks the peer as removed from the peer list.
  void unconfigure();
  /// Marks the peer as connected, so that push() accepts messages.
  void open(Protocol protocol);
  /// Marks the peer as disconnected and drops all queued messages.
  void close(const std::string& why);
  /// Records the error of a failed connection attempt.
  void note_error(const std::string& why);
  /// Counts a received frame of this size.
  void note_received(std::size_t bytes);
  void note_punishment();

  [[nodiscard]] PeerState state() const;
  [[nodiscard]] std::size_t backlog(Priority priority) const;

 private:
  mutable std::mutex mutex_;
  SendQueue queue_;
  PeerState state_;  // push() accepts messages only while `state_.connected` is set
  bool fetch_due_{};
};

}  // namespace kimberlite::net
