// Certificate exchange with peers: tracking each peer's progress, forwarding certificates lazily, pulling them when
// behind, serving requests, and retrying. Rule numbers refer to README.md.
#include <algorithm>
#include <span>
#include <utility>

#include "consensus/internal/replica_impl.h"

namespace kimberlite::consensus {

namespace {

/// Maximum number of finalize votes from earlier views that are resent at once.
constexpr std::size_t kFinalizesRepeatedMax = kCertifiedAboveFinalMax;
/// The number of peers that get a certificate early, and of peers from which certificates are requested first. If every
/// replica served every slow peer, a delay of a few hundred milliseconds would multiply the traffic of a view.
constexpr std::size_t kFirstPeersMax = 3;

}  // namespace

void Replica::Impl::send(std::optional<ValidatorIndex> to, Message message) {
  // A follower (a non-voting node) sends nothing, because validators have no address at which to respond to it.
  if (validators_ > 1 && config_.self) actions_.send.push_back(Outgoing{to, std::move(message)});
}

// ---- tracking the progress of peers (rules 10, 15) ------------------------------------------------------------------

void Replica::Impl::advance_peer(ValidatorIndex validator, View reached) {
  Peer& peer = peers_[validator];
  if (reached <= peer.reached_view) return;
  peer.reached_view = reached;
  peer.stuck = false;
  if (reached <= view_ || !config_.self) return;
  peer.needs_pull = true;
  if (!pull_at_) pull_at_ = later(now_, short_delay_ms());
}

void Replica::Impl::track_vote(const Vote& vote, View final_view, bool from_voter) {
  Peer& peer = peers_[vote.validator];
  peer.final_view = final_view;
  peers_.record_vote(vote.validator, std::min(vote.view, horizon()));
  if (vote.view == peer.missed_turn && vote.view > certificates_.final_view()) {
    peer.missed_turn = View{};
    lengthen_timeouts();  // rule 12: the leader was slow, not absent
  }
  const bool over = vote.kind != VoteKind::kFinalize && vote.view < view_;
  if (over && from_voter) {
    // The peer voted in a view that has ended, perhaps because it restarted, so assume that it is still in that view.
    // If the vote was only delayed, the cost is sending one needless certificate. A vote relayed by another peer is no
    // evidence of the voter's current view.
    peer.reached_view = vote.view;
    peer.stuck = vote.view.value + 1 < view_.value || now_ >= later(round_.entered_at, config_.delta_ms);
    schedule_forward();
  }
  advance_peer(vote.validator,
               View{std::max(vote.view.value + (vote.kind == VoteKind::kFinalize ? 1 : 0), final_view.value + 1)});
  if (final_view < certificates_.final_view() && vote.view > certificates_.final_view()) {
    peer.owed_finalization = true;
    schedule_forward();
  }
}

void Replica::Impl::track_certificate(ValidatorIndex from, const QuorumCertificate& certificate) {
  if (from == config_.self) return;
  advance_peer(from, View{certificate.view.value + 1});
  if (certificate.kind == VoteKind::kFinalize)
    peers_[from].final_view = std::max(peers_[from].final_view, certificate.view);
}

void Replica::Impl::detect_rollback(const Vote& vote) {
  // A vote by our key that the journal lacks proves a rollback, unless the journal may have overwritten its record.
  // That is possible for views up to `own_.closed()`, and for epochs older than the journal's newest.
  if (rolled_back_ || !later_journal_.empty() || vote.view <= own_.closed() || own_.contains(vote)) return;
  rolled_back_ = actions_.rolled_back = true;  // rule 18
}

// ---- forwarding (rule 10) -----------------------------------------------------------------------------------------

void Replica::Impl::schedule_forward() {
  for (Forwarding& group : forwarding_) schedule_forward(group, now_);
}

// Schedules the group's next check for its delay after `since`, unless a check is pending.
void Replica::Impl::schedule_forward(Forwarding& group, TimeMs since) {
  const bool has_peers = validators_ - 1 > (group.to_neighbours ? 0 : kFirstPeersMax);
  if (group.at || !entered_by_ || !config_.self || !has_peers) return;
  group.at = std::max(later(since, group.to_neighbours ? short_delay_ms() : config_.delta_ms), later(now_, 1));
  group.view = view_;
  group.final_view = certificates_.final_view();
}

// Returns whether a peer that seems to be behind will probably manage without our certificates. The three validators
// before it send theirs in any case.
bool Replica::Impl::manages_alone(ValidatorIndex validator, View view) const {
  const Peer& peer = peers_[validator];
  if (peer.unresponsive) return true;
  // An idle network sends nothing after a nullification, so no peer seems to follow. A peer that reached the nullified
  // view has seen votes in it, and repeats its own vote if it is stuck there (rule 9).
  if (peer.reached_view < view)
    return entered_by_->kind == VoteKind::kNullify && !needs_progress() && !peer.stuck &&
           peer.reached_view >= entered_by_->view;
  // A peer that voted to finalize requests the finalization itself (rule 14).
  const auto votes = votes_.find(certificates_.final_view());
  return votes != votes_.end() && votes->second.has(VoteKind::kFinalize, validator);
}

// A peer is compared with our position at the start of the delay. Its messages about later views may be on their way.
void Replica::Impl::forward_certificates(Forwarding& group) {
  if (!group.at || now_ < *group.at) return;
  group.at.reset();
  const QuorumCertificate* finalization = certificates_.finalization();  // null after a restart during catch-up
  bool owes_finalization = false;
  for (ValidatorIndex validator = 0; validator < peers_.size(); ++validator) {
    const bool is_neighbour = (validator + validators_ - *config_.self) % validators_ <= kFirstPeersMax;
    Peer& peer = peers_[validator];
    if (validator == config_.self || is_neighbour != group.to_neighbours || peer.disconnected) continue;
    if (!is_neighbour && manages_alone(validator, group.view)) continue;
    peer.owed_finalization = peer.owed_finalization && finalization != nullptr && peer.final_view < finalization->view;
    if (peer.reached_view < group.view) {
      send_position(validator);
    } else if (peer.owed_finalization && peer.final_view < group.final_view) {
      send(validator, *finalization);
    } else {
      owes_finalization = owes_finalization || peer.owed_finalization;
      continue;
    }
    peer.unresponsive = true;
    peer.owed_finalization = false;
  }
  if (view_ > group.view) schedule_forward(group, round_.entered_at);
  if (owes_finalization) schedule_forward(group, now_);
}

// Sends the entry certificate, and the newest finalization if the peer lacks it. A finalization of the same view makes
// the entry certificate redundant, unless the peer needs to see all votes.
void Replica::Impl::send_position(ValidatorIndex to, Position detail) {
  const QuorumCertificate* finalization = certificates_.finalization();
  const bool lacks_finalization =
      finalization != nullptr && entered_by_ != *finalization && peers_[to].final_view < finalization->view;
  const bool is_redundant = lacks_finalization && entered_by_ && entered_by_->view == finalization->view;
  if (entered_by_ && (!is_redundant || detail == Position::kAllVotes)) send(to, *entered_by_);
  if (lacks_finalization) send(to, *finalization);
}

// ---- pulling (rule 15) --------------------------------------------------------------------------------------------

void Replica::Impl::pull_certificates() {
  if (!pull_at_ || now_ < *pull_at_) return;
  pull_at_.reset();
  const std::size_t enough = weak_quorum(validators_);
  const bool surely_behind = peers_.count_ahead_of(view_) >= enough;
  std::vector<ValidatorIndex> ahead;
  for (ValidatorIndex validator = 0; validator < peers_.size(); ++validator) {
    Peer& peer = peers_[validator];
    peer.needs_pull = peer.needs_pull && peer.reached_view > view_;
    if (peer.reached_view > view_ && (surely_behind || peer.needs_pull)) ahead.push_back(validator);
  }
  std::sort(ahead.begin(), ahead.end(), [&](ValidatorIndex a, ValidatorIndex b) {
    return peers_[a].reached_view != peers_[b].reached_view ? peers_[a].reached_view > peers_[b].reached_view : a < b;
  });
  const std::size_t count = std::min({ahead.size(), enough, round_.pulled ? enough : kFirstPeersMax});
  round_.pulled = round_.pulled || count > 0;
  for (const ValidatorIndex validator : std::span(ahead).first(count)) {
    peers_[validator].needs_pull = false;
    send(validator, QuorumCertificateRequest{config_.epoch, View{view_.value - 1}, false});
  }
  // If f + 1 validators claim to be ahead, at least one of them is honest, so keep requesting certificates. A smaller
  // group may be Byzantine, so each of its claims triggers only one request.
  if (surely_behind || count < ahead.size()) pull_at_ = later(now_, config_.delta_ms);
}

void Replica::Impl::request_missing_certificates(ValidatorIndex peer) {
  if (peer == config_.self) return;
  if (round_.wanted_above) send(peer, QuorumCertificateRequest{config_.epoch, *round_.wanted_above, false});
  if (round_.wants_finalization) send(peer, QuorumCertificateRequest{config_.epoch, certificates_.final_view(), true});
}

// Returns when to request missing certificates, or nullopt if no new request is needed. Requests are rate-limited: a
// response consists of many messages with one certificate each, and every one of them would otherwise trigger a request
// for the next gap.
std::optional<TimeMs> Replica::Impl::certificate_request_due() const {
  if (!round_.wanted_above || round_.requested_above == round_.wanted_above) return std::nullopt;
  return round_.requested_at ? later(*round_.requested_at, short_delay_ms()) : now_;
}

void Replica::Impl::send_initial_requests() {
  // The leader has the missing certificates because it built on them. If we are the leader, request them from the
  // signers of the certificate by which we entered this view.
  const bool leads = leader_of(view_) == config_.self;
  if (const auto due = certificate_request_due(); due && now_ >= *due) {
    round_.requested_above = round_.wanted_above;
    round_.requested_at = now_;
    const QuorumCertificateRequest request{config_.epoch, *round_.wanted_above, false};
    if (!leads) send(leader_of(view_), request);
    if (leads && entered_by_)
      for (std::size_t i = 0; i <= weak_quorum(validators_) && i < entered_by_->validators.size(); ++i)
        if (entered_by_->validators[i] != config_.self) send(entered_by_->validators[i], request);
  }
  if (round_.wants_finalization && !round_.requested_finalization) {
    round_.requested_finalization = true;
    if (!leads) send(leader_of(view_), QuorumCertificateRequest{config_.epoch, certificates_.final_view(), true});
  }
  if (tip_late(config_.delta_ms) && finalization_requested_for_ != tip_view_) {  // rule 14
    finalization_requested_for_ = tip_view_;
    send(std::nullopt, QuorumCertificateRequest{config_.epoch, certificates_.final_view(), true});
  }
}

// ---- serving requests (rules 14, 15) --------------------------------------------------------------------------------

void Replica::Impl::serve_certificate_request(const QuorumCertificateRequest& request, ValidatorIndex to) {
  const QuorumCertificate* finalization = certificates_.finalization();
  std::size_t left = kCertificatesPerResponse;
  if (finalization != nullptr && finalization->view > request.from_view) {
    send(to, *finalization);
    --left;
  }
  if (request.finalization_only) return;
  if (entered_by_ && entered_by_->view > request.from_view && entered_by_->kind != VoteKind::kFinalize) {
    send(to, *entered_by_);
    --left;
  }
  for (QuorumCertificate& certificate : certificates_.above(request.from_view, left))
    if (certificate != entered_by_) send(to, std::move(certificate));
}

void Replica::Impl::on(const PeerConnected& input) {
  if (input.peer >= peers_.size() || input.peer == config_.self) return;
  peers_[input.peer].disconnected = peers_[input.peer].unresponsive = false;
  peers_[input.peer].reached_view = View{};
  peers_[input.peer].final_view = View{};
  send_position(input.peer, Position::kAllVotes);  // rule 18: the peer may find a vote that its journal lost
  send_votes(input.peer);
  echo_peer_votes(input.peer);
}

void Replica::Impl::on(const PeerDisconnected& input) {
  if (input.peer < peers_.size()) peers_[input.peer].disconnected = true;
}

// Sends a peer its own votes from the newest undecided view in which it voted. If the peer's journal was lost or rolled
// back, the peer will not find these votes in it, and so detects the rollback (rule 18).
void Replica::Impl::echo_peer_votes(ValidatorIndex peer) {
  for (auto entry = votes_.rbegin(); entry != votes_.rend() && entry->first > certificates_.final_view(); ++entry) {
    const std::vector<Vote> newest = entry->second.cast_by(peer);
    for (const Vote& vote : newest) send(peer, VoteMessage{vote, certificates_.final_view()});
    if (!newest.empty()) return;
  }
}

// ---- retrying (rule 9) --------------------------------------------------------------------------------------------

void Replica::Impl::send_votes(std::optional<ValidatorIndex> to, OwnProposal proposal) {
  if (!may_vote()) return;
  for (const Vote& vote : own_.cast_in(view_))
    if (vote.kind == VoteKind::kNotarize && round_.own_proposal && proposal == OwnProposal::kWhole)
      send(to, *round_.own_proposal);
    else
      send(to, VoteMessage{vote, certificates_.final_view()});
  for (const Vote& vote : own_.finalizes_above(certificates_.final_view(), kFinalizesRepeatedMax))
    send(to, VoteMessage{vote, certificates_.final_view()});
}

void Replica::Impl::retry() {
  if (!retry_at_ || now_ < *retry_at_) return;
  retry_at_ = later(now_, retry_ms());
  ++retries_;
  // A late proposal usually means a slow link, and a copy would add to the delay.
  send_votes(std::nullopt, OwnProposal::kVoteOnly);
  for (ValidatorIndex validator = 0; validator < peers_.size(); ++validator)
    if (validator != config_.self && peers_[validator].reached_view < view_) send_position(validator);
  request_missing_certificates(leader_of(view_));
  request_missing_certificates(static_cast<ValidatorIndex>(retries_ % validators_));
  if (tip_late(config_.delta_ms))
    send(std::nullopt, QuorumCertificateRequest{config_.epoch, certificates_.final_view(), true});
}

}  // namespace kimberlite::consensus
