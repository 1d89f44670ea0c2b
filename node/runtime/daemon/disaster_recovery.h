// The steps of disaster recovery that run on a stopped node (kimberlite/v1/rescue.proto): making a recovery statement,
// building the proposal, and storing the signed block. Not thread-safe.
//
// A recovery statement is a validator's signed report of its newest blocks. A recovery needs statements from
// recovery_threshold validators, so that every quorum of the epoch includes one of those validators. This gives two
// guarantees, provided that the statements are honest and come from disks that were not restored from a backup:
// - At least one statement shows the newest final block, or a block that extends it.
// - The epoch has no quorum left, even if the lost nodes return. Each node that made a statement has written a fence
//   record into its vote journal, which stops it from voting in that epoch.
//
// A last resort gives up the first guarantee, and takes the signers' word for the second (check_recovery_proposal).
#pragma once

#include <string>
#include <vector>

#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/crypto/ed25519.h"
#include "proto/genesis/genesis.h"
#include "proto/recovery/disaster_recovery.h"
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
  /// Set if the operator declares that the key has never voted, on any machine. A node with an empty journal cannot
  /// distinguish a new key from a lost disk.
  bool new_key{};
  /// Set for a practice run. The node writes no fence record and so can keep voting. The statement is marked, so that a
  /// proposal containing it cannot be signed.
  bool drill{};
};

struct Statement {
  std::string bytes;  ///< a serialised v1::Testimony
  Epoch epoch;
  std::size_t validators{};  ///< the size of the epoch's validator set
  RecoveryStatement summary;
  std::uint32_t rules{};  ///< the rules version that applies to the envelopes of a recovery
};

/// Returns a signed statement of how far the node got in its epoch. First writes a fence record into the vote journal,
/// which stops the node from voting in that epoch. Safe to repeat. Fails with BAD_REQUEST if the node cannot make a
/// valid statement (for example, because it is not a validator), or with a journal I/O error.
Result<Statement> make_recovery_statement(const StoppedNode& node, const StatementOptions& options);

struct RecoveryProposal {
  std::string bytes;  ///< a serialised v1::RescueProposal
  RecoveryPlan plan;
};

/// Builds the block that ends the epoch. Each entry of `files` holds either a recovery statement, or a signed envelope
/// that registers or retires nodes. Fails with BAD_REQUEST, with the errors of check_recovery_proposal, or with the
/// rejection reason of an envelope.
Result<RecoveryProposal> propose_recovery(const StoppedNode& node, TimeMs now, const std::vector<std::string>& files,
                                          LastResort last_resort = LastResort::kRefused);

/// Stores the recovery block that a quorum of root keys signed. If `dry_run` is set, runs all checks but stores
/// nothing. `proposals` are copies of one proposal, each with some of the signatures.
///
/// Fails with BAD_REQUEST, with the errors of `check_recovery_proposal`, with NOT_ENOUGH_SIGNATURES (naming the missing
/// participants), or with RECOVERY_LOSES_BLOCKS if this node's final log contradicts the proposal.
Result<RecoveryPlan> apply_recovery(const StoppedNode& node, const std::vector<std::string>& proposals, bool dry_run,
                                    LastResort last_resort = LastResort::kRefused);

}  // namespace kimberlite::runtime
