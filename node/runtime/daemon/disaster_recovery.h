// The steps of disaster recovery that run on a stopped node (kimberlite/v1/rescue.proto): making a recovery statement,
// building the proposal, and storing the signed block. Not thread-safe.
//
// Statements come from recovery_threshold validators, so every quorum of the epoch includes one of them. This gives two
// guarantees, provided that the statements are honest and come from disks that were not restored from a backup. One
// statement shows the newest final block, or a block that extends it. And because each of these nodes has written a
// fence record into its vote journal, the epoch has no quorum left, even if the lost nodes return.
#pragma once

#include <string>
#include <vector>

#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/disaster_recovery.h"
#include "proto/ed25519.h"
#include "proto/genesis.h"
#include "storage/store.h"
#include "storage/vote_journal.h"

namespace kimberlite::runtime {

/// The identity and the open files of a stopped node. Every referenced object must outlive the call that uses them.
struct StoppedNode {
  const GenesisDocument& genesis;
  const std::string& participant;
  const SecretKey& key;
  storage::Store& store;
  storage::VoteJournal* journal;       ///< null if the key may not vote
  const std::string& follower_reason;  ///< why `journal` is null
};

struct StatementOptions {
  TimeMs now;
  /// The operator declares that the key never voted from any disk. A node cannot tell a new key from a lost disk.
  bool new_key{};
  /// Writes no fence record, and marks the statement so that a proposal containing it cannot be signed.
  bool drill{};
};

struct Statement {
  std::string bytes;  ///< a serialised v1::Testimony
  Epoch epoch;
  std::size_t validators{};  ///< the size of the epoch's validator set
  RecoveryStatement summary;
};

/// Writes the fence record, after which the node does not vote in its epoch, and returns a signed statement of the
/// node's progress. Safe to repeat. Fails with BAD_REQUEST if this node's statement would not count, or with a journal
/// I/O error.
Result<Statement> make_recovery_statement(const StoppedNode& node, const StatementOptions& options);

struct RecoveryProposal {
  std::string bytes;  ///< a serialised v1::RescueProposal
  RecoveryPlan plan;
};

/// Builds the block that ends the epoch. `files` are statements, and signed envelopes that register or retire nodes.
/// Errors: BAD_REQUEST, those of check_recovery_proposal, and the reason why the rules refuse an envelope.
Result<RecoveryProposal> propose_recovery(const StoppedNode& node, TimeMs now, const std::vector<std::string>& files);

/// Stores the recovery block that a quorum of root keys signed. With `dry_run`, only checks that it could. `proposals`
/// are copies of one proposal, each with some of the signatures.
///
/// Fails with BAD_REQUEST, with the errors of `check_recovery_proposal`, with NOT_ENOUGH_SIGNATURES (naming the missing
/// participants), or with RECOVERY_LOSES_BLOCKS if this node's final log contradicts the proposal.
Result<RecoveryPlan> apply_recovery(const StoppedNode& node, const std::vector<std::string>& proposals, bool dry_run);

}  // namespace kimberlite::runtime
