// This node's role in the current epoch: how Core configures consensus, and how it reports its voting status and its
// certificates to peers.
#include <utility>

#include "kimberlite/v1/consensus.pb.h"
#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/core/core.h"
#include "node/runtime/peers/codec.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/platform/log.h"
#include "proto/base/assert.h"

namespace kimberlite::runtime {

std::optional<consensus::ValidatorIndex> Core::self() const {
  return is_halted() ? std::nullopt : eligibility_.voting_index();
}

// Retires the key if a peer has shown one of its votes that the journal has lost.
void Core::on_own_vote(Epoch epoch, View view) {
  if (!eligibility_.is_unjournaled_vote(epoch, view)) return;
  if (self())
    step(consensus::RolledBack{});
  else
    eligibility_.revoke();
}

// Notifies the peers when this validator stops or resumes voting. Otherwise they would count it towards a quorum, and
// report a stalled network as ready.
void Core::announce_voting_status() {
  const bool votes = (self() && !eligibility_.is_fenced()) || !membership_.own_index();
  if (std::exchange(announced_voting_, votes) == votes) return;
  for (const std::size_t peer : connections_.peers()) send_voting_status(peer);
}

void Core::send_voting_status(std::size_t peer) {
  v1::PeerMessage message;
  message.mutable_standing()->set_votes(announced_voting_);
  connections_.send(peer, net::Priority::kVote, message);
}

consensus::BlockRef Core::final_block() const {
  const auto& tip = execution_.final_state().tip();
  const auto record = execution_.final_state().record_leaf(tip.height);
  if (!record) return {tip.block, {}, tip.height, View{}};
  const auto header = decode_block_leaf(*record);
  KIMBERLITE_ASSERT(header, "the newest block record in the store can be decoded");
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

void Core::begin_next_epoch() {
  if (stopping_ || is_halted()) return;
  if (epochs_.advance()) eligibility_.reevaluate();
}

// Called by EpochManager once `membership_` holds the validators of the new epoch.
void Core::start_epoch_consensus() {
  parts_.epoch_begun(membership_.epoch(), membership_.validators());
  announce_voting_status();
  proposals_.clear();
  body_fetch_.clear();
  log_event(Level::kInfo, "epoch_begun",
            {{"epoch", membership_.epoch().value},
             {"validators", membership_.validators().size()},
             {"role", self() ? "validator" : "follower"}});
  perform_initial_actions(replica_->begin_epoch(consensus_config(), final_block(), steady_now_ms()));
  for (const std::size_t peer : connections_.peers())
    if (const auto validator = membership_.validator_of(peer)) step(consensus::PeerConnected{*validator});
  report_offline_validators();
}

void Core::send_certificate(std::size_t peer, const consensus::QuorumCertificate& certificate) {
  v1::PeerMessage message;
  encode(certificate, *message.mutable_certificate());
  connections_.send(peer, net::Priority::kVote, message);
}

// Sends the newest stored finalization to a peer that is not a validator, because consensus only addresses validators.
// A request above the rate limit needs no response: since the last one, notify_followers() has sent every finalization.
void Core::answer_follower(std::size_t peer, const consensus::QuorumCertificateRequest& request) {
  if (is_halted() || !epochs_.acquire_reply_slot(peer, request.epoch)) return;
  const auto newest = decode_certificate(parts_.store.finalization());
  if (newest && newest->epoch == request.epoch && newest->view > request.from_view) send_certificate(peer, *newest);
}

// Sends a finalization to the peers that are not validators. Call it only once the finalization is stored. A peer that
// connects later gets the stored one, and would miss a finalization that was announced but still being written.
void Core::notify_followers(const consensus::QuorumCertificate& finalization) {
  for (const std::size_t peer : connections_.peers())
    if (!membership_.validator_of(peer)) send_certificate(peer, finalization);
}

}  // namespace kimberlite::runtime
