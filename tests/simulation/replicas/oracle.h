// The test oracle of a simulated run. It observes the votes that honest keys send and the blocks that honest nodes
// report as final, and checks S1 agreement, S2 validity, S3 no equivocation, S4 durability and S5 determinism
// (consensus/README.md, "What must hold"). It recomputes quorums, chains and state hashes independently, using only the
// value types of consensus/. It cannot see disks, clocks or replica internals. Not thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "consensus/types.h"
#include "tests/simulation/replicas/blocks.h"
#include "tests/simulation/violation.h"

namespace kimberlite::simulation {

class Oracle {
 public:
  Oracle(const Blocks& blocks, std::size_t validators) : blocks_(blocks), validators_(validators) {}

  /// Checks that an honest replica which submitted a vote to its journal was allowed to vote.
  void cast(std::uint32_t node) const;
  /// Records a vote sent by an honest key, and checks it against the key's earlier votes.
  void sent(const consensus::Vote& vote);
  /// Checks that an honest replica's newly final `blocks` extend `below`, and that `finalization` certifies the last
  /// one.
  void declared_final(std::uint32_t node, const Digest& below, const std::vector<consensus::BlockRef>& blocks,
                      const consensus::QuorumCertificate& finalization);
  /// Checks a block that an honest node reports as final and durable. Call for every height in order. `state_hash` is
  /// the node's state after the block: mix(previous state hash, first eight bytes of the digest), starting from 0.
  void reported(std::uint32_t node, Height height, const Digest& digest, std::uint64_t state_hash);
  /// Checks that an honest node restarted without losing final blocks.
  void restarted(std::uint32_t node, Height height, const Digest& digest);

  /// Records that a node lost its disk: its key must not vote again, and its log may restart from genesis.
  void disk_lost(std::uint32_t node);
  /// Records that a node was rolled back to `height`. Until the node detects this, its key may cast conflicting votes.
  void rolled_back(std::uint32_t node, Height height);
  /// Records that a node detected its rollback, and so must not vote until it restarts.
  void noticed_rollback(std::uint32_t node);
  /// Number of rollbacks that nodes have detected.
  [[nodiscard]] std::uint64_t rollbacks_noticed() const { return rollbacks_noticed_; }
  /// Returns whether the node was rolled back, in which case evidence against it is legitimate.
  [[nodiscard]] bool excused(std::uint32_t node) const { return excused_.contains(node); }

  /// The greatest height that any honest node reported.
  [[nodiscard]] Height reported_height() const { return reported_height_; }
  /// Number of events in blocks known to be final.
  [[nodiscard]] std::uint64_t events_final() const { return events_.size(); }
  /// Number of epochs that ended with a final block.
  [[nodiscard]] std::uint64_t epochs_ended() const { return epochs_ended_; }
  /// The blocks known to be final, by height.
  [[nodiscard]] const std::map<Height, Digest>& log() const { return log_; }

 private:
  void check_certificate(const consensus::QuorumCertificate& certificate) const;
  void record_final(std::uint32_t node, const Digest& digest);
  [[nodiscard]] std::uint64_t state_hash_at(Height height);

  struct SentVotes {
    std::optional<Digest> notarized;
    bool nullified{};
    std::optional<Digest> finalized;
  };

  const Blocks& blocks_;
  std::size_t validators_;
  std::map<std::tuple<consensus::ValidatorIndex, Epoch, View>, SentVotes> sent_votes_;
  std::map<Height, Digest> log_;
  std::map<Height, std::uint64_t> state_hashes_;
  std::set<EventId> events_;
  std::map<std::uint32_t, Height> reported_by_;
  Height reported_height_;
  std::set<std::uint32_t> retired_;  ///< nodes that lost their disks
  std::set<std::uint32_t> excused_;  ///< nodes that were rolled back
  std::set<std::uint32_t> silent_;   ///< nodes that detected their rollback
  std::uint64_t rollbacks_noticed_ = 0;
  std::uint64_t epochs_ended_ = 0;
};

}  // namespace kimberlite::simulation
