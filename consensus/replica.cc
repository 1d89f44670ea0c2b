// The replica's step function: dispatches one input, applies every rule that is enabled, and returns the actions. The
// rules are in voter.cc, finality.cc and exchange.cc, numbered as in README.md.
#include "consensus/replica.h"

#include <algorithm>
#include <utility>

#include "consensus/internal/replica_impl.h"
#include "proto/base/assert.h"

namespace kimberlite::consensus {

Replica::Replica(Config config, Recovered recovered)
    : impl_(std::make_unique<Impl>(std::move(config), std::move(recovered))) {}
Replica::~Replica() = default;
Replica::Replica(const Replica& other) : impl_(std::make_unique<Impl>(*other.impl_)) {}
Replica::Replica(Replica&&) noexcept = default;
Replica& Replica::operator=(Replica&&) noexcept = default;

Actions Replica::start(TimeMs now) {
  return impl_->start(now);
}
Actions Replica::step(const Input& input, TimeMs now) {
  return impl_->step(input, now);
}
Actions Replica::begin_epoch(Config config, BlockRef closing, TimeMs now) {
  impl_ = std::make_unique<Impl>(std::move(config), closing, *impl_);
  return impl_->start(now);
}
Epoch Replica::epoch() const {
  return impl_->epoch();
}
View Replica::final_view() const {
  return impl_->final_view();
}
ReplicaStatus Replica::status() const {
  return impl_->status();
}

Actions Replica::Impl::step(const Input& input, TimeMs now) {
  now_ = std::max(now_, now);
  std::visit([this](const auto& one) { on(one); }, input);
  apply_rules();
  Actions actions = take_actions();
  checker_.check(&input, actions, checker_state());
  return actions;
}

ReplicaState Replica::Impl::checker_state() const {
  return {.view = view_,
          .final_view = certificates_.final_view(),
          .root = blocks_.root(),
          .may_vote = may_vote(),
          .entered_by = entered_by_ ? &*entered_by_ : nullptr,
          .vote_views = votes_.size(),
          .proposals = proposals_.size(),
          .certificates = &certificates_};
}

/// Applies the rules repeatedly until the state stops changing, then sends the messages and requests that are due.
void Replica::Impl::apply_rules() {
  do {
    changed_ = false;
    round_.wanted_above.reset();
    round_.wants_finalization = false;
    commit_final();
    finalize_votes();
    refresh_timers();
    lead();
    consider_proposal();
    nullify_if_due();
  } while (changed_);
  send_initial_requests();
  plan_fetches();
  for (Forwarding& group : forwarding_) forward_certificates(group);
  pull_certificates();
  retry();
}

Actions Replica::Impl::take_actions() {
  note_deadlines();
  return std::exchange(actions_, Actions{});
}

// ---- inputs -------------------------------------------------------------------------------------------------------

void Replica::Impl::on(const Received& input) {
  if (input.from && *input.from >= validators_) return;
  if (input.from) peers_[*input.from].unresponsive = false;
  std::visit([&](const auto& message) { on_message(message, input.from); }, input.message);
}

void Replica::Impl::on_message(const VoteMessage& message, std::optional<ValidatorIndex> from) {
  if (message.vote.validator == config_.self) return detect_rollback(message.vote);
  // The final view is not signed, so trust it only if the vote came directly from the voter.
  const bool from_voter = from == message.vote.validator;
  track_vote(message.vote, from_voter ? message.final_view : peers_[message.vote.validator].final_view, from_voter);
  count_vote(message.vote);
}

void Replica::Impl::on_message(const QuorumCertificate& certificate, std::optional<ValidatorIndex> from) {
  if (from) track_certificate(*from, certificate);
  accept_certificate(certificate);
}

void Replica::Impl::on_message(const Proposal& proposal, std::optional<ValidatorIndex> from) {
  const Vote& vote = proposal.vote;
  if (vote.validator == config_.self) return detect_rollback(vote);
  track_vote(vote, peers_[vote.validator].final_view, from == vote.validator);
  const bool leads = vote.validator == leader_of(vote.view);
  if (!leads) actions_.refused.push_back({vote.validator, Reason::WRONG_PARTY});
  const bool in_time = vote.view > certificates_.final_view();
  const bool in_window = vote.view <= horizon() && !too_old(vote.view);
  const bool is_wanted = missing_.contains(proposal.block.digest);  // rule 16
  if (leads && in_window && (in_time || is_wanted) && proposals_.emplace(vote.view, proposal).second)
    blocks_.learn(proposal.block);
  count_vote(vote);
}

void Replica::Impl::on_message(const QuorumCertificateRequest& request, std::optional<ValidatorIndex> from) {
  if (from && from != config_.self) serve_certificate_request(request, *from);
}

void Replica::Impl::on(const Tick& /*input*/) {}

void Replica::Impl::on(const RolledBack& /*input*/) {
  if (!rolled_back_) rolled_back_ = actions_.rolled_back = true;  // rule 18
}

void Replica::Impl::on(const WorkChanged& input) {
  const bool arrived = input.has_work && !has_work_;
  has_work_ = input.has_work;
  if (has_work_) round_.build_again_at.reset();
  // Rule 12: views that timed out while there was no work do not indicate a slow network, so reset the back-off.
  if (arrived && !lost_with_work_ && back_off_.current_ms() > config_.delta_ms) {
    back_off_.reset();
    timers_.stop();
  }
}

void Replica::Impl::on(const Built& input) {
  if (input.view != view_ || !round_.building) return;
  const BlockRef parent = round_.building->parent;
  // View numbers restart in each epoch, so this may be a late result from the previous epoch. Ignore it if its parent
  // differs.
  if (input.block && input.block->parent != parent.digest) return;
  round_.building.reset();
  round_.build_again_at = later(now_, std::max<std::int64_t>(1, config_.delta_ms / 2));
  if (!input.block || !may_vote() || !own_.may_notarize(view_)) return;
  KIMBERLITE_ASSERT(input.block->view == view_, "a built block is for the requested view");
  KIMBERLITE_ASSERT(input.block->height.value == parent.height.value + 1, "a built block extends the requested parent");
  propose(*input.block, round_.building_on);
}

void Replica::Impl::on(const Verified& input) {
  verifying_.erase(input.block);
  const auto found = proposals_.find(view_);
  if (input.view != view_ || found == proposals_.end() || found->second.block.digest != input.block) return;
  if (!input.valid) {
    round_.invalid = true;
    return;
  }
  if (!may_vote() || !own_.may_notarize(view_)) return;
  const Vote vote = cast(VoteKind::kNotarize, view_, input.block).vote;  // rule 5
  actions_.send_after_persist.push_back(Outgoing{std::nullopt, VoteMessage{vote, certificates_.final_view()}});
}

void Replica::Impl::on(const BodyReady& input) {
  blocks_.set_ready(input.block);
  for (const Vote& vote : own_.release_withheld(input.block.digest)) count_vote(vote);  // rule 18
}

void Replica::Impl::on(const Durable& input) {
  for (const Vote& vote : own_.mark_durable(input.sequence)) {
    peers_.record_vote(vote.validator, vote.view);
    count_vote(vote);
  }
}

// ---- timers -------------------------------------------------------------------------------------------------------

void Replica::Impl::note_deadline(std::optional<TimeMs> deadline) {
  // Ignore past deadlines: they were handled in this step, or are waiting for something other than time.
  if (deadline && *deadline > now_) actions_.wake_at = earlier(actions_.wake_at, deadline);
}

void Replica::Impl::note_deadlines() {
  note_deadline(timers_.next_deadline(now_));
  note_deadline(retry_at_);
  for (const Forwarding& group : forwarding_) note_deadline(group.at);
  if (timed_out_ && timers_.running()) note_deadline(timed_out_->votes_due);
  note_deadline(pull_at_);
  note_deadline(certificate_request_due());
  if (round_.invalid) note_deadline(invalid_due());
  if (tip_view_ > certificates_.final_view() && config_.self) {
    note_deadline(later(tip_since_, config_.delta_ms));
    if (leader_of(view_) == config_.self) note_deadline(later(tip_since_, config_.delta_ms + config_.delta_ms / 2));
  }
  if (has_work_ && leader_of(view_) == config_.self) note_deadline(round_.build_again_at);
  if (commit_stuck_since_ && !catching_up_) {
    note_deadline(later(*commit_stuck_since_, config_.delta_ms));
    note_deadline(later(*commit_stuck_since_, kFetchTimeoutDeltas * config_.delta_ms));
  }
}

// ---- status -------------------------------------------------------------------------------------------------------

ReplicaStatus Replica::Impl::status() const {
  ReplicaStatus status;
  status.view = view_;
  status.leader = leader_of(view_);
  status.final_view = certificates_.final_view();
  status.final_height = blocks_.root().height;
  const auto tip = certificates_.certified_in(tip_view_);
  if (const BlockRef* block = tip ? blocks_.find(*tip) : nullptr; block != nullptr)
    status.certified_above_final = block->height.value - blocks_.root().height.value;
  status.has_work = has_work_;
  status.rolled_back = rolled_back_;
  for (std::uint64_t turn = 0; turn < validators_; ++turn)
    if (const View view{view_.value + turn}; skips_leader(view)) status.skipped.push_back(leader_of(view));
  std::sort(status.skipped.begin(), status.skipped.end());
  status.wait_reason = wait_reason();
  if (status.wait_reason.empty()) {
    status.wait_reason = wait_reason_in_view();
    status.awaited_leader = status.leader;
  }
  return status;
}

std::string Replica::Impl::wait_reason() const {
  if (blocks_.root().closes_epoch) return "storing the block that closed the epoch";
  if (rolled_back_)
    return "this node key signed votes that are missing from the vote journal, so it must not vote again";
  if (catching_up_) return "catching up with the final log";
  if (!missing_.empty()) return "fetching the bodies of " + std::to_string(missing_.size()) + " certified blocks";
  if (round_.wanted_above) return "fetching certificates above view " + std::to_string(round_.wanted_above->value);
  return needs_progress() ? "" : "idle: no envelopes are waiting";
}

// Describes what the replica is waiting for in this view. The caller appends the leader's name.
std::string Replica::Impl::wait_reason_in_view() const {
  if (own_.nullified(view_)) return "waiting for votes to skip the view led by";
  const auto proposal = proposals_.find(view_);
  if (proposal == proposals_.end()) return "waiting for the proposal of";
  if (verifying_.contains(proposal->second.block.digest)) return "verifying the proposal of";
  return "waiting for votes on the proposal of";
}

}  // namespace kimberlite::consensus
