// Epochs (rule 21 of consensus/README.md). When the block that closed one is stored, the next begins on it, with the
// set that it decided. A peer that speaks of another epoch is told how that one ended, or asked how ours did.
#include <algorithm>
#include <chrono>
#include <utility>

#include "kimberlite/v1/consensus.pb.h"
#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/core/core.h"
#include "node/runtime/machine/clock.h"
#include "node/runtime/machine/log.h"
#include "node/runtime/peers/codec.h"
#include "proto/base/assert.h"

namespace kimberlite::runtime {

std::optional<consensus::ValidatorIndex> Core::self() const {
  return is_halted() ? std::nullopt : right_.place();
}

// The others would count on our vote for a quorum, and call a network ready that stands still.
void Core::say_whether_we_vote() {
  const bool votes = (self() && !right_.is_silent()) || !membership_.place();
  if (std::exchange(said_that_we_vote_, votes) == votes) return;
  for (const std::size_t peer : lines_.peers()) send_standing(peer);
}

void Core::send_standing(std::size_t peer) {
  constexpr std::uint32_t kFirstNamed = 2;  // a release that knows number 1 alone names none
  if (notes_.at(peer).rules < kFirstNamed) return;
  v1::PeerMessage message;
  message.mutable_standing()->set_votes(said_that_we_vote_);
  lines_.send(peer, net::Priority::kVote, message);
}

consensus::BlockRef Core::final_block() const {
  const auto& tip = execution_.final_state().tip();
  const auto record = execution_.final_state().record_leaf(tip.height);
  if (!record) return {tip.block, {}, tip.height, View{}};
  const auto header = decode_block_leaf(*record);
  KIMBERLITE_ASSERT(header, "the store's newest record decodes");
  return {tip.block, header->parent, tip.height, tip.view, !header->next_validators.is_zero()};
}

consensus::Config Core::consensus_config() const {
  return {.chain_id = parts_.genesis.chain_id,
          .epoch = membership_.epoch(),
          .leader_seed = epoch_began_on(parts_.genesis, execution_.final_state(), membership_.epoch()),
          .validators = membership_.validators(),
          .self = self(),
          .delta_ms = parts_.delta_ms,
          .signer = self() ? &signer_ : nullptr};
}

void Core::name_peers() {
  const auto indices = lines_.network().set_peers(membership_.peers());
  membership_.set_indices(indices);
  const auto lost = std::ranges::count_if(indices, [](const auto& index) { return !index; });
  if (lost == 0) return;
  log_event(Level::kError, "peers_out_of_reach",
            {{"peers", static_cast<std::uint64_t>(lost)}, {"why", "more keys than a process can name: start it anew"}});
}

// A node needs a weak quorum of peers to be sure of an honest one. Without a quorum it must also look further: the
// nodes that it reaches may all have been replaced by a recovery that none of them has seen.
std::vector<std::string> Core::out_of_reach() const {
  std::vector<std::string> addresses;
  std::size_t reached = 0;
  for (const net::PeerAddress& peer : membership_.peers()) {
    const auto connected = std::ranges::any_of(
        lines_.peers(), [&](std::size_t index) { return membership_.name_of(index) == peer.participant; });
    if (connected)
      ++reached;
    else if (!peer.address.empty() && std::ranges::find(addresses, peer.address) == addresses.end())
      addresses.push_back(peer.address);
  }
  const ValidatorSet& validators = membership_.validators();
  const bool enough = reached >= validators.weak_quorum_size() && reached + 1 >= validators.quorum_size();
  return enough ? std::vector<std::string>() : addresses;
}

void Core::know_validators(const EpochSets& epochs) {
  if (stopping_) return;
  // A node whose key a recovery retired may never be connected to a peer again, so it learns of the recovery only here.
  for (const Recovery& recovery : epochs.recoveries)
    if (const auto certificate = decode_certificate(recovery.certificate))
      static_cast<void>(conflicts_.examine_recovery(*certificate));
  if (epochs.sets.size() <= membership_.epoch().value || !membership_.know(epochs.sets.back())) return;
  log_event(Level::kInfo, "keys_found", {{"epoch", static_cast<std::uint64_t>(epochs.sets.size())}});
  name_peers();
}

void Core::begin_next_epoch() {
  if (stopping_ || is_halted()) return;
  if (execution_.final_voters().epoch == membership_.epoch()) {
    if (membership_.set_candidates(ledger::candidates(execution_.final_state()))) name_peers();
    return;
  }
  membership_.begin(ledger::voting_set(execution_.final_state()));
  name_peers();
  parts_.checkpoints.begin_epoch(
      {membership_.before(), execution_.final_state().tip().log_size, membership_.validators()});
  parts_.epoch_begun(membership_.epoch(), membership_.validators());
  say_whether_we_vote();
  proposals_.clear();
  body_fetch_.clear();
  log_event(Level::kInfo, "epoch_begun",
            {{"epoch", membership_.epoch().value},
             {"validators", membership_.validators().size()},
             {"role", self() ? "validator" : "follower"}});
  begin(replica_->begin_epoch(consensus_config(), final_block(), steady_now_ms()));
  for (const std::size_t peer : lines_.peers())
    if (const auto validator = membership_.validator_of(peer)) step(consensus::PeerConnected{*validator});
  arm_epoch_timer();
  for (auto& [peer, note] : notes_)
    for (auto& frame : std::exchange(note.next_epoch, {})) parts_.receive_again(peer, std::move(frame));
  // Others were here before us, or are further on: in a quiet network nobody would say again what was missed.
  for (const std::size_t peer : lines_.peers())
    if (notes_.at(peer).spoken >= membership_.epoch()) ask_how_epoch_ended(peer);
  right_.consider();
}

// As with certificates of a view: after a short delay, to each peer of which nothing of this epoch was heard.
void Core::arm_epoch_timer() {
  epoch_timer_.expires_after(std::chrono::milliseconds(std::max<std::int64_t>(parts_.delta_ms / 4, 1)));
  epoch_timer_.async_wait([this](const boost::system::error_code& error) {
    if (error) return;
    for (const std::size_t peer : lines_.peers())
      if (notes_.at(peer).spoken < membership_.epoch())
        send_closing_certificate(peer, Epoch{membership_.epoch().value - 1});
  });
}

bool Core::due_for_other_epoch(std::size_t peer, Epoch epoch) {
  const auto now = NodeClock::now();
  PeerNote& known = notes_[peer];
  known.spoken = std::max(known.spoken, epoch);
  if (epoch <= known.told_of && now - known.told_at < std::chrono::milliseconds(kOtherEpochIntervalMs)) return false;
  known.told_of = epoch;
  known.told_at = now;
  return true;
}

void Core::on_other_epoch(std::size_t peer, OtherEpochFrame frame) {
  if (frame.epoch == membership_.epoch()) return parts_.receive_again(peer, std::move(frame.frame));
  const bool is_next = frame.epoch.value == membership_.epoch().value + 1;
  if (is_next) {
    auto& waiting = notes_[peer].next_epoch;
    waiting.push_back(std::move(frame.frame));
    if (waiting.size() > kNextEpochFramesMax) {
      waiting.pop_front();
      parts_.metrics.peer_message_refused(reason_name(Reason::OVERLOADED));
    }
  }
  if (frame.epoch < membership_.epoch() && frame.finalized) {
    // Who sends how an epoch ended knows it, and wants no answer: two nodes would thank each other for ever.
    const auto link = execution_.final_state().epoch_link(frame.epoch);
    if (link && finalization_of_link(*link).block == frame.finalized) {
      Epoch& highest = notes_[peer].spoken;
      highest = std::max(highest, Epoch{frame.epoch.value + 1});
      return;
    }
    examine_past_certificate(peer, frame);
  }
  // No fault: the peer may be behind, or we. The reason is that of consensus::verify_message.
  if (!is_next) parts_.metrics.peer_message_refused(reason_name(Reason::FIELD_OUT_OF_RANGE));
  if (!due_for_other_epoch(peer, frame.epoch)) return;
  if (frame.epoch < membership_.epoch()) return send_closing_certificate(peer, frame.epoch);
  ask_how_epoch_ended(peer);
}

void Core::ask_how_epoch_ended(std::size_t peer) {
  v1::PeerMessage message;
  auto& request = *message.mutable_certificate_request();
  request.set_epoch(membership_.epoch().value);
  request.set_from_view(replica_->status().final_view.value);
  request.set_finalization_only(true);
  lines_.send(peer, net::Priority::kVote, message);
}

void Core::send_closing_certificate(std::size_t peer, Epoch epoch) {
  const auto link = execution_.final_state().epoch_link(epoch);
  if (link) send_certificate(peer, finalization_of_link(*link));
}

void Core::send_certificate(std::size_t peer, const consensus::QuorumCertificate& certificate) {
  constexpr std::uint32_t kFirstWithRescues = 3;  // releases that know less take it for votes that do not hold
  if (!certificate.rescue.empty() && notes_.at(peer).rules < kFirstWithRescues) return;
  v1::PeerMessage message;
  encode(certificate, *message.mutable_certificate());
  lines_.send(peer, net::Priority::kVote, message);
}

// Consensus speaks to validators. A peer that was one in the epoch before follows by what is final alone.
void Core::tell_followers(const consensus::QuorumCertificate& finalization) {
  for (const std::size_t peer : lines_.peers())
    if (!membership_.validator_of(peer)) send_certificate(peer, finalization);
}

}  // namespace kimberlite::runtime
