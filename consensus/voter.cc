// The rules of a view: forming certificates from votes, entering views, checking proposals and casting votes. Rule
// numbers refer to README.md.
#include <algorithm>
#include <utility>

#include "consensus/internal/replica_impl.h"
#include "proto/base/assert.h"

namespace kimberlite::consensus {
namespace {

/// After this many journal records without a finalization, certificates are also saved outside the journal, which may
/// soon overwrite them. The number is a small fraction of the journal's capacity, because a record with 57 signatures
/// takes several journal blocks.
constexpr std::uint64_t kRecordsBeforeKeepingMax = 64;

}  // namespace

// ---- certificates and entering views (rules 1, 12) ----------------------------------------------------------------

void Replica::Impl::count_vote(const Vote& vote) {
  if (vote.view > horizon()) actions_.refused.push_back({vote.validator, Reason::FIELD_OUT_OF_RANGE});
  if (vote.view > horizon() || too_old(vote.view)) return;
  VoteSet& set = votes_.try_emplace(vote.view, validators_).first->second;
  const VoteSet::Added added = set.add(vote);
  if (added.contradicts) actions_.evidence.push_back(Evidence{vote.validator, *added.contradicts, vote});
  // Votes of a decided view are kept only to detect equivocation (rule 19).
  if (!added.fresh || vote.view <= certificates_.final_view()) return;
  changed_ = true;
  auto certificate = set.certificate(vote.kind, vote.block);
  if (!certificate) return;
  if (const BlockRef* block = blocks_.find(vote.block); block != nullptr) certificate->height = block->height;
  accept_certificate(*certificate);
}

void Replica::Impl::accept_certificate(const QuorumCertificate& certificate) {
  count_signers(certificate);
  const bool same_block = certificate.block == certificates_.final_block();
  if (!certificates_.add(certificate)) {
    // Rule 1 also holds for a decided view. A replica can still be in one if its log came without a finalization.
    if (certificate.view >= view_) enter(View{certificate.view.value + 1}, certificate);
    return;
  }
  changed_ = true;
  if (certificate.kind != VoteKind::kNullify && certificate.view > tip_view_) {
    tip_view_ = certificate.view;
    tip_since_ = now_;
  }
  if (certificate.kind == VoteKind::kFinalize) {
    back_off_.reset();  // rule 12
    lost_with_work_ = false;
    forget_decided();
    decided_sequence_ = own_.last_sequence() - own_.record_count();
    if (same_block) keep_finalization();
  } else if (keeping_) {
    actions_.keep.push_back(certificate);  // rule 18
  }
  if (certificate.view >= view_) enter(View{certificate.view.value + 1}, certificate);  // rule 1
}

void Replica::Impl::count_signers(const QuorumCertificate& certificate) {
  const bool recent = certificate.view <= horizon() && !too_old(certificate.view);
  for (std::size_t i = 0; i < certificate.validators.size(); ++i) {
    const ValidatorIndex signer = certificate.validators[i];
    peers_.record_vote(signer, certificate.view);
    const Vote vote = vote_in(certificate, i);
    if (signer == config_.self) detect_rollback(vote);
    if (!recent || signer == config_.self) continue;
    const auto added = votes_.try_emplace(vote.view, validators_).first->second.add(vote);
    if (added.contradicts) actions_.evidence.push_back(Evidence{signer, *added.contradicts, vote});
  }
}

// Updates the penalty of a view's leader, given the certificate `ended_by` that ended the view (rule 22). A nullified
// view counts against the leader only if there was work. A skipped turn does not change the penalty.
void Replica::Impl::update_leader_penalty(const QuorumCertificate& ended_by) {
  const ValidatorIndex leader = leader_of(ended_by.view);
  if (ended_by.view == view_ && round_.skipped) return;
  if (ended_by.kind != VoteKind::kNullify)
    peers_.record_used_turn(leader);
  else if (ended_by.view == view_ && has_work_)
    peers_.record_lost_turn(leader);
}

void Replica::Impl::lengthen_timeouts() {
  back_off_.lengthen();
  lost_with_work_ = lost_with_work_ || has_work_ || tip_view_ > certificates_.final_view();
}

// Updates the back-off, given the certificate `ended_by` that ended a view (rule 12). If the leader has cast no vote in
// the view, longer timeouts would only slow down the next absent leader. The view then counts only if such a vote
// arrives after all (see track_vote).
void Replica::Impl::update_back_off(const QuorumCertificate& ended_by) {
  const bool lost =
      ended_by.kind == VoteKind::kNullify || (ended_by.kind == VoteKind::kNotarize && own_.nullified(ended_by.view));
  if (!lost || round_.skipped) return;
  const ValidatorIndex leader = leader_of(ended_by.view);
  if (leader != config_.self && peers_[leader].last_vote_view < ended_by.view && finalized_recently())
    peers_[leader].missed_turn = ended_by.view;
  else
    lengthen_timeouts();
}

void Replica::Impl::enter(View view, const QuorumCertificate& by) {
  update_leader_penalty(by);  // rule 22
  update_back_off(by);        // rule 12
  const bool waited = round_.waiting_since && now_ >= later(*round_.waiting_since, config_.delta_ms);
  if (by.kind == VoteKind::kNullify && by.view == view_ && waited)
    timed_out_ = TimedOutView{view_, later(now_, short_delay_ms())};  // rule 11
  if (view.value > view_.value + validators_)
    peers_.mark_all_active(View{view.value - 1});  // rule 11: we saw no votes in the views we jumped over
  view_ = view;
  entered_by_ = by;
  round_ = Round{};
  round_.entered_at = now_;
  timers_.stop();
  retry_at_.reset();
  schedule_forward();                                       // rule 10
  if (peers_.count_ahead_of(view_) == 0) pull_at_.reset();  // rule 15
  forget_old_views();
  changed_ = true;
}

// ---- work and timers (rules 11, 13, 22) -----------------------------------------------------------------------------

bool Replica::Impl::others_voted() const {
  const auto votes = votes_.find(view_);
  return votes != votes_.end() && votes->second.has_vote_from_others(config_.self);
}

bool Replica::Impl::tip_late(std::int64_t after_ms) const {
  return tip_view_ > certificates_.final_view() && now_ >= later(tip_since_, after_ms);
}

bool Replica::Impl::needs_progress() const {
  return has_work_ || tip_late(config_.delta_ms) || others_voted();
}

// Returns whether one of the last f + 2 views was finalized. That window allows for f consecutive faulty leaders and
// two views in progress. A penalized or offline leader is skipped only while this returns true (rules 11 and 22).
bool Replica::Impl::finalized_recently() const {
  return view_.value <= certificates_.final_view().value + max_faulty(validators_) + 2;
}

// Returns whether the leader is disconnected, or has not voted since the last view that timed out (rule 11). A quorum
// voted in that view, so at most the rest of the validators can have missed it.
bool Replica::Impl::leader_offline(View view) const {
  const ValidatorIndex leader = leader_of(view);
  if (leader == config_.self || !finalized_recently()) return false;
  const bool absent = timed_out_ && now_ >= timed_out_->votes_due && peers_[leader].last_vote_view < timed_out_->view;
  return absent || peers_.is_disconnected(leader, max_faulty(validators_));
}

bool Replica::Impl::skips_leader(View view) const {
  if (leader_offline(view)) return true;  // rule 11
  const ValidatorIndex leader = leader_of(view);
  if (view.value <= validators_ || leader == config_.self) return false;
  const View its_last_turn{view.value - validators_};
  if (peers_.silent_while_quorum_active(leader, its_last_turn, quorum(validators_))) return true;  // rule 11
  return finalized_recently() &&
         peers_.penalty_skips_turn(leader, view.value / validators_, max_faulty(validators_));  // rule 22
}

void Replica::Impl::refresh_timers() {
  if (!may_vote() || !needs_progress()) {
    timers_.stop();
    retry_at_.reset();
    round_.waiting_since.reset();
    return;
  }
  if (!timers_.running()) {
    round_.waiting_since = now_;
    round_.skipped = skips_leader(view_);
    timers_.start(now_, back_off_.current_ms(), round_.skipped);
  } else if (!round_.skipped && leader_offline(view_)) {
    // The leader went offline during its turn. If it already proposed, wait briefly, because the proposal may have
    // reached a quorum.
    round_.skipped = true;
    timers_.cap_deadlines(later(now_, proposals_.contains(view_) ? short_delay_ms() : 0));
  }
  if (proposals_.contains(view_)) timers_.proposal_seen();
  if (!retry_at_) retry_at_ = later(now_, retry_ms());
  if (timers_.consume_halfway(now_) && has_work_ && leader_of(view_) != config_.self)
    actions_.forward_pool_to = leader_of(view_);
}

// ---- leading (rules 2, 3) -----------------------------------------------------------------------------------------

void Replica::Impl::lead() {
  if (!may_vote() || leader_of(view_) != config_.self || !own_.may_notarize(view_)) return;
  if (round_.building || !needs_progress()) return;
  const View parent_view = certificates_.highest_certified_below(view_);
  if (const auto gap = certificates_.first_gap(parent_view, view_); gap) {
    round_.wanted_above = View{gap->value - 1};
    return;
  }
  const Digest parent = *certificates_.certified_in(parent_view);
  if (!blocks_.ready(parent)) return;
  const BlockRef tip = *blocks_.find(parent);
  const bool undecided = parent_view > certificates_.final_view();
  const bool at_limit = tip.height.value - blocks_.root().height.value >= kCertifiedAboveFinalMax;  // rule 20
  const bool may_build = !round_.build_again_at || now_ >= *round_.build_again_at;
  if (has_work_ && !at_limit && !tip.closes_epoch && may_build) {  // rules 2, 21
    round_.building = BuildRequest{view_, tip};
    round_.building_on = parent_view;
    actions_.build = round_.building;
  } else if (undecided && (at_limit || tip_late(config_.delta_ms + config_.delta_ms / 2))) {  // rule 3
    propose(tip, parent_view);
  }
}

void Replica::Impl::propose(const BlockRef& block, View parent_view) {
  blocks_.learn(block);
  const JournalRecord& record = cast(VoteKind::kNotarize, view_, block.digest);
  const Proposal proposal{block, record.vote, parent_view};
  round_.own_proposal = proposal;
  round_.proposal_handled = true;
  proposals_.insert_or_assign(view_, proposal);
  actions_.send_after_persist.push_back(Outgoing{std::nullopt, proposal});
}

// ---- following (rules 4, 5, 6) ------------------------------------------------------------------------------------

void Replica::Impl::consider_proposal() {
  const auto found = proposals_.find(view_);
  if (found == proposals_.end() || round_.proposal_handled || !may_vote() || !own_.may_notarize(view_)) return;
  const Proposal& proposal = found->second;
  switch (check_proposal(proposal)) {
    case ProposalCheck::kWaiting:
      return;
    case ProposalCheck::kInvalid:
      actions_.refused.push_back({proposal.vote.validator, Reason::PROOF_INVALID});
      round_.proposal_handled = round_.invalid = true;
      changed_ = true;
      return;
    case ProposalCheck::kReady:
      break;
  }
  round_.proposal_handled = true;
  if (!blocks_.ready(proposal.block.digest)) {  // rule 4
    verifying_.insert(proposal.block.digest);
    actions_.verify.push_back(VerifyRequest{view_, proposal.block, proposal.vote.validator});
    return;
  }
  const Vote vote = cast(VoteKind::kNotarize, view_, proposal.block.digest).vote;  // rule 5
  actions_.send_after_persist.push_back(Outgoing{std::nullopt, VoteMessage{vote, certificates_.final_view()}});
}

// Returns whether `height` is too far above the last final block to vote on (rule 20). The replica must then wait for a
// finalization or catch up.
bool Replica::Impl::too_high(Height height) const {
  return height.value > blocks_.root().height.value + kCertifiedAboveFinalMax;
}

Replica::Impl::ProposalCheck Replica::Impl::check_proposal(const Proposal& proposal) {
  const bool is_reproposal = proposal.block.view < view_;
  const Digest& base = is_reproposal ? proposal.block.digest : proposal.block.parent;
  // The parent view cannot be below the last final view, because a finalized view is never nullified.
  if (proposal.parent_view < certificates_.final_view() || proposal.parent_view >= view_)
    return ProposalCheck::kInvalid;
  const auto certified = certificates_.certified_in(proposal.parent_view);
  if (certified && *certified != base) return ProposalCheck::kInvalid;
  const auto gap = certificates_.first_gap(proposal.parent_view, view_);
  if (!certified || gap) {
    // This cannot underflow: parent_view is at least final_view(), which is always certified, so an uncertified parent
    // view is at least 1.
    round_.wanted_above = View{(certified ? gap->value : proposal.parent_view.value) - 1};
    return ProposalCheck::kWaiting;
  }
  if (!blocks_.ready(base)) return ProposalCheck::kWaiting;
  if (!is_reproposal && proposal.block.height.value != blocks_.find(base)->height.value + 1)
    return ProposalCheck::kInvalid;
  if (!is_reproposal && blocks_.find(base)->closes_epoch) return ProposalCheck::kInvalid;  // rule 21
  if (too_high(proposal.block.height)) {
    round_.wants_finalization = true;
    return ProposalCheck::kWaiting;
  }
  return ProposalCheck::kReady;
}

bool Replica::Impl::leader_nullified() const {
  const auto votes = votes_.find(view_);
  return votes != votes_.end() && votes->second.has(VoteKind::kNullify, leader_of(view_));
}

// Returns when to nullify a view whose proposal is invalid. Normally that is immediately. If earlier views failed, the
// replica first waits for the extra time that back-off has added to the leader timeout. Without this delay, views would
// pass at network speed when every proposal is invalid, for example after clocks were set back.
TimeMs Replica::Impl::invalid_due() const {
  return later(round_.entered_at, 2 * (back_off_.current_ms() - config_.delta_ms));
}

void Replica::Impl::nullify_if_due() {
  if (!may_vote() || !own_.may_nullify(view_)) return;
  const bool invalid = round_.invalid && now_ >= invalid_due();
  const bool due = invalid || leader_nullified() || timers_.leader_timed_out(now_) || timers_.view_timed_out(now_);
  if (!due) return;
  const Vote vote = cast(VoteKind::kNullify, view_, Digest{}).vote;  // rule 6
  actions_.send_after_persist.push_back(Outgoing{std::nullopt, VoteMessage{vote, certificates_.final_view()}});
}

// ---- finalize votes (rule 7) --------------------------------------------------------------------------------------

bool Replica::Impl::leader_contradicted(View view) const {
  const auto votes = votes_.find(view);
  return votes != votes_.end() && votes->second.contradicted(leader_of(view));
}

void Replica::Impl::finalize_votes() {
  if (!may_vote()) return;
  for (const auto& [view, notarization] : certificates_.notarizations()) {
    const Digest block = notarization.block;
    if (!blocks_.ready(block) || !own_.may_finalize(view, block) || leader_contradicted(view)) continue;
    const Vote vote = cast(VoteKind::kFinalize, view, block).vote;
    actions_.send_after_persist.push_back(Outgoing{std::nullopt, VoteMessage{vote, certificates_.final_view()}});
  }
}

// ---- casting (rule 17) --------------------------------------------------------------------------------------------

JournalRecord& Replica::Impl::cast(VoteKind kind, View view, const Digest& block) {
  Vote vote{kind, config_.epoch, view, block, *config_.self, {}};
  vote.signature = config_.signer->sign(vote);
  std::optional<QuorumCertificate> justification;
  if (kind == VoteKind::kFinalize)
    justification = *certificates_.notarization(view);
  else if (!own_.voted_in(view))
    justification = entered_by_;
  changed_ = true;
  JournalRecord& record = actions_.persist.emplace_back(own_.record(vote, std::move(justification)));
  keep_certificates();
  return record;
}

// Rule 18. Starts saving certificates outside the journal when it may soon overwrite them. A leader needs the
// nullification of every view since the last certified one. If all journals had overwritten one of these and all nodes
// lost power, no block could ever be proposed again.
void Replica::Impl::keep_certificates() {
  if (keeping_ || own_.last_sequence() - decided_sequence_ <= kRecordsBeforeKeepingMax) return;
  keeping_ = true;
  for (QuorumCertificate& certificate : certificates_.above(certificates_.final_view(), certificates_.size()))
    actions_.keep.push_back(std::move(certificate));
}

// Saves the certificates of undecided views again if they still need saving. Call after a commit, because a commit
// deletes all certificates that Actions::keep wrote to disk.
void Replica::Impl::restart_keeping_certificates() {
  keeping_ = false;
  keep_certificates();
}

// Saves the newest finalization if its block is already committed, which happens when the block was re-proposed. No
// commit would store this finalization, but it may become the only proof that its view ended: the journals will
// overwrite the view's notarization, and a finalized view has no nullification.
void Replica::Impl::keep_finalization() {
  if (certificates_.final_block() == blocks_.root().digest) actions_.keep.push_back(*certificates_.finalization());
}

}  // namespace kimberlite::consensus
