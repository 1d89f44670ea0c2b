// Execution holds the tree of undecided blocks: those that extend the final block but are not committed yet. Each block
// has its own state overlay and the peaks of its Merkle log. A block enters the tree when this node builds it from the
// pool, or executes another leader's proposal. The class is deterministic: callers pass in the time. Only the core
// thread may use it.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "consensus/types.h"
#include "node/ledger/rules.h"
#include "node/runtime/blocks/final_state.h"
#include "node/runtime/blocks/unstored_state.h"
#include "proto/base/error.h"
#include "proto/log/block.h"
#include "proto/log/merkle_log.h"
#include "proto/messages/envelope.h"
#include "storage/store.h"

namespace kimberlite::runtime {

/// Maximum number of envelopes in one block.
inline constexpr std::size_t kBlockEnvelopesMax = 4'000;
/// Maximum total size of a block's signed envelopes, in bytes. The block's body must fit into one peer frame.
inline constexpr std::size_t kBlockBytesMax = 2 * 1024 * 1024;
/// Maximum execution cost of one block, in bytes of records read and written (see `ledger::Applied`). It keeps
/// execution well below the leader's timeout.
inline constexpr std::uint64_t kBlockWorkBytesMax = 64UL * 1024 * 1024;
/// Number of equal shares into which a block's count, size and cost limits are divided. Once a participant has used one
/// share, its remaining envelopes are ordered after those of all other participants.
inline constexpr std::size_t kBlockShares = 4;
/// Limits on the execution cost, in bytes, that a leader spends per block on envelopes that turn out to be invalid. One
/// limit applies to each key, and one to each participant. Without them, one sender's invalid envelopes could delay all
/// valid ones.
inline constexpr std::uint64_t kRefusedWorkPerKeyMax = 4UL * 1024 * 1024;
inline constexpr std::uint64_t kRefusedWorkPerParticipantMax = 8UL * 1024 * 1024;
/// Maximum number of undecided blocks kept in memory. Consensus certifies at most 16 blocks above the final one; the
/// rest are competing blocks and proposals. An evicted block stays on disk, and is executed again if a later block
/// builds on it.
inline constexpr std::size_t kTreeBlocksMax = 256;

/// A block that was executed on its parent's state.
struct ExecutedBlock {
  BlockHeader header;
  std::string record_leaf;
  Digest digest;
  std::vector<EnvelopePtr> envelopes;
  std::unordered_set<Digest, DigestHash> ids;  ///< the envelopes' ids; iteration order differs between runs
  std::shared_ptr<storage::StateOverlay> state;
  CompactRange range;  ///< the peaks of the Merkle log after this block's record

  [[nodiscard]] consensus::BlockRef ref() const {
    return {digest, header.parent, header.height, header.view, !header.next_validators.is_zero()};
  }
};

using ExecutedPtr = std::shared_ptr<const ExecutedBlock>;

/// Converts an executed block to the form that the store commits. Leaves `epoch_link` empty.
storage::FinalBlock to_final(const ExecutedBlock& block);

/// The epoch and the digest of the validator set that votes on a block. Both follow from the block's parent.
struct Voters {
  Epoch epoch;
  Digest set;
  friend bool operator==(const Voters&, const Voters&) = default;
};

/// The inputs for building a block, other than its parent and its envelopes.
struct BlockTemplate {
  View view;
  TimeMs time_ms;
  std::string proposer;
  std::size_t envelopes_max{kBlockEnvelopesMax};
  bool is_recovery{};  ///< true for a disaster recovery block, which root keys sign to end the epoch
};

/// Budget for the dry runs of one task on the core thread, in bytes of records read and written. A task that exceeds it
/// stops, so that other tasks can run.
inline constexpr std::uint64_t kDryRunWorkBytesMax = 4UL * 1024 * 1024;

class Execution {
 public:
  /// `genesis_validators` is the digest of the validator set of epoch 1. `blocks_max` limits the undecided blocks kept
  /// in memory. The tree exceeds that limit only if it is a single chain, from which no block can be evicted.
  Execution(Digest chain_id, Digest genesis_validators, std::shared_ptr<const storage::Snapshot> final_state,
            std::size_t blocks_max = kTreeBlocksMax);

  /// Returns true if `block` is the newest final block or is in the tree.
  [[nodiscard]] bool has(const Digest& block) const;
  /// Returns the undecided block with this digest, or null if it is not in the tree.
  [[nodiscard]] ExecutedPtr find(const Digest& block) const;
  /// Returns the block's timestamp. REQUIRES: has(block).
  [[nodiscard]] TimeMs time_of(const Digest& block) const;

  /// Receives each envelope that build() leaves out because the rules reject it.
  using Skipped = std::function<void(const EnvelopePtr&, const ledger::Refusal&)>;
  /// Builds a block on `parent` by executing `candidates` in order, and adds the block to the tree.
  /// - Envelopes that are already in the chain are omitted.
  /// - Rejected envelopes are reported to the callback `skipped`.
  /// - A key or participant is ignored once its rejected envelopes reach their cost limit (kRefusedWorkPerKeyMax,
  ///   kRefusedWorkPerParticipantMax).
  /// - Envelopes beyond a participant's share of the block (kBlockShares) go last.
  ///
  /// Returns null if no envelope was accepted, unless `allow_empty` is set, as it is for a heartbeat block. REQUIRES:
  /// has(parent).
  ExecutedPtr build(const Digest& parent, const BlockTemplate& block_template,
                    const std::vector<EnvelopePtr>& candidates, bool allow_empty, const Skipped& skipped);

  /// Executes a received block and adds it to the tree. REQUIRES: has(header.parent), and the caller has checked that
  /// `record_leaf` has the expected digest.
  ///
  /// Fails with the rejection reason of an envelope, or with:
  /// - FIELD_OUT_OF_RANGE or TOO_COSTLY if the block exceeds a size or cost limit;
  /// - ENVELOPE_REPLAYED if an envelope is already in the log;
  /// - PROOF_INVALID if the envelopes do not match the record;
  /// - LEAF_ALTERED if the record contradicts its parent, or the validator change that its envelopes make;
  /// - STATE_ROOT_DIFFERS if execution yields another state root.
  Result<ExecutedPtr> execute(const std::string& record_leaf, std::vector<EnvelopePtr> envelopes);
  /// Executes a block that is known to be final, and defers the update of the Merkle map. The state root in the record
  /// is trusted until complete() is called or a child block is executed. Fails like execute(), except that it never
  /// returns STATE_ROOT_DIFFERS.
  Result<ExecutedPtr> execute_final(const std::string& record_leaf, std::vector<EnvelopePtr> envelopes);
  /// Applies the Merkle map update that execute_final() deferred for `block` and its ancestors. `update` is the result
  /// of `block.state->map_update()`. Fails with STATE_ROOT_DIFFERS if the root does not match the record.
  static Result<void> complete(const ExecutedBlock& block, storage::MapUpdate update);

  struct DryRunResult {
    std::optional<ledger::Refusal> refusal;
    std::uint64_t work_bytes{};
  };
  /// Dry-runs an envelope as if it were in a block with timestamp `now`. The result has a refusal only if both the
  /// newest executed state and the final state reject the envelope.
  [[nodiscard]] DryRunResult dry_run(const OpenedEnvelope& envelope, TimeMs now) const;
  /// Returns true if an undecided block on any branch contains this envelope.
  [[nodiscard]] bool undecided_has(const Digest& id) const;
  /// Returns the envelope's position in the final log, or nullopt if it is not final.
  [[nodiscard]] std::optional<storage::EnvelopeLocation> final_location(const Digest& id) const;
  /// Returns the digest of the highest block in the tree, or of the final block if the tree is empty.
  [[nodiscard]] Digest newest() const;

  /// Marks `block` as finalized. Returns the blocks after the newest stored one, up to and including `block`. They stay
  /// in memory until advance() or the next decide(), because the store may delete their bodies before then. REQUIRES:
  /// all of those blocks are in the tree.
  [[nodiscard]] std::vector<ExecutedPtr> decide(const Digest& block);
  /// Moves the final state to a newly committed snapshot. Drops the committed blocks and the branches that competed
  /// with them, and rebases the remaining blocks onto the new state.
  void advance(std::shared_ptr<const storage::Snapshot> final_state);

  [[nodiscard]] const storage::Snapshot& final_state() const { return final_->snapshot(); }
  /// Returns the voters for the block after the final one. If the final block closed an epoch, these are the next
  /// epoch's validators.
  [[nodiscard]] const Voters& final_voters() const { return final_voters_; }
  /// Returns the newest rules version recorded in the state of the highest executed block.
  [[nodiscard]] std::uint32_t rules_version() const;
  /// Returns the ledger time of the final state, which is the time that the ledger's rules treat as "now".
  [[nodiscard]] TimeMs ledger_time() const;
  [[nodiscard]] std::size_t undecided() const { return blocks_.size(); }

 private:
  struct Parent {
    Digest digest;
    Height height;
    TimeMs time_ms;
    CompactRange range;
    std::shared_ptr<const storage::StateSource> state;
    Voters voters;  // the voters for a child of this block
  };
  /// Returns true if the envelope is in `block` or in any of its ancestors, including final ones.
  [[nodiscard]] bool chain_has(const Digest& block, const Digest& id) const;
  [[nodiscard]] Parent parent_of(const Digest& digest) const;
  [[nodiscard]] std::shared_ptr<const storage::StateSource> state_of(const Digest& digest) const;
  /// Validates a received block and applies its envelopes, without updating the Merkle map or checking the state root.
  /// If the view `unstored` is given, execution reads from that view and adds its changes to it. The view must hold the
  /// parent's state.
  Result<std::shared_ptr<ExecutedBlock>> execute_envelopes(const std::string& record_leaf,
                                                           std::vector<EnvelopePtr> envelopes,
                                                           UnstoredState* unstored) const;
  /// Builds an UnstoredState that holds the state after `block`. The block is finalized but may not be stored yet.
  [[nodiscard]] UnstoredState unstored_at(const Digest& block) const;
  Result<void> check_header(const BlockHeader& header, const Parent& parent, std::size_t count) const;
  [[nodiscard]] Voters voters_on_child_of(const Digest& digest) const;
  [[nodiscard]] Voters voters_after_final() const;
  [[nodiscard]] bool undecided_chain_has(const Digest& block, const Digest& id) const;
  void fill(ExecutedBlock& block, const Parent& parent, const BlockTemplate& block_template,
            const std::vector<EnvelopePtr>& candidates, const Skipped& skipped) const;
  ExecutedPtr add_to_tree(std::shared_ptr<ExecutedBlock> block);
  [[nodiscard]] std::vector<ExecutedPtr> chain_to(const Digest& block) const;
  void evict_oldest_leaf(const Digest& needed);
  using Blocks = std::map<Digest, std::shared_ptr<ExecutedBlock>>;
  Blocks::iterator remove_from_tree(Blocks::iterator block);

  Digest chain_id_;
  std::size_t blocks_max_;
  Voters first_voters_;
  std::shared_ptr<const FinalState> final_;
  Voters final_voters_;
  CompactRange final_range_;
  std::optional<UnstoredState> unstored_;  ///< set while catch-up executes blocks faster than the store writes them
  Digest decided_;                         ///< the newest finalized block; it and its ancestors are never evicted
  Blocks blocks_;
  /// For each envelope id, the number of blocks in the tree that contain it. Never iterated, because the order is not
  /// deterministic.
  std::unordered_map<Digest, std::size_t, DigestHash> undecided_ids_;
};

}  // namespace kimberlite::runtime
