#include "node/runtime/core/voting_eligibility.h"

#include <chrono>
#include <utility>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/roll.pb.h"
#include "node/ledger/rules.h"
#include "node/runtime/peers/codec.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/platform/log.h"
#include "proto/base/assert.h"
#include "proto/base/release.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"

namespace kimberlite::runtime {
namespace {

constexpr std::int64_t kSlotRequestExpiryMs = 60'000;

// Returns the height of the block that closed the epoch, or the final height if the epoch is still open.
Height last_height(const storage::Snapshot& state, Epoch epoch) {
  const auto link = state.epoch_link(epoch);
  return link ? closing_block_of_link(*link).height : state.tip().height;
}

// A command builds the block of a disaster recovery, so that block implies no vote.
bool implies_vote_by(const BlockHeader& header, const std::string& participant) {
  return !header.is_recovery && header.proposer == participant;
}

// Returns true if the key's participant proposed a final block in any epoch in which the key was a validator.
bool has_proposed(const GenesisDocument& genesis, const storage::Snapshot& state, Epoch newest, const PublicKey& key) {
  for (Epoch epoch = newest; epoch.value > 0; --epoch.value) {
    const ValidatorSet set = validators_of(genesis, state, epoch);
    const auto index = set.index_of(key);
    if (!index) continue;
    const Height before = epoch.value == 1 ? Height{} : last_height(state, Epoch{epoch.value - 1});
    for (Height height = last_height(state, epoch); height > before; --height.value) {
      const auto record = state.record_leaf(height);
      const auto header = record ? decode_block_leaf(*record) : std::unexpected(Error{});
      KIMBERLITE_ASSERT(header, "the record of a final block can be decoded");
      if (implies_vote_by(*header, set[*index].participant)) return true;
    }
  }
  return false;
}

}  // namespace

Error key_retired_error() {
  return {Reason::JOURNAL_ROLLED_BACK, "votes", "this node's key has cast votes that are missing from its vote journal",
          "Either another machine uses the same key, or the data folder was emptied or is an old copy. Stop any such "
          "machine, and give the node a new key with `kimberlite node replace`. But if the data folder is empty only "
          "because its disk is not mounted, stop the node, and mount the disk instead."};
}

void VotingEligibility::recover(const std::vector<consensus::JournalRecord>& journal) {
  for (const auto& record : journal) voted_.add(record);
  awaiting_first_vote_ = journal.empty();
  may_vote_ = !awaiting_first_vote_;
  if (log_has_unjournaled_proposal()) revoke();
}

std::optional<consensus::ValidatorIndex> VotingEligibility::voting_index() const {
  return may_vote_ ? parts_.membership.own_index() : std::nullopt;
}

std::string VotingEligibility::not_voting_reason() const {
  const Membership& membership = parts_.membership;
  if (voting_index() && is_fenced())
    return voted_.newest().second == View{}
               ? "this node made a recovery statement, and will vote again after the disaster recovery is carried out "
                 "(see manual/operations/disaster-recovery.md)"
               : "this node has already voted in a later epoch than its log reaches, and will vote again after it "
                 "catches up";
  if (voting_index()) return {};
  if (!parts_.ineligible_reason.empty()) return parts_.ineligible_reason;
  if (awaiting_first_vote_ && membership.own_index())
    return "this node's key has not voted yet, and will start when the node has connected to a quorum of validators "
           "and caught up with them";
  if (membership.candidate_participant())
    return "this node is registered, and will become a validator after it catches up";
  const std::string epoch = std::to_string(membership.epoch().value);
  if (const auto before = membership.previous_validators().index_of(parts_.key.public_key()))
    return Error{
        Reason::KEY_REVOKED, "node.key_file",
        membership.previous_validators()[*before].participant +
            " replaced or retired this node's key, so this node cannot vote in epoch " + epoch,
        "If the key file already contains the new key, restart the node. Otherwise see manual/operations/keys.md."}
        .to_string();
  return Error{Reason::UNKNOWN_KEY, "node.key_file",
               "the key " + parts_.key.public_key().hex() + " is not a validator's key in epoch " + epoch +
                   ", the newest epoch in this node's log",
               "If the key is already registered, check that the node can reach its peers to catch up. Otherwise "
               "register it with `kimberlite node register`."}
      .to_string();
}

// Consensus has already stopped voting at this point. Store the key's retirement so that it survives a restart, and log
// the reason.
void VotingEligibility::revoke() {
  may_vote_ = false;
  awaiting_first_vote_ = false;
  parts_.ineligible_reason = key_retired_error().to_string();
  log_event(Level::kError, "follower", {{"why", parts_.ineligible_reason}});
  parts_.writer.retire_key(parts_.key.public_key());
  parts_.revoked();
}

void VotingEligibility::on_initial_state(std::size_t peer, Height height) {
  if (awaiting_first_vote_) reported_heights_[peer] = height;
  reevaluate();
}

bool VotingEligibility::has_caught_up_with_peers() const {
  if (parts_.catching_up()) return false;
  const Membership& membership = parts_.membership;
  std::vector<Height> reported;
  for (const auto& [peer, height] : reported_heights_)
    if (membership.validator_of(peer)) reported.push_back(height);
  // Count this node even if it is still waiting to become a validator.
  const std::size_t nodes = membership.validators().size() + (membership.own_index() ? 0 : 1);
  return has_caught_up(nodes, parts_.execution.final_state().tip().height, std::move(reported));
}

// Submits a `node.ready` event. A registered node does not count towards quorums until that event is final. The event
// is rejected if the epoch has reached its limit of validator changes, so the timer retries it.
void VotingEligibility::request_validator_slot(const std::string& participant) {
  if (slot_requested_ || parts_.intake.draining()) return;
  const auto& state = parts_.execution.final_state();
  v1::NodeReady ready;
  ready.set_public_key(std::string(parts_.key.public_key().view()));
  ready.set_release(std::string(release_version()));
  v1::Envelope envelope;
  envelope.set_chain_id(std::string(parts_.genesis.chain_id.view()));
  envelope.set_participant(participant);
  envelope.set_not_after_ms(ledger::ledger_time(state, wall_now_ms()).value + kSlotRequestExpiryMs);
  envelope.set_nonce(std::string(state.tip().block.view().substr(0, kNonceBytes)));
  *envelope.add_events() = make_event(ready);
  const auto opened = open_envelope(sign_envelope(envelope, parts_.key), parts_.genesis.chain_id);
  KIMBERLITE_ASSERT(opened, "an envelope that this node signs is well-formed");
  log_event(Level::kInfo, "seat_asked_for", {{"participant", participant}, {"height", state.tip().height.value}});
  slot_requested_ = true;
  parts_.intake.submit(*opened, NodeClock::now() + std::chrono::milliseconds(kSlotRequestIntervalMs),
                       [](const SubmitResult&) {});
  slot_request_timer_.expires_after(std::chrono::milliseconds(kSlotRequestIntervalMs));
  slot_request_timer_.async_wait([this](const boost::system::error_code& error) {
    if (error) return;
    slot_requested_ = false;
    reevaluate();
  });
}

void VotingEligibility::reevaluate() {
  if (!awaiting_first_vote_ || stopped_ || !has_caught_up_with_peers()) return;
  if (const auto participant = parts_.membership.candidate_participant()) return request_validator_slot(*participant);
  if (!parts_.membership.own_index()) return;
  // Starting to vote restarts the replica from the stored state. Wait for pending commits first, or their blocks would
  // be finalized twice.
  if (parts_.storing()) return;
  awaiting_first_vote_ = false;
  reported_heights_.clear();
  const auto& state = parts_.execution.final_state();
  if (has_proposed(parts_.genesis, state, parts_.membership.epoch(), parts_.key.public_key())) return revoke();
  may_vote_ = true;
  log_event(Level::kInfo, "may_vote", {{"height", state.tip().height.value}});
  parts_.granted();
}

bool VotingEligibility::is_unjournaled_proposal(const BlockHeader& header) const {
  const auto own = voting_index();
  return own && header.epoch == parts_.membership.epoch() &&
         implies_vote_by(header, parts_.membership.validators()[*own].participant) &&
         !voted_.covers(header.epoch, header.view);
}

// Returns true if this node's key proposed a stored block of this epoch in a view that the journal does not cover. The
// search runs backwards from the newest block, and stops at the views that are too old to check.
bool VotingEligibility::log_has_unjournaled_proposal() const {
  if (!voting_index()) return false;
  const auto& state = parts_.execution.final_state();
  for (Height height = state.tip().height; height.value > 0; --height.value) {
    const auto record = state.record_leaf(height);
    const auto header = record ? decode_block_leaf(*record) : std::unexpected(Error{});
    KIMBERLITE_ASSERT(header, "the record of a final block can be decoded");
    if (header->epoch != parts_.membership.epoch() || voted_.is_too_old(header->epoch, header->view)) return false;
    if (is_unjournaled_proposal(*header)) return true;
  }
  return false;
}

void VotingEligibility::stop() {
  stopped_ = true;
  slot_request_timer_.cancel();
}

}  // namespace kimberlite::runtime
