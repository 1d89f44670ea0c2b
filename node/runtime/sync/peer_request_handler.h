// PeerRequestHandler serves peers' requests for blocks, log ranges and snapshots. Store reads run on the
// workers, one per peer at a time, so that a lagging peer cannot slow this node down. Only the core thread may use this
// class.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "node/runtime/blocks/execution.h"
#include "node/runtime/blocks/submissions.h"
#include "node/runtime/blocks/undecided_bodies.h"
#include "node/runtime/peers/peer_connections.h"
#include "node/runtime/peers/peer_inbox.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/sync/state_snapshots.h"
#include "storage/store.h"

namespace kimberlite::v1 {
class BlockBody;
}

namespace kimberlite::runtime {

/// Maximum number of queued store reads per peer. Further requests are dropped, and the peer has to retry them.
inline constexpr std::size_t kQueuedRequestsMax = 64;

/// Reads a final block's record and envelopes from the log. Returns nullopt if the block is not final in `state`.
std::optional<v1::BlockBody> final_block_in(const storage::Snapshot& state, const Digest& block);

class PeerRequestHandler {
 public:
  /// Dependencies. Every referenced object must outlive this one.
  struct Parts {
    PeerConnections& connections;
    const Execution& execution;
    const storage::Store& store;
    const StateSnapshots& snapshots;
    boost::asio::io_context& context;
    boost::asio::any_io_executor workers;
    const UndecidedBodies& bodies;
  };
  explicit PeerRequestHandler(Parts parts) : parts_(std::move(parts)) {}

  void handle(std::size_t peer, const BlockRequestFrame& request);
  void handle(std::size_t peer, const LogRangeRequestFrame& request);
  void handle(std::size_t peer, const SnapshotRequestFrame& request);
  void handle(std::size_t peer, const StateChunkRequestFrame& request);
  void handle(std::size_t peer, const EpochLinksRequestFrame& request);
  /// Serves the range requests that arrived before the local log was long enough, if it now is. Call it after each
  /// commit.
  void on_log_extended();
  void disconnected(std::size_t peer) { early_ranges_.erase(peer); }

 private:
  // A function that builds a response frame. It runs on a worker, and returns null if there is nothing to send.
  using ResponseBuilder = std::function<std::shared_ptr<const std::string>(const storage::Snapshot&)>;
  struct PendingRangeRequest {
    LogRangeRequestFrame request;
    SteadyTime received_at;
  };
  void handle(std::size_t peer, const PendingRangeRequest& pending);
  void enqueue_store_read(std::size_t peer, ResponseBuilder build_response);
  void serve_next(std::size_t peer);

  Parts parts_;
  std::map<std::size_t, std::deque<ResponseBuilder>> request_queues_;    // by peer; the first entry is running
  std::map<std::size_t, std::deque<PendingRangeRequest>> early_ranges_;  // requests beyond the end of the local log
};

}  // namespace kimberlite::runtime
