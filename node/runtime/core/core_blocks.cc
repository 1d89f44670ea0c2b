// Core's functions for building, storing and fetching blocks.
#include <utility>

#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/core/core.h"

namespace kimberlite::runtime {

void Core::build(const consensus::BuildRequest& request) {
  if (proposals_.build(request, heartbeat_due_)) update_work();
}

// Persists a newly executed block's body, and notifies consensus once it is durable.
void Core::block_executed(const ExecutedPtr& block) {
  bodies_.persist(block, [this, ref = block->ref()] { step(consensus::BodyReady{ref}); });
}

// Retries the proposals and fetched blocks that were waiting for a parent or for envelopes.
void Core::retry_waiting() {
  proposals_.retry();
  if (body_fetch_.execute_waiting()) retry_waiting();
}

void Core::fetch(const consensus::FetchBlock& request) {
  if (body_fetch_.fetch(request)) retry_waiting();
}

void Core::on_body(std::size_t peer, BlockFrame body) {
  if (catch_up_->on_block(body)) body_fetch_.prefer_peer(peer);
  if (body_fetch_.on_body(peer, std::move(body))) retry_waiting();
}

void Core::request_range(std::size_t peer, LogIndex first, std::uint64_t count, LogSize target) {
  v1::PeerMessage message;
  message.mutable_log_range_request()->set_first_index(first.value);
  message.mutable_log_range_request()->set_target_size(target.value);
  message.mutable_log_range_request()->set_count(count);
  connections_.send(peer, net::Priority::kProposal, message);
}

// Drops the proposals, fetches and bodies that the last commit made obsolete.
void Core::forget_decided() {
  proposals_.forget_decided();
  body_fetch_.forget_decided();
  bodies_.forget_decided();
}

}  // namespace kimberlite::runtime
