// Core's handling of peer connections, and of the messages that it receives and sends.
#include <algorithm>
#include <boost/asio/post.hpp>
#include <chrono>
#include <optional>
#include <set>
#include <utility>
#include <variant>

#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/core/core.h"
#include "node/runtime/peers/codec.h"
#include "node/runtime/peers/range_response.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/platform/log.h"
#include "proto/base/assert.h"
#include "proto/messages/envelope.h"

namespace kimberlite::runtime {
namespace {

template <typename... Visitors>
struct Overloaded : Visitors... {
  using Visitors::operator()...;
};

// Returns the view of the validator's vote in the message, if it has one.
std::optional<View> view_voted_in(const consensus::Message& message,
                                  std::optional<consensus::ValidatorIndex> validator) {
  if (!validator) return std::nullopt;
  const auto* vote = std::get_if<consensus::VoteMessage>(&message);
  if (vote != nullptr && vote->vote.validator == *validator) return vote->vote.view;
  const auto* certificate = std::get_if<consensus::QuorumCertificate>(&message);
  if (certificate != nullptr && std::ranges::binary_search(certificate->validators, *validator))
    return certificate->view;
  return std::nullopt;
}

}  // namespace

void Core::peer_connected(std::size_t peer, const net::PeerHello& hello) {
  connections_.connected(peer);
  epochs_.reset_peer(peer);
  peer_info_[peer] = {.rules = hello.rules,
                      .software = hello.software,
                      .reported_height = Height{hello.final_height},
                      .clock_ms = wall_now_ms().value + hello.clock_offset_ms - steady_now_ms().value,
                      .connected_at = NodeClock::now()};
  const std::string name = membership_.name_of(peer);
  log_event(Level::kInfo, "peer_connected", {{"participant", name}, {"final_height", hello.final_height}});
  if (std::abs(hello.clock_offset_ms) > net::kClockOffsetMaxMs)
    log_event(Level::kWarn, "clock_apart", {{"participant", name}, {"ms", std::to_string(hello.clock_offset_ms)}});
  send_initial_state(peer);
  // The status comes last, so that a peer with an empty journal knows that all of its earlier votes have been echoed.
  send_voting_status(peer);
  if (!is_halted()) gossip_.connected(peer);
  schedule_offline_report();
}

void Core::send_initial_state(std::size_t peer) {
  if (const auto validator = membership_.validator_of(peer)) step(consensus::PeerConnected{*validator});
  // Inform the peer that the previous epoch has ended. The new epoch may have no traffic yet that would reveal this.
  epochs_.announce_epoch(peer);
  send_recoveries(peer);
  if (is_halted()) return;
  if (const auto newest = decode_certificate(parts_.store.finalization()); newest && !membership_.validator_of(peer))
    send_certificate(peer, *newest);
  if (const auto vote = parts_.checkpoints.own_newest(); vote && self()) send_checkpoint(*vote, peer);
}

void Core::peer_disconnected(std::size_t peer, const Error& why) {
  const bool was_connected = connections_.is_connected(peer);
  connections_.disconnected(peer);
  gossip_.disconnected(peer);
  request_handler_.disconnected(peer);
  epochs_.reset_peer(peer);
  PeerInfo& note = peer_info_[peer];
  note = note.without_connection();
  const bool is_too_old = why.reason == Reason::RELEASE_TOO_OLD;
  if (is_too_old) note.too_old = why.message.text();
  if (why.reason == Reason::UNKNOWN_KEY) note.refusal = why.message.text();
  note.disconnect_reason = why.message.text();
  log_event(is_too_old ? Level::kWarn : Level::kInfo, "peer_disconnected",
            {{"participant", membership_.name_of(peer)}, {"why", describe_peer_error(why)}});
  const auto validator = membership_.validator_of(peer);
  // A validator that was never connected is left to report_offline_validators().
  if (was_connected && validator) step(consensus::PeerDisconnected{*validator});
}

// Reaching f + 1 peers guarantees an honest one, but the node keeps searching until it has a full quorum. A disaster
// recovery may have replaced all of the reached peers without their knowledge.
std::vector<std::string> Core::unreachable_addresses() const {
  std::set<std::string> reached;  // by participant, because the peers may include several keys of one
  for (const std::size_t peer : connections_.peers()) reached.insert(membership_.name_of(peer));
  const ValidatorSet& validators = membership_.validators();
  const bool enough = reached.size() >= validators.weak_quorum_size() && reached.size() + 1 >= validators.quorum_size();
  return enough ? std::vector<std::string>() : membership_.addresses_except(reached);
}

void Core::on_validators_discovered(const EpochSets& epochs) {
  if (stopping_) return;
  // Check the disaster recoveries here too. If one of them retired this node's key, peers may all reject its
  // connections, and discovery is then its only way to learn of that recovery.
  for (const Recovery& recovery : epochs.recoveries)
    if (const auto certificate = decode_certificate(recovery.certificate))
      static_cast<void>(conflicts_.examine_recovery(*certificate));
  epochs_.admit_later_validators(epochs);
}

void Core::configure_peers(std::map<std::string, std::string> addresses, std::map<std::string, PublicKey> keys) {
  if (!stopping_) epochs_.configure_peers(std::move(addresses), std::move(keys));
}

void Core::punish(std::size_t peer, const Error& why) {
  parts_.metrics.peer_message_refused(reason_name(why.reason));
  // More frames from the peer may already be queued. Log and disconnect only once.
  if (std::exchange(peer_info_[peer].punished, true)) return;
  log_event(Level::kWarn, "peer_message_refused",
            {{"participant", membership_.name_of(peer)}, {"why", describe_peer_error(why)}});
  connections_.network().punish(peer, why);
}

// A signature's timestamp normally updates the estimate of the peer's clock. Right after connecting, the timestamp is
// ignored: the signature may be old, and the Hello message has just supplied the peer's time.
void Core::on_checkpoint_signature(std::size_t peer, LogSize size, const Cosignature& cosignature) {
  constexpr std::chrono::seconds kInitialStatePeriod{5};
  PeerInfo& note = peer_info_[peer];
  if (size <= note.signed_size) return;
  note.signed_size = size;
  if (NodeClock::now() - note.connected_at > kInitialStatePeriod)
    note.clock_ms = static_cast<std::int64_t>(cosignature.time_s) * 1'000 - steady_now_ms().value;
}

// Passes a verified message to consensus. Drops it if the epoch has changed since it was verified.
void Core::receive(std::size_t peer, const consensus::Message& message, Epoch message_epoch) {
  if (message_epoch != membership_.epoch()) return;
  epochs_.record_peer_epoch(peer, message_epoch);
  const auto* request = std::get_if<consensus::QuorumCertificateRequest>(&message);
  if (request != nullptr && !membership_.validator_of(peer)) return answer_follower(peer, *request);
  if (const auto view = view_voted_in(message, membership_.own_index())) on_own_vote(message_epoch, *view);
  step(consensus::Received{membership_.validator_of(peer), message});
}

void Core::deliver(std::size_t peer, PeerInput input) {
  if (stopping_) return;
  std::visit(Overloaded{
                 [&](const consensus::VoteMessage& vote) { receive(peer, vote, vote.vote.epoch); },
                 [&](const consensus::QuorumCertificate& certificate) {
                   if (certificate.recovery_proof.empty())
                     receive(peer, certificate, certificate.epoch);
                   else
                     on_recovery_certificate(peer, certificate);
                 },
                 [&](const consensus::QuorumCertificateRequest& request) { receive(peer, request, request.epoch); },
                 [&](OtherEpochFrame& frame) {
                   if (frame.own_vote) on_own_vote(frame.epoch, *frame.own_vote);
                   epochs_.on_other_epoch_frame(peer, std::move(frame));
                 },
                 [&](ProposalFrame& frame) { on_proposal(peer, std::move(frame)); },
                 [&](const EnvelopesFrame& frame) { on_envelopes(peer, frame); },
                 [&](const EnvelopeRequestFrame& frame) { gossip_.respond(peer, frame.ids); },
                 [&](EnvelopeOfferFrame& frame) { on_offer(peer, std::move(frame)); },
                 [&](BlockFrame& frame) { on_body(peer, std::move(frame)); },
                 [&](LogRangeFrame& frame) { catch_up_->on_range(peer, std::move(frame)); },
                 [&](const VotingStatusFrame& frame) {
                   peer_info_[peer].votes = frame.votes;
                   eligibility_.on_initial_state(peer, peer_info_[peer].reported_height);
                 },
                 [&](const auto& request) { request_handler_.handle(peer, request); },
             },
             input);
}

// Accepts a proposal only directly from its leader. The signature does not cover the envelope ids, so a relaying peer
// could have altered them.
void Core::on_proposal(std::size_t peer, ProposalFrame frame) {
  const consensus::Vote& vote = frame.proposal.vote;
  if (vote.epoch != membership_.epoch()) return;
  if (membership_.validator_of(peer) != vote.validator) {
    parts_.metrics.peer_message_refused(reason_name(Reason::WRONG_PARTY));
    return;
  }
  proposals_.add(frame.proposal.block.digest, vote.validator, std::move(frame.record_leaf),
                 std::move(frame.envelope_ids));
  receive(peer, frame.proposal, vote.epoch);
}

void Core::send(const consensus::Outgoing& outgoing) {
  v1::PeerMessage message;
  auto priority = net::Priority::kVote;
  bool sendable = true;
  std::visit(Overloaded{
                 [&](const consensus::VoteMessage& vote) {
                   encode(vote.vote, *message.mutable_vote()->mutable_vote());
                   message.mutable_vote()->set_final_view(vote.final_view.value);
                 },
                 [&](const consensus::QuorumCertificate& certificate) {
                   // Do not send a disaster recovery certificate here. EpochManager sends it when the next epoch
                   // begins.
                   sendable = certificate.recovery_proof.empty();
                   encode(certificate, *message.mutable_certificate());
                 },
                 [&](const consensus::QuorumCertificateRequest& request) {
                   auto& out = *message.mutable_certificate_request();
                   out.set_epoch(request.epoch.value);
                   out.set_from_view(request.from_view.value);
                   out.set_finalization_only(request.finalization_only);
                 },
                 [&](const consensus::Proposal& proposal) {
                   priority = net::Priority::kProposal;
                   bodies_.ensure_executed(proposal.block.digest);
                   sendable = encode_proposal(proposal, *message.mutable_proposal());
                 },
             },
             outgoing.message);
  if (!sendable) return;
  if (outgoing.to) {
    if (const auto peer = membership_.peer_of(*outgoing.to)) connections_.send(*peer, priority, message);
  } else {
    connections_.send_to_all(priority, message);
  }
}

// Encodes a proposal with its block's record and envelope ids. Returns false if the block is not available.
bool Core::encode_proposal(const consensus::Proposal& proposal, v1::Proposal& out) const {
  encode(proposal.vote, *out.mutable_vote());
  out.set_parent_view(proposal.parent_view.value);
  if (const auto block = execution_.find(proposal.block.digest)) {
    out.set_record_leaf(block->record_leaf);
    for (const auto& envelope : block->envelopes) out.add_envelope_ids(std::string(envelope->id().view()));
    return true;
  }
  if (proposals_.encode(proposal.block.digest, out)) return true;
  // Look in the final log too. A block that is final on this node can be proposed again in a later view, and that view
  // must also be decided (rule 3 of consensus/README.md).
  const auto final_one = final_block_in(execution_.final_state(), proposal.block.digest);
  if (!final_one) return false;
  out.set_record_leaf(final_one->record_leaf());
  for (const auto& signed_bytes : final_one->envelopes())
    out.add_envelope_ids(std::string(envelope_id(signed_bytes).view()));
  return true;
}

void Core::send_checkpoint(const CheckpointVote& vote, std::optional<std::size_t> peer) {
  v1::PeerMessage message;
  encode(vote, *message.mutable_cosigned_checkpoint());
  if (peer)
    connections_.send(*peer, net::Priority::kProposal, message);
  else
    connections_.send_to_all(net::Priority::kProposal, message);
}

}  // namespace kimberlite::runtime
