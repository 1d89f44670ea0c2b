#include "node/runtime/sync/body_fetch.h"

#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>

#include "consensus/replica.h"
#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/platform/log.h"
#include "proto/base/assert.h"
#include "proto/log/block.h"

namespace kimberlite::runtime {

bool BodyFetch::fetch(const consensus::FetchBlock& request) {
  parts_.bodies.ensure_executed(request.digest);
  if (const auto known = parts_.execution.find(request.digest)) {
    parts_.executed(known);
    return false;
  }
  Fetch& fetch = fetches_[request.digest];
  fetch.voters = request.voters;
  fetch.rounds = 0;
  if (fetch.attempts == 0) request_body(request.digest);  // later attempts are left to the timer
  bool executed = fetch.body && fetch_parent(*fetch.body, request.voters);
  arm_timer();
  executed = try_execute(request.digest) || executed;  // the parent may have arrived since the last attempt
  return executed;
}

// Fetches a downloaded block's missing parent, which consensus may not know about and would never request.
bool BodyFetch::fetch_parent(const BlockFrame& body, const std::vector<consensus::ValidatorIndex>& voters) {
  const auto header = decode_block_leaf(body.record_leaf);
  KIMBERLITE_ASSERT(header, "a decoded block frame contains a block record");
  const auto& tip = parts_.execution.final_state().tip();
  if (parts_.bodies.ensure_executed(header->parent) || header->height.value <= tip.height.value + 1) return false;
  if (!fetches_.contains(header->parent) && fetches_.size() >= consensus::kCertifiedAboveFinalMax * 2) return false;
  return fetch({header->parent, voters});
}

void BodyFetch::note_busy(std::size_t peer) {
  busy_until_[peer] = NodeClock::now() + std::chrono::milliseconds(kBusyPeerMs);
}

bool BodyFetch::is_busy(std::size_t peer) const {
  const auto until = busy_until_.find(peer);
  return until != busy_until_.end() && NodeClock::now() < until->second;
}

// Returns false if the block has been executed from its proposal meanwhile, or can be once its parent has been fetched.
bool BodyFetch::needs_download(const Digest& block) const {
  if (parts_.execution.find(block)) return false;
  const auto parent = parts_.parent_if_complete(block);
  return !parent || !fetches_.contains(*parent) || parts_.execution.find(*parent);
}

void BodyFetch::request_body(const Digest& block) {
  Fetch& fetch = fetches_.at(block);
  if (fetch.body || !needs_download(block)) return;
  const auto peer = choose_peer(fetch.voters, fetch.refused, fetch.attempts);
  if (!peer) return;
  ++fetch.attempts;
  const bool is_flooded = std::ranges::any_of(parts_.connections.peers(), [this](auto one) { return is_busy(one); });
  fetch.timeouts_granted = std::clamp<std::size_t>(2 * fetch.timeouts_granted,
                                                   is_flooded ? kFetchTimeoutsPerPeerMax : 1, kFetchTimeoutsPerPeerMax);
  fetch.timeouts_left = fetch.timeouts_granted;
  fetch.requested.insert(*peer);
  send_request(*peer, block);
}

void BodyFetch::request_finalized_block(const consensus::QuorumCertificate& finalization, std::size_t attempt) {
  if (const auto peer = choose_peer(finalization.validators, {}, attempt)) send_request(*peer, finalization.block);
}

// Chooses the peer to request a block from. Peers that voted for the block come first, but they may be unresponsive, so
// later attempts cycle through all connected peers. Within each group, busy peers come last, and the peer that last
// delivered a block comes first. An unresponsive peer then costs one timeout in total rather than one per block.
std::optional<std::size_t> BodyFetch::choose_peer(const std::vector<consensus::ValidatorIndex>& voters,
                                                  const std::set<std::size_t>& refused, std::size_t attempt) const {
  if (parts_.connections.peers().empty()) return std::nullopt;
  std::set<std::size_t> voted;
  for (const auto voter : voters)
    if (const auto peer = parts_.membership.peer_of(voter)) voted.insert(*peer);
  std::vector<std::size_t> peers(parts_.connections.peers().begin(), parts_.connections.peers().end());
  std::ranges::sort(peers, {}, [&](std::size_t peer) {
    return std::tuple(refused.contains(peer), !voted.contains(peer), is_busy(peer), peer != last_peer_, peer);
  });
  return peers[attempt % peers.size()];
}

void BodyFetch::send_request(std::size_t peer, const Digest& block) const {
  v1::PeerMessage message;
  message.mutable_block_request()->set_digest(std::string(block.view()));
  parts_.connections.send(peer, net::Priority::kProposal, message);
}

// Starts the retry timer, which runs only while a fetch is pending.
void BodyFetch::arm_timer() {
  if (timer_armed_ || fetches_.empty()) return;
  timer_armed_ = true;
  timer_.expires_after(std::chrono::milliseconds(kFetchTimeoutMs));
  timer_.async_wait([this](const boost::system::error_code& error) {
    timer_armed_ = false;
    if (error) return;
    // Expire fetches that consensus has stopped renewing. Their blocks will not become final, and in an idle network no
    // commit would clean the fetches up.
    const std::size_t rounds_max = kFetchRoundsMin + parts_.connections.peers().size();
    for (auto& [digest, fetch] : fetches_) ++fetch.rounds;
    std::erase_if(fetches_, [rounds_max](const auto& item) { return item.second.rounds > rounds_max; });
    for (auto& [digest, fetch] : fetches_) {
      if (fetch.timeouts_left > 0) --fetch.timeouts_left;
      if (fetch.timeouts_left == 0) request_body(digest);
    }
    arm_timer();
  });
}

bool BodyFetch::on_body(std::size_t peer, BlockFrame body) {
  const auto it = fetches_.find(body.digest);
  if (it == fetches_.end() || it->second.body || it->second.requested.erase(peer) == 0 || body.unreadable) return false;
  const Digest digest = body.digest;
  const auto voters = it->second.voters;
  it->second.body_from = peer;
  it->second.body = std::move(body);
  const bool parent_came = fetch_parent(*it->second.body, voters);
  return try_execute(digest) || parent_came;
}

// This loop may try a block before its parent has been executed. The caller therefore calls the function again until it
// returns false.
bool BodyFetch::execute_waiting() {
  std::vector<Digest> waiting;
  for (const auto& [digest, fetch] : fetches_)
    if (fetch.body) waiting.push_back(digest);
  return std::ranges::count_if(waiting, [this](const Digest& digest) { return try_execute(digest); }) > 0;
}

bool BodyFetch::try_execute(const Digest& digest) {
  const auto it = fetches_.find(digest);
  if (it == fetches_.end() || !it->second.body) return false;
  const auto header = decode_block_leaf(it->second.body->record_leaf);
  KIMBERLITE_ASSERT(header, "a decoded block frame contains a block record");
  if (!parts_.bodies.ensure_executed(header->parent)) {
    if (header->height <= parts_.execution.final_state().tip().height) fetches_.erase(it);
    return false;
  }
  const std::size_t peer = it->second.body_from;
  auto block = parts_.execution.execute(it->second.body->record_leaf, it->second.body->envelopes);
  if (!block) {
    refuse(digest, peer, block.error());
    return false;
  }
  for (const auto& envelope : (*block)->envelopes)
    parts_.pool.add(envelope, parts_.execution.final_state().tip().height);
  last_peer_ = peer;
  fetches_.erase(it);
  parts_.executed(*block);
  return true;
}

// Discards an invalid body and immediately tries another peer. If the same peer fails again, the retry waits for the
// timer.
void BodyFetch::refuse(const Digest& digest, std::size_t peer, const Error& why) {
  log_event(Level::kWarn, "body_refused",
            {{"participant", parts_.membership.name_of(peer)},
             {"block", digest.hex()},
             {"reason", describe_peer_error(why)}});
  Fetch& fetch = fetches_.at(digest);
  fetch.body.reset();
  fetch.timeouts_granted = 0;  // the link is not at fault
  if (last_peer_ == peer) last_peer_.reset();
  if (why.field == "events_root" || why.field == "count")
    // The envelopes do not match the record, which cannot happen to an honest peer that executed the block.
    parts_.punish(peer, why);
  else
    parts_.metrics.peer_message_refused(reason_name(why.reason));
  if (fetch.refused.insert(peer).second) request_body(digest);
}

void BodyFetch::forget_decided() {
  const auto& final_state = parts_.execution.final_state();
  std::erase_if(fetches_, [&](const auto& item) { return final_state.height_of(item.first).has_value(); });
}

}  // namespace kimberlite::runtime
