// What comes from peers and what goes to them.
#include <algorithm>
#include <boost/asio/post.hpp>
#include <chrono>
#include <optional>
#include <set>
#include <utility>
#include <variant>

#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/core/core.h"
#include "node/runtime/machine/clock.h"
#include "node/runtime/machine/log.h"
#include "node/runtime/peers/codec.h"
#include "node/runtime/peers/range_answer.h"
#include "proto/base/assert.h"
#include "proto/envelope.h"

namespace kimberlite::runtime {
namespace {

// Of the pool that a leader may lack, at most this much.
constexpr std::size_t kForwardEnvelopesMax = 1'000;

template <typename... Visitors>
struct Overloaded : Visitors... {
  using Visitors::operator()...;
};

}  // namespace

void Core::peer_connected(std::size_t peer, const net::PeerHello& hello) {
  lines_.connected(peer);
  epochs_.reset_peer(peer);
  notes_[peer] = {.rules = hello.rules,
                  .software = hello.software,
                  .told_height = Height{hello.final_height},
                  .signed_size = notes_[peer].signed_size,
                  .clock_ms = wall_now_ms().value + hello.clock_apart_ms - steady_now_ms().value,
                  .connected_at = NodeClock::now()};
  const std::string name = membership_.name_of(peer);
  const auto validator = membership_.validator_of(peer);
  was_called_ = was_called_ || (validator && calls_us(*validator));
  log_event(Level::kInfo, "peer_connected", {{"participant", name}, {"final_height", hello.final_height}});
  if (std::abs(hello.clock_apart_ms) > net::kClockApartMaxMs)
    log_event(Level::kWarn, "clock_apart", {{"participant", name}, {"ms", std::to_string(hello.clock_apart_ms)}});
  right_.hear_height(peer, hello.final_height);
  if (!said_that_we_vote_) send_standing(peer);
  greet(peer);
  right_.consider();
}

void Core::greet(std::size_t peer) {
  if (const auto validator = membership_.validator_of(peer)) step(consensus::PeerConnected{*validator});
  // In a new epoch there may be nothing yet that would tell it that the one before is over.
  epochs_.announce_epoch(peer);
  send_recoveries(peer);
  if (is_halted()) return;
  if (const auto newest = decode_certificate(parts_.store.finalization()); newest && !membership_.validator_of(peer))
    send_certificate(peer, *newest);
  // It missed what was gossiped while it was away, and we may be the only one who has it.
  lines_.send_envelopes(peer, pool_.in_order(kForwardEnvelopesMax));
  if (const auto vote = parts_.checkpoints.own_newest(); vote && self()) send_checkpoint(*vote, peer);
}

void Core::peer_disconnected(std::size_t peer, const Error& why) {
  const bool was_connected = lines_.reaches(peer);
  lines_.disconnected(peer);
  answers_.disconnected(peer);
  epochs_.reset_peer(peer);
  PeerNote& note = notes_[peer];
  note = note.without_connection();
  if (why.reason == Reason::UNKNOWN_KEY) note.key_trouble = why.message;
  note.lost = why.message;
  log_event(Level::kInfo, "peer_disconnected", {{"participant", membership_.name_of(peer)}, {"why", why.to_string()}});
  // Whoever was never here since the start is waited for as long as ever. Others may still have to show us votes of our
  // own key, if the journal was lost or set back, and in a turn that passes at once a new vote could contradict them.
  const auto validator = membership_.validator_of(peer);
  if (was_connected && validator) step(consensus::PeerDisconnected{*validator});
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
  epochs_.admit_later_validators(epochs);
}

void Core::punish(std::size_t peer, const Error& why) {
  parts_.metrics.peer_message_refused(reason_name(why.reason));
  // Many small frames may be on their way by the time that a connection is closed for the first of them.
  if (std::exchange(notes_[peer].at_fault, true)) return;
  log_event(Level::kWarn, "peer_message_refused",
            {{"participant", membership_.name_of(peer)}, {"why", why.to_string()}});
  lines_.network().punish(peer, why);
}

// How far the peer is, and by which clock. What greets may have been signed long ago: then the Hello has told its
// clock.
void Core::hear_signature(std::size_t peer, LogSize size, const std::optional<Cosignature>& cosignature) {
  constexpr std::chrono::seconds kGreeting{5};
  PeerNote& note = notes_[peer];
  if (size <= note.signed_size) return;
  note.signed_size = size;
  if (cosignature && NodeClock::now() - note.connected_at > kGreeting)
    note.clock_ms = static_cast<std::int64_t>(cosignature->time_s) * 1'000 - steady_now_ms().value;
}

// What was verified for one epoch is nothing in the next, which may have begun meanwhile.
void Core::receive(std::size_t peer, const consensus::Message& message, Epoch spoken) {
  if (spoken != membership_.epoch()) return;
  epochs_.record_peer_epoch(peer, spoken);
  const auto* shown = std::get_if<consensus::VoteMessage>(&message);
  if (right_.is_held() && shown != nullptr && shown->vote.validator == membership_.place())
    return right_.hear_own_vote();
  step(consensus::Received{membership_.validator_of(peer), message});
}

void Core::deliver(std::size_t peer, PeerInput input) {
  if (stopping_) return;
  std::visit(Overloaded{
                 [&](const consensus::VoteMessage& vote) { receive(peer, vote, vote.vote.epoch); },
                 [&](const consensus::QuorumCertificate& certificate) {
                   if (certificate.rescue.empty())
                     receive(peer, certificate, certificate.epoch);
                   else
                     take_rescue(peer, certificate);
                 },
                 [&](const consensus::QuorumCertificateRequest& request) { receive(peer, request, request.epoch); },
                 [&](OtherEpochFrame& frame) { epochs_.on_other_epoch_frame(peer, std::move(frame)); },
                 [&](ProposalFrame& frame) { take_proposal(peer, std::move(frame)); },
                 [&](const EnvelopesFrame& frame) { take_envelopes(peer, frame); },
                 [&](BlockFrame& frame) { on_body(peer, std::move(frame)); },
                 [&](LogRangeFrame& frame) { catch_up_->on_range(peer, std::move(frame)); },
                 [&](const StandingFrame& frame) { notes_[peer].votes = frame.votes; },
                 [&](const auto& request) { answers_.answer(peer, request); },
             },
             input);
}

// A leader speaks for itself. Who passes a proposal on may have changed what its vote does not cover: the envelopes.
void Core::take_proposal(std::size_t peer, ProposalFrame frame) {
  const consensus::Vote& vote = frame.proposal.vote;
  if (vote.epoch != membership_.epoch()) return;
  if (membership_.validator_of(peer) != vote.validator) {
    parts_.metrics.peer_message_refused(reason_name(Reason::WRONG_PARTY));
    return;
  }
  proposals_.hear(frame.proposal.block.digest, vote.validator, std::move(frame.record_leaf),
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
                   sendable = certificate.rescue.empty();  // peers are told of that one as the next epoch begins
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
                   bodies_.recall(proposal.block.digest);
                   sendable = encode_proposal(proposal, *message.mutable_proposal());
                 },
             },
             outgoing.message);
  if (!sendable) return;
  if (outgoing.to) {
    if (const auto peer = membership_.peer_of(*outgoing.to)) lines_.send(*peer, priority, message);
  } else {
    lines_.send_to_all(priority, message);
  }
}

// A proposal carries its block's record and ids; both are here for whatever we propose or repeat.
bool Core::encode_proposal(const consensus::Proposal& proposal, v1::Proposal& out) const {
  encode(proposal.vote, *out.mutable_vote());
  out.set_parent_view(proposal.parent_view.value);
  if (const auto block = execution_.find(proposal.block.digest)) {
    out.set_record_leaf(block->record_leaf);
    for (const auto& envelope : block->envelopes) out.add_envelope_ids(std::string(envelope->id().view()));
    return true;
  }
  if (proposals_.encode(proposal.block.digest, out)) return true;
  // Final here, and certified in a later view: what was said of it there is to be decided, too (rule 3).
  const auto final_one = final_block_in(execution_.final_state(), proposal.block.digest);
  if (!final_one) return false;
  out.set_record_leaf(final_one->record_leaf());
  for (const auto& signed_bytes : final_one->envelopes())
    out.add_envelope_ids(std::string(envelope_id(signed_bytes).view()));
  return true;
}

// Release 0.1.0, which names no rules and so counts as knowing number 1, ends the connection over a message that it
// does not know.
void Core::send_checkpoint(const CheckpointVote& vote, std::optional<std::size_t> peer) {
  v1::PeerMessage cosigned;
  encode(vote, *cosigned.mutable_cosigned_checkpoint());
  v1::PeerMessage plain;
  encode(vote, *plain.mutable_checkpoint_signature());
  const auto cosigned_bytes = frame_of(cosigned);
  const auto plain_bytes = frame_of(plain);
  for (const std::size_t each : peer ? std::set{*peer} : lines_.peers())
    lines_.network().send(each, net::Priority::kEnvelope, notes_.at(each).rules > 1 ? cosigned_bytes : plain_bytes);
}

void Core::take_envelopes(std::size_t peer, const EnvelopesFrame& frame) {
  if (frame.envelopes.empty()) return;
  Proposals::Envelopes* const wanted = proposals_.newest_gathering();
  if (wanted != nullptr) pool_.make_room_for(wanted->ids);
  std::uint64_t work_bytes = 0;
  for (const auto& envelope : frame.envelopes) {
    const Digest& id = envelope->id();
    if (pool_.find(id) || execution_.final_location(id)) continue;
    if (is_too_early(*envelope)) continue;
    const bool needed = wanted != nullptr && wanted->asked.contains(id);
    const auto spent = take_envelope({envelope, peer, needed}, work_bytes <= kTrialWorkBytesMax);
    if (!spent) {
      parts_.metrics.peer_message_refused(reason_name(Reason::OVERLOADED));
      continue;
    }
    work_bytes += *spent;
    if (needed) wanted->asked.erase(id);
  }
  retry_waiting();
  update_work();
  told_more_work();
}

// Bytes of records that a trial read and wrote; nullopt if there is no room, or nobody may try it now.
std::optional<std::uint64_t> Core::take_envelope(const Pool::Untried& untried, bool may_try) {
  const Height height = execution_.final_state().tip().height;
  const bool crowded = pool_.crowded();
  if (crowded && !untried.needed && !may_try) return std::nullopt;
  const auto added = untried.needed ? pool_.add_needed(untried.envelope, height, untried.peer)
                                    : pool_.add_untried(untried.envelope, height, untried.peer);
  if (added == Pool::Added::kFull) return std::nullopt;
  return crowded && may_try ? try_envelope(untried) : 0;
}

// A proposal may need what our own trial refuses: it is kept, but it is no work of ours.
std::uint64_t Core::try_envelope(const Pool::Untried& untried) {
  const Digest& id = untried.envelope->id();
  const auto trial = execution_.trial(*untried.envelope, wall_now_ms());
  if (!trial.refusal) {
    pool_.trust(id);
  } else if (untried.needed || pool_.doubted(untried.peer) < kDoubtedEachMax) {
    pool_.doubt(id, untried.peer);
  } else {
    pool_.remove(id);
    parts_.metrics.peer_message_refused(reason_name(Reason::OVERLOADED));
  }
  return trial.work_bytes;
}

// Nobody proposes what the final state refuses by now: it would be work for every leader in turn, and for none.
void Core::forward_pool(consensus::ValidatorIndex leader) {
  std::uint64_t work_bytes = 0;
  for (const auto& envelope : pool_.workable(kForwardEnvelopesMax)) {
    if (work_bytes > kTrialWorkBytesMax) break;
    if (!execution_.undecided_has(envelope->id())) work_bytes += intake_.judge(envelope);
  }
  update_work();
  if (const auto peer = membership_.peer_of(leader)) lines_.send_envelopes(peer, pool_.in_order(kForwardEnvelopesMax));
}

}  // namespace kimberlite::runtime
