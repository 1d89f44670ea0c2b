#include "node/runtime/core/gossip.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <chrono>

#include "kimberlite/v1/peer.pb.h"
#include "node/net/peer_network.h"
#include "node/runtime/blocks/execution.h"
#include "node/runtime/peers/peer_inbox.h"

namespace kimberlite::runtime {
namespace {

constexpr std::chrono::milliseconds kGossipInterval{kGossipIntervalMs};
// While envelopes wait, the links are checked at intervals of this fraction of the time since the last batch.
constexpr int kLinkChecksPerBatch = 16;
// A peer's request is ignored while this many envelopes may still be in its send queue.
constexpr std::size_t kQueuedEnvelopesMax = 4 * kBlockEnvelopesMax;

}  // namespace

void Gossip::Peer::add(EnvelopePtr envelope) {
  if (!queued.contains(envelope->id()) && waiting_ids.insert(envelope->id()).second)
    waiting.push_back(std::move(envelope));
}

void Gossip::add_known(EnvelopePtr envelope) {
  if (!parts_.votes() && !parts_.pool.is_own(envelope->id())) add(std::move(envelope));
}

void Gossip::seen_at_peer(const Digest& id) {
  if (!held_.empty() && parts_.votes()) parts_.pool.release(id);
}

void Gossip::add(EnvelopePtr envelope) {
  parts_.pool.hold(envelope->id());
  auto& queue = held_[envelope->key()];
  queue.push_back({std::move(envelope), NodeClock::now(), ++arrivals_});
  schedule(last_run_at_ + kGossipInterval);
}

bool Gossip::is_backlogged(const PublicKey& signer) const {
  const auto queue = held_.find(signer);
  return queue != held_.end() && queue->second.size() >= kBacklogEnvelopesMax &&
         NodeClock::now() - queue->second.front().since >= std::chrono::milliseconds(kBacklogWaitMaxMs);
}

void Gossip::connected(std::size_t peer) {
  Peer& state = peers_.insert_or_assign(peer, Peer{}).first->second;
  for (auto& envelope : parts_.pool.released()) state.add(std::move(envelope));
  offer(peer);
  if (!state.waiting.empty()) schedule(last_run_at_ + kGossipInterval);
}

void Gossip::offer(std::size_t peer) {
  const auto found = peers_.find(peer);
  if (found == peers_.end()) return;
  forget_sent(peer, found->second);
  std::vector<Digest> ids;
  std::size_t bytes = 0;
  for (const auto& envelope : parts_.pool.unblocked(kOfferedIdsMax)) {
    if (bytes >= kOfferBytesMax) break;
    if (found->second.queued.contains(envelope->id()) || found->second.waiting_ids.contains(envelope->id())) continue;
    ids.push_back(envelope->id());
    bytes += envelope->signed_bytes().size();
  }
  if (ids.empty()) return;
  v1::PeerMessage message;
  for (const Digest& id : ids) message.mutable_envelope_offer()->add_ids(std::string(id.view()));
  parts_.connections.send(peer, net::Priority::kProposal, message);
}

void Gossip::respond(std::size_t peer, const std::vector<Digest>& ids) {
  const auto found = peers_.find(peer);
  if (found == peers_.end()) return;
  Peer& state = found->second;
  forget_sent(peer, state);
  if (state.queued.size() >= kQueuedEnvelopesMax ||
      parts_.connections.network().backlog(peer, net::Priority::kEnvelope) > net::kEnvelopeQueueBytesMax / 2)
    return;
  std::vector<EnvelopePtr> envelopes;
  std::size_t bytes = 0;
  for (const Digest& id : ids) {
    auto envelope = parts_.pool.find(id);
    if (!envelope || !state.queued.insert(id).second) continue;
    state.waiting_ids.erase(id);
    bytes += envelope->signed_bytes().size();
    envelopes.push_back(std::move(envelope));
    if (bytes > kBlockBytesMax) break;
  }
  parts_.connections.send_envelopes(peer, envelopes);
}

void Gossip::stop() {
  stopped_ = true;
  timer_.cancel();
}

// Makes run() happen at `at`, unless it is due earlier. Even an immediate run is a separate task, so that envelopes
// that arrive together share a batch.
void Gossip::schedule(SteadyTime at) {
  if (stopped_ || (due_at_ && *due_at_ <= at)) return;
  due_at_ = at;
  if (at <= NodeClock::now()) {
    timer_.cancel();
    boost::asio::post(parts_.context, [this] { run(); });
    return;
  }
  timer_.expires_at(at);
  timer_.async_wait([this](const boost::system::error_code& error) {
    if (!error) run();
  });
}

void Gossip::run() {
  if (stopped_) return;
  due_at_.reset();
  const SteadyTime now = last_run_at_ = NodeClock::now();
  const std::chrono::milliseconds delta(parts_.delta_ms);
  for (auto& [index, peer] : peers_) feed(index, peer);
  if (!held_.empty() && is_batch_due(now)) release_batch(now);
  if (held_.empty() && std::ranges::all_of(peers_, [](const auto& peer) { return peer.second.waiting.empty(); }))
    return;
  const auto wait = std::min<NodeClock::duration>((now - last_batch_at_) / kLinkChecksPerBatch, delta / 4);
  schedule(now + std::max<NodeClock::duration>(wait, kGossipInterval));
}

bool Gossip::has_backlog(std::size_t peer) const {
  return parts_.connections.network().backlog(peer, net::Priority::kEnvelope) > 0;
}

bool Gossip::has_drained(std::size_t index, const Peer& peer) const {
  return peer.waiting.empty() && !has_backlog(index);
}

// Connections share a link unevenly, and a validator that falls behind cannot use its turn as leader. After a quorum,
// the other validators therefore get as much time again, unless they were too slow for the previous batch too.
bool Gossip::is_batch_due(SteadyTime now) {
  std::size_t drained = parts_.membership.own_index() ? 1 : 0;
  std::size_t slow = 0;
  std::size_t awaited = 0;
  for (const auto& [index, peer] : peers_) {
    if (!parts_.membership.validator_of(index)) continue;
    if (has_drained(index, peer))
      ++drained;
    else
      ++(peer.is_slow ? slow : awaited);
  }
  const std::size_t quorum = parts_.membership.validators().quorum_size();
  if (drained + slow + awaited < quorum) {
    batch_bytes_ = kGossipBatchBytesMin;
    last_batch_was_full_ = false;
    return parts_.pool.unblocked(kPendingWithoutQuorumMax).size() < kPendingWithoutQuorumMax;
  }
  if (drained < quorum)
    return now - last_batch_at_ >= kGossipPauseDeltasMax * std::chrono::milliseconds(parts_.delta_ms);
  if (!quorum_drained_at_) quorum_drained_at_ = now;
  return awaited == 0 || !last_batch_was_full_ || now - *quorum_drained_at_ >= *quorum_drained_at_ - last_batch_at_;
}

// The size at most doubles, because the first bytes of a batch leave at once, however slow the link is.
void Gossip::adapt_batch_size(SteadyTime now) {
  const std::int64_t took_ms = std::chrono::duration_cast<std::chrono::milliseconds>(now - last_batch_at_).count();
  if (took_ms >= kGossipPauseDeltasMax * parts_.delta_ms) batch_bytes_ = kGossipBatchBytesMin;
  if (!last_batch_was_full_) return;
  const std::size_t in_time = batch_bytes_ *
                              static_cast<std::size_t>(parts_.delta_ms * kGossipBatchDeltaPercent / 100) /
                              static_cast<std::size_t>(std::max<std::int64_t>(took_ms, 1));
  batch_bytes_ = std::clamp(in_time, kGossipBatchBytesMin, std::min(2 * batch_bytes_, kGossipBatchBytesMax));
}

// Takes one envelope from each signer in turn. Skips those that are no longer held: they were rejected or finalized, or
// a peer has gossiped them.
std::vector<EnvelopePtr> Gossip::take_batch() {
  std::vector<Held> taken;
  for (std::size_t bytes = 0; bytes < batch_bytes_ && !held_.empty();) {
    auto queue = held_.upper_bound(last_signer_);
    if (queue == held_.end()) queue = held_.begin();
    Held next = std::move(queue->second.front());
    queue->second.pop_front();
    last_signer_ = queue->first;
    if (queue->second.empty()) held_.erase(queue);
    if (!parts_.pool.is_held(next.envelope->id())) continue;
    parts_.pool.release(next.envelope->id());
    bytes += next.envelope->signed_bytes().size();
    taken.push_back(std::move(next));
  }
  std::ranges::sort(taken, {}, &Held::arrival);
  std::vector<EnvelopePtr> batch;
  for (Held& one : taken) batch.push_back(std::move(one.envelope));
  return batch;
}

void Gossip::release_batch(SteadyTime now) {
  adapt_batch_size(now);
  const std::vector<EnvelopePtr> batch = take_batch();
  last_batch_at_ = now;
  last_batch_was_full_ = !held_.empty();
  quorum_drained_at_.reset();
  for (auto& [index, peer] : peers_) {
    peer.is_slow = !has_drained(index, peer);
    for (const auto& envelope : batch) peer.add(envelope);
    feed(index, peer);
  }
  parts_.released();
}

void Gossip::forget_sent(std::size_t index, Peer& peer) const {
  if (!peer.queued.empty() && !has_backlog(index)) peer.queued.clear();
}

// Moves the next envelopes to the peer's send queue if that is empty. A slow peer never gets those that became final in
// the meantime: it fetches them with their block, from a peer that has time.
void Gossip::feed(std::size_t index, Peer& peer) const {
  forget_sent(index, peer);
  std::erase_if(peer.waiting, [&](const EnvelopePtr& envelope) {
    if (!parts_.pool.is_pending(envelope->id())) peer.waiting_ids.erase(envelope->id());
    return !peer.waiting_ids.contains(envelope->id());
  });
  if (peer.waiting.empty() || has_backlog(index)) return;
  std::vector<EnvelopePtr> envelopes;
  // Take up to two batches, so that a peer that has fallen behind can gain on the others.
  for (std::size_t bytes = 0; bytes < 2 * batch_bytes_ && !peer.waiting.empty(); peer.waiting.pop_front()) {
    bytes += peer.waiting.front()->signed_bytes().size();
    peer.waiting_ids.erase(peer.waiting.front()->id());
    peer.queued.insert(peer.waiting.front()->id());
    envelopes.push_back(std::move(peer.waiting.front()));
  }
  parts_.connections.send_envelopes(index, envelopes);
}

}  // namespace kimberlite::runtime
