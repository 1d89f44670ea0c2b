#include "node/runtime/sync/snapshot_sync.h"

#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>

#include "consensus/messages.h"
#include "node/runtime/peers/codec.h"
#include "node/runtime/platform/log.h"
#include "node/runtime/sync/state_snapshots.h"
#include "proto/base/assert.h"
#include "proto/messages/strict.h"

namespace kimberlite::runtime {
namespace {

constexpr std::int64_t kSyncTickMs = 250;
constexpr std::int64_t kProgressIntervalMs = 5'000;

NodeClock::time_point now() {
  return NodeClock::now();
}

std::chrono::milliseconds ms(std::int64_t value) {
  return std::chrono::milliseconds(value);
}

// Returns true if the error comes from the local disk, so that no peer is to blame.
bool is_disk_error(const Error& error) {
  return error.reason == Reason::STORE_IO || error.reason == Reason::STORE_CORRUPT;
}

}  // namespace

SnapshotSync::SnapshotSync(const GenesisDocument& genesis, storage::StoreImport& import, boost::asio::io_context& core,
                           Parts parts)
    : genesis_(genesis),
      import_(import),
      parts_(std::move(parts)),
      fetch_(core, {[this](std::size_t peer, LogIndex first, std::uint64_t count, LogSize target) {
                      v1::PeerMessage message;
                      auto& request = *message.mutable_log_range_request();
                      request.set_first_index(first.value);
                      request.set_count(count);
                      request.set_target_size(target.value);
                      parts_.send(peer, message);
                    },
                    parts_.punish, parts_.connected_peers, [this] { take_leaves(); }}),
      timer_(core) {}

void SnapshotSync::start() {
  log_event(Level::kInfo, "snapshot_sync_started",
            {{"leaves", import_.log_size().value}, {"resumed", import_.manifest() ? "yes" : "no"}});
  offers_requested_at_ = logged_at_ = now();
  request_offers();
  arm_timer();
}

void SnapshotSync::peer_connected(std::size_t peer) {
  v1::PeerMessage message;
  message.mutable_snapshot_request();
  parts_.send(peer, message);
}

void SnapshotSync::receive(std::size_t peer, const v1::PeerMessage& message) {
  if (finished_) return;
  switch (message.kind_case()) {
    case v1::PeerMessage::kSnapshotOffer:
      return on_offer(peer, message.snapshot_offer());
    case v1::PeerMessage::kEpochLinks:
      return on_links(peer, message.epoch_links());
    case v1::PeerMessage::kStateChunk:
      return on_chunk(peer, message.state_chunk());
    case v1::PeerMessage::kLogRange: {
      auto range = open_range(message.log_range());
      if (!range) return parts_.punish(peer, range.error());
      return fetch_.on_range(peer, *std::move(range));
    }
    default:
      return;  // ignore consensus and gossip messages
  }
}

bool SnapshotSync::can_expect_snapshot() const {
  if (fetching_ && missing_chunks_.empty()) return true;
  return std::ranges::any_of(offers_, [this](const auto& offer) {
    const auto failed = failures_.find(offer.first);
    return failed == failures_.end() || failed->second < kOfferFailuresMax;
  });
}

void SnapshotSync::arm_timer() {
  timer_.expires_after(ms(kSyncTickMs));
  timer_.async_wait([this](const boost::system::error_code& error) {
    if (error || finished_) return;
    on_timer();
    if (!finished_) arm_timer();
  });
}

void SnapshotSync::on_timer() {
  if (now() - offers_requested_at_ >= ms(kOfferIntervalMs)) request_offers();
  if (!target_) {
    if (!offers_.empty() && now() - first_offer_at_ >= ms(kOfferWaitMs)) choose_target();
    return log_waiting();
  }
  if (!offering_peers().empty()) target_offered_at_ = now();
  if (should_abandon_target()) return drop_target(std::nullopt);
  if (!fetching_) return expire_link_request();
  expire_chunk_requests();
  request_chunks();
  log_progress();
}

// ---- Choosing a snapshot ----

void SnapshotSync::request_offers() {
  offers_requested_at_ = now();
  for (const std::size_t peer : parts_.connected_peers()) {
    const auto offer = offers_.find(peer);
    if (offer == offers_.end() ||
        (!is_target(offer->second) && now() - offer->second.came_at >= ms(kOtherOfferIntervalMs)))
      peer_connected(peer);
  }
}

void SnapshotSync::on_offer(std::size_t peer, const v1::SnapshotOffer& message) {
  if (byzantine_peers_.contains(peer)) return;
  auto header = decode_block_leaf(message.record_leaf());
  if (!header) return parts_.punish(peer, header.error());
  // Honest nodes take no snapshot at a block that closes an epoch. A store imported from it would lack that epoch's
  // link, which names the current validator set.
  if (!header->next_validators.is_zero())
    return parts_.punish(peer, Error{Reason::PROOF_INVALID, "snapshot_offer.record_leaf",
                                     "a peer offered a state snapshot taken at a block that ends an epoch (changes the "
                                     "validators), which is not allowed",
                                     "The peer is faulty or runs an incompatible release."});
  auto finalization = decode(message.finalization());
  if (!finalization) return parts_.punish(peer, finalization.error());
  if (offers_.empty()) first_offer_at_ = now();
  Offer offer{{message.record_leaf(),
               encode_certificate(*finalization),
               message.depth(),
               {message.top().begin(), message.top().end()}},
              *std::move(header),
              block_digest(message.record_leaf()),
              *std::move(finalization),
              now()};
  // If the peer stops offering the snapshot that is being downloaded, count that as a failure, although an honest peer
  // may just have taken a newer snapshot. Otherwise a Byzantine peer could switch offers before each timeout and keep a
  // clean record.
  const auto existing = offers_.find(peer);
  if (existing != offers_.end() && is_target(existing->second) && !is_target(offer)) ++failures_[peer];
  offers_.insert_or_assign(peer, std::move(offer));
  if (fetching_) request_chunks();
}

// Returns true if the offer is for the snapshot being downloaded: it has the same block, and is split into chunks at
// the same tree depth.
bool SnapshotSync::is_target(const Offer& offer) const {
  return target_ && offer.block == target_->block && offer.manifest.depth == target_->manifest.depth;
}

std::vector<std::size_t> SnapshotSync::offering_peers() const {
  std::vector<std::size_t> peers;
  for (const std::size_t peer : parts_.connected_peers()) {
    const auto offer = offers_.find(peer);
    if (offer != offers_.end() && is_target(offer->second)) peers.push_back(peer);
  }
  return peers;
}

// Picks the snapshot to download. Offers from the peers with the fewest failures come first. Among those, a snapshot
// that is already partly imported is preferred, and then the one with the greatest height.
void SnapshotSync::choose_target() {
  const auto begun = import_.manifest() ? std::optional(block_digest(import_.manifest()->record_leaf)) : std::nullopt;
  const auto rank = [&](const auto& one) {
    const auto& [peer, offer] = one;
    const bool same = offer.block == begun && offer.manifest.depth == import_.manifest()->depth;
    const auto failed = failures_.find(peer);
    return std::tuple(failed == failures_.end() ? 0 : -failed->second, same, offer.header.height);
  };
  target_ = std::ranges::max_element(offers_, {}, rank)->second;
  chosen_at_ = target_offered_at_ = progress_at_ = now();
  longest_walk_ = 0;
  log_event(Level::kInfo, "snapshot_chosen",
            {{"height", target_->header.height.value},
             {"epoch", target_->header.epoch.value},
             {"offers", std::uint64_t{offers_.size()}}});
  restart_link_download();
}

// Once all chunks have arrived, the snapshot is never abandoned. Only the log remains to be fetched, and every node can
// serve that.
bool SnapshotSync::should_abandon_target() const {
  if (fetching_ && missing_chunks_.empty()) return false;
  return now() - target_offered_at_ >= ms(kSnapshotLostMs) || now() - progress_at_ >= ms(kSnapshotStuckMs) ||
         sole_offer_timed_out();
}

// Returns true if a single peer has been serving the target for too long while others offer another snapshot. The
// progress timeout alone would not catch a peer that trickles chunks.
bool SnapshotSync::sole_offer_timed_out() const {
  const auto peers = offering_peers();
  const auto is_other = [this](const auto& one) { return !is_target(one.second); };
  if (peers.size() != 1 || std::ranges::none_of(offers_, is_other)) return false;
  constexpr int kDoublingsMax = 10;
  const auto failed = failures_.find(peers.front());
  const int doublings = failed == failures_.end() ? 0 : std::min(failed->second, kDoublingsMax);
  return now() - chosen_at_ >= ms(kSoleOfferTimeoutMs << doublings);
}

// Abandons the snapshot that is being downloaded. If `fault` is set, the offer was invalid, and every peer that offered
// the identical manifest is penalized. Peers that offered the same block with another manifest may be honest.
void SnapshotSync::drop_target(const std::optional<Error>& fault) {
  for (auto offer = offers_.begin(); offer != offers_.end();) {
    const bool same = fault ? offer->second.manifest == target_->manifest : is_target(offer->second);
    if (!same) {
      ++offer;
      continue;
    }
    if (!fault) ++failures_[offer->first];
    if (fault) {
      byzantine_peers_.insert(offer->first);
      parts_.punish(offer->first, *fault);
    }
    offer = offers_.erase(offer);
  }
  target_.reset();
  link_request_.reset();
  fetching_ = false;
  missing_chunks_.clear();
  chunk_requests_.clear();
  fetch_.stop();
  first_offer_at_ = now();
}

// ---- Verifying the epoch links ----

// Starts downloading the epoch links from the next offering peer. All links come from one peer, so an invalid link
// identifies the faulty peer.
void SnapshotSync::restart_link_download() {
  links_.clear();
  sets_ = {{genesis_.validators}, {}, {}};
  link_request_.reset();
  const auto peers = offering_peers();
  if (peers.empty()) return;
  link_request_ = PendingRequest{peers[link_attempts_++ % peers.size()], now()};
  request_links();
}

void SnapshotSync::expire_link_request() {
  if (!link_request_) return restart_link_download();  // no offering peer was connected at the last attempt
  const bool gone = !is_connected(link_request_->peer);
  // Cap the timeout: links come from one peer at a time, so that peer could inflate the timeout by responding slowly.
  // If several peers have failed, this node's link is probably too thin for the cap.
  constexpr std::size_t kAttemptsPerIncrease = 4;
  constexpr auto kFactorMax = static_cast<std::size_t>(kResponseTimeoutMaxMs / kBackoffTimeoutMaxMs);
  const auto factor = static_cast<std::int64_t>(std::min(1 + link_attempts_ / kAttemptsPerIncrease, kFactorMax));
  if (!gone && now() - link_request_->at < factor * std::min(links_pacer_.timeout(), ms(kBackoffTimeoutMaxMs))) return;
  if (!gone) links_pacer_.on_timeout(link_request_->at);
  restart_link_download();
}

bool SnapshotSync::is_connected(std::size_t peer) const {
  const auto peers = parts_.connected_peers();
  return std::ranges::contains(peers, peer);
}

void SnapshotSync::request_links() {
  link_request_->at = now();
  v1::PeerMessage message;
  message.mutable_epoch_links_request()->set_first_epoch(links_.size() + 1);
  parts_.send(link_request_->peer, message);
}

// Verifies each link on arrival, so that a forged link is detected immediately and never stored.
void SnapshotSync::on_links(std::size_t peer, const v1::EpochLinks& message) {
  if (!link_request_ || link_request_->peer != peer || message.first_epoch() != links_.size() + 1) return;
  links_pacer_.on_response(link_request_->at, now());
  for (v1::EpochLink link : message.links()) {
    if (auto walked = extend_epoch_chain(genesis_, sets_, link); !walked) {
      byzantine_peers_.insert(peer);
      offers_.erase(peer);
      parts_.punish(peer, walked.error());
      return restart_link_download();
    }
    link.DiscardUnknownFields();
    links_.push_back(serialize_canonical(link));
  }
  if (links_.size() >= message.epochs_ended()) return finish_link_download();
  // Only the last response may be well below the size limit. If the peer sent a short response but claims to have more
  // links, let the request time out and try another peer.
  if (message.ByteSizeLong() < kEpochLinksBytesMax / 2) return;
  // Verifying the links of decades of epochs takes time, so each new link counts as download progress. Links that an
  // earlier attempt already verified do not.
  if (links_.size() > longest_walk_) {
    longest_walk_ = links_.size();
    progress_at_ = now();
  }
  request_links();
}

void SnapshotSync::finish_link_download() {
  // The links do not reach the offer's epoch. Another peer is tried after the timeout.
  if (sets_.for_epoch(target_->header.epoch) == nullptr) return;
  link_request_.reset();
  if (auto verified = verify_target(); !verified) return drop_target(verified.error());
  parts_.validators(sets_.sets.back());
  begin_import();
}

Result<void> SnapshotSync::verify_target() const {
  const ValidatorSet& voters = *sets_.for_epoch(target_->header.epoch);
  const auto& votes = target_->finalization;
  if (target_->header.chain_id != genesis_.chain_id)
    return fail(Reason::WRONG_NETWORK, "snapshot_offer.record_leaf", "the offered snapshot belongs to another network",
                "The peer that offered this copy of the ledger's state is faulty.");
  if (target_->header.validators != voters.digest() || votes.kind != consensus::VoteKind::kFinalize ||
      votes.block != target_->block)
    return fail(Reason::PROOF_INVALID, "snapshot_offer.finalization",
                "the validators' signatures that a peer sent with its state snapshot do not prove that the snapshot's "
                "block is final",
                "The peer is faulty or runs an incompatible release.");
  return consensus::verify_message(votes, target_->header.epoch, voters.size(),
                                   consensus::Ed25519VoteVerifier(genesis_.chain_id, voters));
}

// ---- Downloading the state and the log ----

void SnapshotSync::begin_import() {
  // When resuming, keep the stored manifest. The offer's finalization of the same block may have different signers.
  const auto& existing = import_.manifest();
  const bool resumed =
      existing && block_digest(existing->record_leaf) == target_->block && existing->depth == target_->manifest.depth;
  const LogSize had = import_.log_size();
  if (auto begun = import_.begin(resumed ? *existing : target_->manifest); !begun) {
    if (is_disk_error(begun.error())) return finish(begun);
    return drop_target(begun.error());
  }
  if (import_.log_size() < had)
    log_event(Level::kWarn, "snapshot_sync",
              {{"leaves_dropped", had.value},
               {"why",
                "the log entries downloaded for an earlier snapshot extend beyond the chosen snapshot, so they were "
                "discarded"}});
  fetching_ = true;
  progress_at_ = now();
  const std::pair chosen{target_->block, target_->manifest.depth};
  if (std::exchange(requested_snapshot_, chosen) != chosen) first_requested_at_.clear();
  const auto missing = import_.missing();
  missing_chunks_ = {missing.begin(), missing.end()};
  if (missing_chunks_.empty()) return fetch_log();
  request_chunks();
}

// Chooses the offering peer with the fewest outstanding chunk requests, and among equals the least recently used, so
// that unresponsive peers do not always come first.
std::optional<std::size_t> SnapshotSync::choose_peer() const {
  std::optional<std::size_t> best;
  std::pair<std::size_t, Time> least{kChunksPerPeerMax, Time{}};
  for (const std::size_t peer : offering_peers()) {
    const auto backoff = backoff_until_.find(peer);
    if (byzantine_peers_.contains(peer) || (backoff != backoff_until_.end() && backoff->second > now())) continue;
    const auto pending = static_cast<std::size_t>(
        std::ranges::count_if(chunk_requests_, [peer](const auto& one) { return one.second.peer == peer; }));
    const auto last = last_requested_at_.find(peer);
    const std::pair rank{pending, last == last_requested_at_.end() ? Time{} : last->second};
    if (rank >= least) continue;
    least = rank;
    best = peer;
  }
  return best;
}

void SnapshotSync::request_chunks() {
  for (const std::uint32_t chunk : missing_chunks_) {
    if (chunk_requests_.size() >= pacer_.window()) return;
    if (chunk_requests_.contains(chunk)) continue;
    const auto peer = choose_peer();
    if (!peer) return;
    chunk_requests_[chunk] = {*peer, now()};
    first_requested_at_[chunk].try_emplace(*peer, now());
    last_requested_at_[*peer] = now();
    v1::PeerMessage message;
    message.mutable_state_chunk_request()->set_height(target_->header.height.value);
    message.mutable_state_chunk_request()->set_chunk(chunk);
    parts_.send(*peer, message);
  }
}

void SnapshotSync::expire_chunk_requests() {
  std::optional<Time> oldest;  // the send time of the oldest request that timed out
  std::erase_if(chunk_requests_, [&](const auto& one) {
    const auto& [peer, at] = one.second;
    if (!is_connected(peer)) {
      first_requested_at_[one.first].erase(peer);  // a disconnected peer will never respond
      return true;
    }
    if (now() - at < pacer_.timeout()) return false;
    oldest = std::min(oldest.value_or(at), at);
    // Back off and request a new offer, because the peer may have replaced its snapshot.
    if (std::exchange(backoff_until_[peer], now() + ms(kChunkBackoffMs)) <= now()) peer_connected(peer);
    return true;
  });
  if (oldest) pacer_.on_timeout(*oldest);
}

std::optional<SnapshotSync::Time> SnapshotSync::first_request_time(std::uint32_t chunk, std::size_t peer) const {
  const auto pending = first_requested_at_.find(chunk);
  if (pending == first_requested_at_.end()) return std::nullopt;
  const auto at = pending->second.find(peer);
  return at == pending->second.end() ? std::nullopt : std::optional(at->second);
}

void SnapshotSync::on_chunk(std::size_t peer, const v1::StateChunk& message) {
  if (!fetching_ || message.height() != target_->header.height.value) return;
  const auto first_requested = first_request_time(message.chunk(), peer);
  if (!first_requested) return;  // the chunk was not requested from this peer, or has already arrived
  std::vector<storage::StateItem> items;
  for (const auto& entry : message.items()) items.push_back({entry.key(), entry.value()});
  if (auto put = import_.put_chunk(message.chunk(), items); !put) {
    if (is_disk_error(put.error())) return finish(put);
    const auto pending = chunk_requests_.find(message.chunk());
    if (pending != chunk_requests_.end() && pending->second.peer == peer) chunk_requests_.erase(pending);
    first_requested_at_[message.chunk()].erase(peer);
    byzantine_peers_.insert(peer);
    parts_.punish(peer, put.error());
  } else {
    if (pacer_.on_response(*first_requested, now())) backoff_until_.erase(peer);
    chunk_requests_.erase(message.chunk());  // the outstanding request may be another peer's
    first_requested_at_.erase(message.chunk());
    missing_chunks_.erase(message.chunk());
    progress_at_ = now();
  }
  if (missing_chunks_.empty()) return fetch_log();
  request_chunks();
}

// Starts downloading the log up to the snapshot's block. REQUIRES: all chunks have been imported.
void SnapshotSync::fetch_log() {
  const BlockHeader& header = import_.header();
  if (import_.log_size() < header.log_size())
    fetch_.start(LogIndex{import_.log_size().value}, LogSize{header.record_index().value}, header.events_root);
  take_leaves();
}

void SnapshotSync::take_leaves() {
  while (auto leaves = fetch_.pop_segment())
    if (auto appended = import_.append(*leaves); !appended) return finish(appended);
  if (import_.log_size().value == import_.header().record_index().value) {
    const std::vector<std::string> record = {import_.manifest()->record_leaf};
    if (auto appended = import_.append(record); !appended) return finish(appended);
  }
  if (import_.log_size() != import_.header().log_size()) return;
  // Drop the links of epochs that ended after the snapshot.
  links_.resize(target_->header.epoch.value - 1);
  finish(import_.finish(links_));
}

void SnapshotSync::finish(Result<void> result) {
  finished_ = true;
  timer_.cancel();
  fetch_.stop();
  if (result) log_event(Level::kInfo, "snapshot_sync_done", {{"height", target_->header.height.value}});
  parts_.done(std::move(result));
}

void SnapshotSync::log_waiting() {
  if (target_ || now() - logged_at_ < ms(kProgressIntervalMs)) return;
  logged_at_ = now();
  const std::uint64_t peers = parts_.connected_peers().size();
  log_event(peers == 0 ? Level::kWarn : Level::kInfo, "snapshot_sync",
            {{"peers", peers},
             {"why", peers == 0 ? "no peer is connected. Check the firewall, and that the node key is registered."
                                : "no connected peer offers a snapshot yet"}});
}

void SnapshotSync::log_progress() {
  if (now() - logged_at_ < ms(kProgressIntervalMs)) return;
  logged_at_ = now();
  log_event(Level::kInfo, "snapshot_sync",
            {{"leaves", import_.log_size().value},
             {"of", import_.header().log_size().value},
             {"chunks_missing", std::uint64_t{missing_chunks_.size()}}});
}

}  // namespace kimberlite::runtime
