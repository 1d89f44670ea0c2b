// Checks the safety invariants after every step of a replica, before the step's actions reach the runtime. The checker
// keeps its own record of votes and final blocks and shares no logic with the replica except the leader order. A
// violation is a bug in this program and aborts the process before a wrong vote is sent. Not thread-safe.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>

#include "consensus/actions.h"
#include "consensus/internal/certificate_store.h"
#include "consensus/leader_order.h"
#include "consensus/replica.h"

namespace kimberlite::consensus {

/// The part of a replica's state that the checker inspects after a step.
struct ReplicaState {
  View view;
  View final_view;
  BlockRef root;  ///< last committed block
  bool may_vote{};
  const QuorumCertificate* entered_by{};  ///< certificate that ended the previous view; null in view 1
  std::size_t vote_views{};               ///< number of views for which votes are held
  std::size_t proposals{};
  /// The replica's certificates. The checker looks up single certificates and validates them itself.
  const CertificateStore* certificates{};
};

class InvariantChecker {
 public:
  InvariantChecker(const Config& config, const Recovered& recovered);
  /// Creates the checker for a new epoch. The block `closing` is the last block of the previous epoch. Journal sequence
  /// numbers continue from those of the previous epoch's checker, `before`.
  InvariantChecker(const Config& config, const BlockRef& closing, const InvariantChecker& before);

  /// Checks the step caused by `input` (null for the start), and aborts unless these guarantees of README.md hold:
  /// - S3: our votes never conflict, and are sent only when durable.
  /// - S1: a block that we build or notarize extends a certified block with every later view nullified, and a notarized
  ///   block was executed locally. Each final block extends the previous one and comes with a quorum's finalization.
  /// - Journal sequences have no gaps. Views and final blocks only advance.
  /// - Only the leader builds, reported evidence is a real conflict, and nothing follows the end of an epoch.
  /// - The memory and height bounds of rules 15 and 20 hold.
  void check(const Input* input, const Actions& actions, const ReplicaState& state);

 private:
  struct JournalledVote {
    Digest block;
    std::uint64_t sequence{};  ///< sequence of the vote's journal record
  };
  /// Our votes in one view, with one slot per vote kind.
  using ViewVotes = std::array<std::optional<JournalledVote>, 3>;
  struct Body {
    BlockRef block;
    bool executed{};  ///< executed locally and found valid
  };
  static std::optional<JournalledVote>& slot(ViewVotes& votes, VoteKind kind) {
    return votes[static_cast<std::size_t>(kind) - 1];
  }
  static const std::optional<JournalledVote>& slot(const ViewVotes& votes, VoteKind kind) {
    return votes[static_cast<std::size_t>(kind) - 1];
  }
  void record_input(const Input& input);
  void record_body(const BlockRef& block);
  void check_and_record_vote(const JournalRecord& record);
  void check_notarized(const Vote& vote, const ReplicaState& state);
  void check_base(View view, const Digest& base, const ReplicaState& state);
  void record_vote(const Vote& vote, std::uint64_t sequence);
  void check_sent(const Outgoing& outgoing, std::uint64_t durable) const;
  void check_final(const Actions& actions, const ReplicaState& state);
  void check_requests(const Actions& actions, const ReplicaState& state);
  void check_bounds(const ReplicaState& state) const;
  void forget(const ReplicaState& state);
  [[nodiscard]] bool has_quorum(const QuorumCertificate& certificate) const;
  /// Returns whether `certificate` is a quorum's certificate of this kind for this view of our epoch.
  [[nodiscard]] bool proves(const QuorumCertificate* certificate, VoteKind kind, View view) const;

  Epoch epoch_;
  std::size_t validators_;
  std::optional<ValidatorIndex> self_;
  bool may_vote_;  ///< whether the replica could vote before the current step
  LeaderOrder order_;
  std::map<View, ViewVotes> votes_;
  /// The undecided blocks that were executed, and those whose verification was requested within the last 2n views (n is
  /// the number of validators).
  std::map<Digest, Body> bodies_;
  View checked_view_;  ///< the view of the last successful check_base() call
  Digest checked_base_;
  std::uint64_t last_sequence_{};
  std::uint64_t durable_{};
  View view_{};
  View final_view_{};
  BlockRef root_;
  bool catching_up_{};
};

}  // namespace kimberlite::consensus
