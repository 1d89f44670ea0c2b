// Detects disaster recoveries that contradict final blocks, and keeps both sides as evidence. Such a conflict is a
// fork, which no protocol rule can resolve. A node whose own final log contradicts a recovery halts: it stops voting,
// and fails all submissions and queries until its operator acts. Only the core thread may use this class.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "consensus/types.h"
#include "node/runtime/blocks/execution.h"
#include "proto/genesis/genesis.h"
#include "proto/recovery/disaster_recovery.h"
#include "storage/store.h"

namespace kimberlite::runtime {

/// Maximum number of stored conflicts. A conflict that halts the node is stored even beyond this limit.
inline constexpr std::size_t kRecoveryConflictsMax = 32;

/// A conflict as it is stored between runs.
struct StoredConflict {
  std::string bytes;  ///< a serialised v1::RecoveryConflict
  bool dismissed{};   ///< the operator decided that this node keeps its own log
};

class RecoveryConflicts {
 public:
  /// Dependencies. Every referenced object must outlive this one.
  struct Parts {
    const GenesisDocument& genesis;
    const Execution& execution;
    const storage::Store& store;
    /// Stores a new serialised v1::RecoveryConflict durably. May be empty.
    std::function<void(const std::string&)> keep;
    /// Called once, when the node must halt.
    std::function<void()> halt;
  };
  explicit RecoveryConflicts(Parts parts) : parts_(std::move(parts)) {}

  /// Reloads the saved evidence that a disaster recovery contradicted a finalized block. The node halts again if its
  /// own log still contains that block.
  void restore(const std::vector<StoredConflict>& stored);

  /// Verifies a disaster recovery certificate and compares it with the final log.
  /// - If the node should catch up to the recovery, returns the conditions that the recovery's block must meet.
  /// - Returns nullopt if the log already has that block, contradicts it, or has not reached its epoch.
  /// - Fails with the errors of `verify_recovery_certificate`.
  Result<std::optional<ExpectedLastBlock>> examine_recovery(const consensus::QuorumCertificate& recovery);
  /// Records a conflict that catch-up found: a verified recovery builds on a longer log, and the local log is not a
  /// prefix of that log.
  void record_divergence(const consensus::QuorumCertificate& recovery);
  /// Keeps a valid finalization as evidence if a recovery in this node's log discarded the finalized block. Such a
  /// conflict never halts the node, because the finalization may have been signed with the keys of the lost machines.
  void examine_finalization(const consensus::QuorumCertificate& finalization);

  /// The recovery that halted the node, if one did.
  [[nodiscard]] const std::optional<consensus::QuorumCertificate>& halted_by() const { return halted_by_; }
  /// Why the node is halted; empty if it is not.
  [[nodiscard]] const std::string& halt_reason() const { return halt_reason_; }
  /// Returns one warning for each conflict that the operator has not dismissed.
  [[nodiscard]] std::vector<std::string> warnings() const;

 private:
  struct Conflict {
    Digest recovery;
    Digest final_block;
    std::string warning;
    bool dismissed{};
  };

  [[nodiscard]] Result<ExpectedLastBlock> verify(const consensus::QuorumCertificate& recovery) const;
  [[nodiscard]] bool has_reached(Epoch epoch) const;
  [[nodiscard]] bool is_contradicted(const Digest& recovery) const;
  [[nodiscard]] bool signers_are_current(const consensus::QuorumCertificate& recovery) const;
  void record_own(const consensus::QuorumCertificate& recovery);
  void record(const consensus::QuorumCertificate& recovery, const Digest& final_block,
              const std::optional<consensus::QuorumCertificate>& finalization);
  [[nodiscard]] bool must_halt(const consensus::QuorumCertificate& recovery, const Digest& final_block) const;
  void add(const consensus::QuorumCertificate& recovery, const Digest& final_block, bool dismissed);

  Parts parts_;
  std::vector<Conflict> conflicts_;
  std::optional<consensus::QuorumCertificate> halted_by_;
  std::string halt_reason_;
};

/// Returns the digest of the previous epoch's last block, or the chain id for the first epoch. REQUIRES: the state has
/// reached `epoch`.
Digest epoch_began_on(const GenesisDocument& genesis, const storage::Snapshot& state, Epoch epoch);

}  // namespace kimberlite::runtime
