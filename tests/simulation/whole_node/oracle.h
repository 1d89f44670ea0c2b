// The test oracle of the whole-node simulation. It observes what nodes commit, send and report to clients, and compares
// that with its own replay of the log and its own record of votes. It checks these properties from consensus/README.md:
// S1 agreement, S2 validity, S3 no equivocation, S4 durability, S5 determinism and S6 checkpoints. It also checks that
// honest nodes never penalize each other.
//
// Byzantine nodes are exempt, and any accusation against them is accepted. The oracle does not inspect disks, clocks or
// a core's internals. Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "consensus/types.h"
#include "node/runtime/blocks/submissions.h"
#include "storage/store.h"
#include "tests/simulation/violation.h"
#include "tests/simulation/whole_node/participants.h"
#include "tests/simulation/whole_node/replay.h"
#include "tests/simulation/whole_node/virtual_time.h"

namespace kimberlite::v1 {
class CheckpointSignature;
class PeerMessage;
}  // namespace kimberlite::v1

namespace kimberlite::whole_node {

class Oracle {
 public:
  /// All references must outlive the oracle.
  Oracle(const Participants& participants, std::size_t nodes, const VirtualTime& time);

  /// Called when a node starts with this state on its disk.
  void started(NodeId node, const storage::Snapshot& state);
  /// Called when a node has committed up to this state, with the finalization certificate.
  void committed(NodeId node, const storage::Snapshot& state, const std::string& finalization);
  /// Called when a node that runs with `key` sends a frame.
  void sent(NodeId node, const PublicKey& key, const std::shared_ptr<const std::string>& frame);
  /// Called when a node reports an envelope's outcome to a client.
  void responded(NodeId node, const Digest& envelope, const runtime::SubmitResult& result) const;
  /// Called when a node reports a recovery that conflicts with a final block. From an honest node this is always a
  /// failure: a violation of S1 if the report is correct, and a false alarm if not.
  void found_conflict(NodeId node) const;
  /// Called when a node penalizes a peer for a message.
  void punished(NodeId node, const PublicKey& peer, const Error& why) const;

  /// Exempts the node from all checks, under any of its keys.
  void mark_byzantine(NodeId node) { byzantine_.insert(node); }
  [[nodiscard]] bool is_byzantine(NodeId node) const { return byzantine_.contains(node); }
  /// Allows the node's log to restart from height 0.
  void disk_lost(NodeId node) { reported_by_[node] = Height{}; }
  /// Called when a node is restored from a backup. Its key may then contradict its earlier votes.
  void rolled_back(NodeId node, const PublicKey& key);

  [[nodiscard]] const Replay& log() const { return log_; }
  /// Returns the durable height that the node last reported, or 0 for a Byzantine node.
  [[nodiscard]] Height reported_by(NodeId node) const { return reported_by_[node]; }
  /// Called when a final block changes the validator set.
  std::function<void(const ledger::VotingSet&)> voters_changed;
  /// Returns whether a node's journal has a view's notarize vote before its nullify vote. The network may show the
  /// opposite order, if the notarize vote was cast while no peer was connected and resent later.
  std::function<bool(NodeId, const PublicKey&, const consensus::Vote&)> notarized_first;
  /// Checks the node's whole log and latest state against the replay. Throws Violation S1 or S5 on a mismatch.
  void compare(NodeId node, const storage::Snapshot& state) const;
  /// Checks the evidence that an honest node has stored. Throws Violation S3 if it accuses an honest key.
  void check_evidence(NodeId node, const std::vector<std::string>& evidence) const;

 private:
  struct VotesInView {
    std::optional<Digest> notarized;
    bool nullified{};
    std::optional<Digest> finalized;
  };
  void compare_state(NodeId node, const storage::Snapshot& state) const;
  void extend(NodeId node, const storage::Snapshot& state);
  [[nodiscard]] bool may_contradict(const PublicKey& key) const;
  /// Checks S2 for the block's timestamp. At most f clocks are wrong, so no quorum may accept a block that is dated too
  /// far ahead.
  void check_time(const BlockHeader& header) const;
  void check_tip(NodeId node, const storage::Snapshot& state) const;
  void check_finalization(NodeId node, const storage::Snapshot& state, const std::string& finalization) const;
  /// Checks that root keys ended the epoch with the log's block at `height`.
  [[nodiscard]] Result<void> check_recovery_block(const consensus::QuorumCertificate& certificate,
                                                  const ValidatorSet& voters, Height height) const;
  void check_vote(NodeId node, const PublicKey& key, const consensus::Vote& vote);
  void check_checkpoint(NodeId node, const v1::CheckpointSignature& signature) const;

  const Participants& participants_;
  const VirtualTime& time_;
  Replay log_;
  std::vector<Height> reported_by_;
  std::map<std::tuple<PublicKey, Epoch, View>, VotesInView> votes_;
  std::set<PublicKey> excused_;
  std::set<NodeId> byzantine_;
  std::shared_ptr<const std::string> last_frame_;  ///< Ensures that a broadcast is checked only once.
};

/// Returns a short description of a frame for the trace.
std::string describe_frame(const std::string& frame);

}  // namespace kimberlite::whole_node
