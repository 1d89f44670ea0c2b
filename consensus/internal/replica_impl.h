// The private state and methods of a replica. replica.cc dispatches inputs. The rules are in voter.cc (voting in a
// view), finality.cc (committing and catching up), exchange.cc (certificate exchange) and recovery.cc (startup). Rule
// numbers refer to README.md. Not thread-safe.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "consensus/internal/block_tree.h"
#include "consensus/internal/certificate_store.h"
#include "consensus/internal/invariant_checker.h"
#include "consensus/internal/own_votes.h"
#include "consensus/internal/peers.h"
#include "consensus/internal/timers.h"
#include "consensus/internal/vote_set.h"
#include "consensus/leader_order.h"
#include "consensus/replica.h"

namespace kimberlite::consensus {

/// Timeout, in multiples of Δ, for fetching the bodies of a final chain. After it the replica catches up by log range.
inline constexpr std::int64_t kFetchTimeoutDeltas = 8;

class Replica::Impl {
 public:
  Impl(Config config, Recovered recovered);
  /// Creates the replica for a new epoch. The block `closing` is the last block of the previous epoch, and `before` is
  /// that epoch's replica.
  Impl(Config config, BlockRef closing, const Impl& before);
  Actions start(TimeMs now);
  Actions step(const Input& input, TimeMs now);
  [[nodiscard]] ReplicaStatus status() const;
  [[nodiscard]] Epoch epoch() const { return config_.epoch; }
  [[nodiscard]] View final_view() const { return std::min(certificates_.final_view(), View{view_.value - 1}); }

 private:
  /// State that is reset whenever a new view is entered.
  struct Round {
    std::optional<BuildRequest> building;  ///< the outstanding build request
    View building_on;                      ///< newest view that certified the parent in `building`
    std::optional<TimeMs> build_again_at;  ///< earliest retry after a build that gave no block
    bool proposal_handled{};               ///< the proposal was sent to verification, voted on or refused
    bool invalid{};                        ///< the leader's proposal broke a rule
    TimeMs entered_at;                     ///< start of the delay before nullifying an invalid proposal (rule 6)
    std::optional<TimeMs> waiting_since;   ///< when the view's timers started
    bool pulled{};                         ///< certificates were requested from peers that are ahead (rule 15)
    bool skipped{};                        ///< the leader's timeout was set to zero (rules 11, 22)
    std::optional<Proposal> own_proposal;
    std::optional<View> wanted_above;     ///< certificates above this view are needed to proceed
    std::optional<View> requested_above;  ///< value of `wanted_above` in the last request
    std::optional<TimeMs> requested_at;   ///< time of the last request
    bool wants_finalization{};            ///< the proposal is too high above our last final block
    bool requested_finalization{};
  };
  /// A block body that must be fetched.
  struct MissingBody {
    TimeMs since;
    std::optional<TimeMs> requested_at;
    bool tried{};  ///< verification of the block's proposal was already requested
  };
  /// A view that was nullified after a long wait, so that every validator that is online had time to vote in it.
  struct TimedOutView {
    View view;
    TimeMs votes_due;  ///< from then on, a validator that has not voted in or after `view` counts as offline
  };
  /// The next check of whether a group of peers needs certificates (rule 10).
  struct Forwarding {
    bool to_neighbours{};
    std::optional<TimeMs> at = {};
    View view = {};        ///< our view when the check was scheduled
    View final_view = {};  ///< our final view at that time
  };
  enum class ProposalCheck { kReady, kWaiting, kInvalid };
  enum class Position { kShortest, kAllVotes };

  // replica.cc
  void on(const Received& input);
  void on(const PeerConnected& input);
  void on(const PeerDisconnected& input);
  void on(const Tick& input);
  void on(const RolledBack& input);
  void on(const WorkChanged& input);
  void on(const Built& input);
  void on(const Verified& input);
  void on(const BodyReady& input);
  void on(const Durable& input);
  void on(const CaughtUp& input);
  void on_message(const VoteMessage& message, std::optional<ValidatorIndex> from);
  void on_message(const QuorumCertificate& certificate, std::optional<ValidatorIndex> from);
  void on_message(const Proposal& proposal, std::optional<ValidatorIndex> from);
  void on_message(const QuorumCertificateRequest& request, std::optional<ValidatorIndex> from);
  void apply_rules();
  Actions take_actions();
  [[nodiscard]] ReplicaState checker_state() const;
  void note_deadline(std::optional<TimeMs> deadline);
  void note_deadlines();
  [[nodiscard]] std::string wait_reason() const;
  [[nodiscard]] std::string wait_reason_in_view() const;

  // voter.cc
  void count_vote(const Vote& vote);
  void accept_certificate(const QuorumCertificate& certificate);
  void count_signers(const QuorumCertificate& certificate);
  void update_leader_penalty(const QuorumCertificate& ended_by);
  void lengthen_timeouts();
  void update_back_off(const QuorumCertificate& ended_by);
  void enter(View view, const QuorumCertificate& by);
  void refresh_timers();
  void lead();
  void propose(const BlockRef& block, View parent_view);
  void consider_proposal();
  [[nodiscard]] bool too_high(Height height) const;
  [[nodiscard]] ProposalCheck check_proposal(const Proposal& proposal);
  [[nodiscard]] TimeMs invalid_due() const;
  void nullify_if_due();
  void finalize_votes();
  JournalRecord& cast(VoteKind kind, View view, const Digest& block);
  void keep_certificates();
  void restart_keeping_certificates();
  void keep_finalization();
  [[nodiscard]] bool leader_contradicted(View view) const;
  [[nodiscard]] bool leader_nullified() const;
  [[nodiscard]] bool others_voted() const;
  [[nodiscard]] bool needs_progress() const;
  [[nodiscard]] bool tip_late(std::int64_t after_ms) const;
  [[nodiscard]] bool finalized_recently() const;
  [[nodiscard]] bool leader_offline(View view) const;
  [[nodiscard]] bool skips_leader(View view) const;

  // finality.cc
  void commit_final();
  void commit(const std::vector<BlockRef>& path);
  void forget_decided();
  void forget_old_views();
  void try_proposal(const Digest& digest, MissingBody& missing);
  void plan_fetches();
  [[nodiscard]] std::map<Digest, std::vector<ValidatorIndex>> wanted_bodies() const;

  // exchange.cc
  void track_vote(const Vote& vote, View final_view, bool from_voter);
  void track_certificate(ValidatorIndex from, const QuorumCertificate& certificate);
  void advance_peer(ValidatorIndex validator, View reached);
  void detect_rollback(const Vote& vote);
  void schedule_forward();
  void schedule_forward(Forwarding& group, TimeMs since);
  [[nodiscard]] bool manages_alone(ValidatorIndex validator, View view) const;
  void forward_certificates(Forwarding& group);
  void pull_certificates();
  void retry();
  void request_missing_certificates(ValidatorIndex peer);
  [[nodiscard]] std::optional<TimeMs> certificate_request_due() const;
  void send_initial_requests();
  void serve_certificate_request(const QuorumCertificateRequest& request, ValidatorIndex to);
  void send_position(ValidatorIndex to, Position detail = Position::kShortest);
  void echo_peer_votes(ValidatorIndex peer);  // sends a peer its own newest votes
  enum class OwnProposal : std::uint8_t { kWhole, kVoteOnly };
  void send_votes(std::optional<ValidatorIndex> to, OwnProposal proposal = OwnProposal::kWhole);
  void send(std::optional<ValidatorIndex> to, Message message);

  // recovery.cc
  void adopt(const QuorumCertificate& certificate);
  void adopt_journal(const std::vector<JournalRecord>& journal);
  void restore_proposal();

  /// Returns whether this replica may cast votes. False for a follower (a non-voting node), after a journal rollback
  /// was detected, and in an epoch that has ended (rule 21).
  [[nodiscard]] bool may_vote() const {
    return config_.self.has_value() && !rolled_back_ && !blocks_.root().closes_epoch && later_journal_.empty();
  }
  [[nodiscard]] ValidatorIndex leader_of(View view) const { return order_.leader(view); }
  [[nodiscard]] View horizon() const { return View{view_.value + 2 * validators_}; }
  [[nodiscard]] bool too_old(View view) const { return view.value + 2 * validators_ < view_.value; }
  [[nodiscard]] std::int64_t short_delay_ms() const { return std::max<std::int64_t>(1, config_.delta_ms / 4); }
  [[nodiscard]] std::int64_t retry_ms() const { return 2 * config_.delta_ms; }

  InvariantChecker checker_;
  Config config_;
  std::size_t validators_;
  LeaderOrder order_;
  TimeMs now_;
  Actions actions_;
  bool changed_{};  ///< the state changed in this step, so the rules must be applied again

  View view_{1};
  std::optional<QuorumCertificate> entered_by_;
  Round round_;
  BackOff back_off_;
  bool lost_with_work_{};  ///< a view with work failed since the last finalization
  ViewTimers timers_;
  bool has_work_{};
  bool rolled_back_{};

  /// A copy of the whole vote journal if it holds votes of later epochs, and otherwise empty. That happens when the
  /// node's store was rebuilt and has not yet caught up to the epoch in which the node last voted.
  std::vector<JournalRecord> later_journal_;
  OwnVotes own_;
  std::uint64_t decided_sequence_{};  ///< journal sequence before the first vote of an undecided view
  bool keeping_{};                    ///< undecided certificates are being written to disk (Actions::keep)
  CertificateStore certificates_;
  BlockTree blocks_;
  std::map<View, VoteSet> votes_;
  std::map<View, Proposal> proposals_;  ///< the leader's first proposal in each view
  std::set<Digest> verifying_;

  View tip_view_;  ///< newest view with a certified block
  TimeMs tip_since_;
  View finalization_requested_for_;  ///< `tip_view_` when the finalization was last requested

  bool catching_up_{};
  std::optional<TimeMs> commit_stuck_since_;
  std::map<Digest, MissingBody> missing_;

  PeerTracker peers_;
  std::optional<TimedOutView> timed_out_;
  std::array<Forwarding, 2> forwarding_{{{.to_neighbours = true}, {.to_neighbours = false}}};
  std::optional<TimeMs> pull_at_;
  std::optional<TimeMs> retry_at_;
  std::uint64_t retries_{};
};

}  // namespace kimberlite::consensus
