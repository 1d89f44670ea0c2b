#include "node/runtime/sync/peer_request_handler.h"

#include <boost/asio/post.hpp>
#include <chrono>
#include <utility>

#include "kimberlite/v1/peer.pb.h"
#include "node/ledger/voting_set.h"
#include "node/runtime/peers/codec.h"
#include "node/runtime/peers/range_response.h"
#include "node/runtime/sync/fetch_pacer.h"
#include "node/runtime/sync/range_fetch.h"
#include "proto/base/assert.h"
#include "proto/log/block.h"
#include "proto/messages/envelope.h"

namespace kimberlite::runtime {
namespace {

std::shared_ptr<const std::string> final_block_response(const storage::Snapshot& state, const Digest& block) {
  auto body = final_block_in(state, block);
  if (!body) return nullptr;
  v1::PeerMessage message;
  *message.mutable_block() = *std::move(body);
  return frame_of(message);
}

std::shared_ptr<const std::string> stored_block_response(const std::string& body) {
  v1::PeerMessage message;
  KIMBERLITE_ASSERT(message.mutable_block()->ParseFromString(body), "a stored block body can be parsed");
  return frame_of(message);
}

// Wraps a serialised response in a frame. Returns null if the response is empty.
std::shared_ptr<const std::string> frame_or_null(std::string response) {
  return response.empty() ? nullptr : std::make_shared<const std::string>(std::move(response));
}

// Returns the block that closed the epoch before the newest one, which is the last that a departed peer may have.
std::optional<BlockHeader> last_block_of_previous_epoch(const storage::Snapshot& state) {
  const auto link = state.epoch_link(Epoch{ledger::voting_set(state).epoch.value - 1});
  const auto height = link ? state.height_of(finalization_of_link(*link).block) : std::nullopt;
  const auto record = height ? state.record_leaf(*height) : std::nullopt;
  const auto header = record ? decode_block_leaf(*record) : std::unexpected(Error{});
  return header ? std::optional(*header) : std::nullopt;
}

}  // namespace

std::optional<v1::BlockBody> final_block_in(const storage::Snapshot& state, const Digest& block) {
  const auto height = state.height_of(block);
  const auto record = height ? state.record_leaf(*height) : std::nullopt;
  const auto header = record ? decode_block_leaf(*record) : std::unexpected(Error{});
  if (!header) return std::nullopt;
  const auto leaves = state.leaves(header->first_index, header->count, kBlockBytesMax * 2);
  if (!leaves || leaves->size() != header->count) return std::nullopt;
  v1::BlockBody body;
  body.set_record_leaf(*record);
  for (const auto& leaf : *leaves) {
    auto signed_bytes = decode_accepted_leaf(leaf);
    if (!signed_bytes) return std::nullopt;
    body.add_envelopes(*std::move(signed_bytes));
  }
  return body;
}

void PeerRequestHandler::handle(std::size_t peer, const BlockRequestFrame& request) {
  if (parts_.connections.has_departed(peer)) {
    const storage::Snapshot& final_state = parts_.execution.final_state();
    const auto last = last_block_of_previous_epoch(final_state);
    if (const auto height = final_state.height_of(request.digest); last && height && *height <= last->height)
      enqueue_store_read(peer, [request](const auto& state) { return final_block_response(state, request.digest); });
    return;
  }
  const auto block = parts_.execution.find(request.digest);
  if (!block) {
    const auto height = parts_.bodies.height_of(request.digest);
    return enqueue_store_read(peer, [&store = parts_.store, request, height](const auto& state) {
      const auto stored = height ? store.body(*height, request.digest) : std::nullopt;
      return stored ? stored_block_response(*stored) : final_block_response(state, request.digest);
    });
  }
  if (parts_.connections.network().backlog(peer, net::Priority::kCatchUp) > net::kCatchUpQueueBytesMax / 2) return;
  v1::PeerMessage message;
  auto& body = *message.mutable_block();
  body.set_record_leaf(block->record_leaf);
  for (const auto& envelope : block->envelopes) body.add_envelopes(envelope->signed_bytes());
  parts_.connections.send(peer, net::Priority::kCatchUp, message);
}

void PeerRequestHandler::handle(std::size_t peer, const LogRangeRequestFrame& request) {
  handle(peer, PendingRangeRequest{request, NodeClock::now()});
}

// A peer may learn of a finalization before this node has stored the block, and so request a range beyond the local
// log. Hold such a request until the log is long enough. Dropping it would cost the peer a full timeout and make it
// avoid this node.
void PeerRequestHandler::handle(std::size_t peer, const PendingRangeRequest& pending) {
  if (parts_.connections.has_departed(peer))
    if (const auto last = last_block_of_previous_epoch(parts_.execution.final_state());
        !last || pending.request.target > last->log_size())
      return;
  if (pending.request.target > parts_.execution.final_state().tip().log_size) {
    auto& early = early_ranges_[peer];
    if (early.size() == kSegmentsPerPeerMax) early.pop_front();
    early.push_back(pending);
    return;
  }
  enqueue_store_read(peer, [request = pending.request](const auto& state) {
    return frame_or_null(build_range_response(state, request));
  });
}

// Requests older than the minimum timeout are dropped, because the peer has probably retried elsewhere.
void PeerRequestHandler::on_log_extended() {
  const SteadyTime oldest = NodeClock::now() - std::chrono::milliseconds(kResponseTimeoutMinMs);
  for (const auto& [peer, queue] : std::exchange(early_ranges_, {})) {
    for (const auto& pending : queue)
      if (pending.received_at >= oldest) handle(peer, pending);
  }
}

void PeerRequestHandler::handle(std::size_t peer, const SnapshotRequestFrame& /*request*/) {
  if (parts_.connections.has_departed(peer)) return;
  enqueue_store_read(peer, [&snapshots = parts_.snapshots](const auto&) { return frame_or_null(snapshots.offer()); });
}

void PeerRequestHandler::handle(std::size_t peer, const StateChunkRequestFrame& request) {
  if (parts_.connections.has_departed(peer)) return;
  enqueue_store_read(peer, [&snapshots = parts_.snapshots, request](const auto&) {
    return frame_or_null(snapshots.chunk(request.height, request.chunk));
  });
}

void PeerRequestHandler::handle(std::size_t peer, const EpochLinksRequestFrame& request) {
  enqueue_store_read(peer, [&snapshots = parts_.snapshots, request](const auto&) {
    return frame_or_null(snapshots.epoch_links(request.first));
  });
}

void PeerRequestHandler::enqueue_store_read(std::size_t peer, ResponseBuilder build_response) {
  auto& queue = request_queues_[peer];
  if (queue.size() >= kQueuedRequestsMax) return;
  queue.push_back(std::move(build_response));
  if (queue.size() == 1) serve_next(peer);
}

void PeerRequestHandler::serve_next(std::size_t peer) {
  boost::asio::post(parts_.workers, [this, peer, build_response = request_queues_.at(peer).front(),
                                     &network = parts_.connections.network(), snapshot = parts_.store.snapshot(),
                                     &core = parts_.context] {
    // Skip the store read if the peer is not draining its send queue.
    if (network.backlog(peer, net::Priority::kCatchUp) <= net::kCatchUpQueueBytesMax / 2) {
      if (auto message = build_response(*snapshot)) network.send(peer, net::Priority::kCatchUp, std::move(message));
    }
    boost::asio::post(core, [this, peer] {
      auto& queue = request_queues_.at(peer);
      queue.pop_front();
      if (queue.empty())
        request_queues_.erase(peer);
      else
        serve_next(peer);
    });
  });
}

}  // namespace kimberlite::runtime
