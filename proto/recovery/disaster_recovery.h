// Verifies disaster recoveries. If so many validators are permanently lost that no quorum remains, a quorum of the
// participants signs the epoch's last block with their root keys instead. Everything here is verified starting from the
// genesis document. The schema calls a recovery "rescue" and a recovery statement "testimony"
// (kimberlite/v1/rescue.proto). Thread-safe: pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/crypto/digest.h"
#include "proto/genesis/genesis.h"
#include "proto/log/block.h"
#include "proto/log/merkle_log.h"
#include "proto/messages/strict.h"
#include "proto/validators/epoch_chain.h"
#include "proto/validators/validator_set.h"

namespace kimberlite {

namespace v1 {
class KeyRecord;
class QuorumCertificate;
class Rescue;
class RescueProposal;
class Testimony;
}  // namespace v1

/// The tag under which a root key signs an epoch's last block. The payload is the same as a vote's (vote_payload.h).
inline constexpr std::string_view kRecoveryTag = "kimberlite/v1/rescue";
/// Parsing limits for recovery files, which can hold the links of all epochs.
inline constexpr StrictLimits kRecoveryFileLimits{.repeated_max = kEpochLinksMax};
/// The maximum number of leaf hashes from the end of the log that a recovery proposal carries (2 MiB in total).
inline constexpr std::uint64_t kRecentLeavesMax = 65'536;
/// The tag under which a node signs its recovery statement.
inline constexpr std::string_view kRecoveryStatementTag = "kimberlite/v1/testimony";

/// Returns true if the record is the participant's root key, is not revoked, and is valid at the time `now`.
bool is_root_key(const v1::KeyRecord& record, std::string_view participant, TimeMs now);

/// The epoch that a disaster recovery ends.
struct EndingEpoch {
  const Digest& chain_id;
  const ValidatorSet& voters;
  Epoch epoch;
  Digest start_block;  ///< the last block of the previous epoch; for epoch 1, the chain id
};

/// The conditions that an epoch's last block must meet if a disaster recovery ends the epoch.
struct ExpectedLastBlock {
  Digest parent;
  bool made_by_nodes;  ///< true if the validators certified the last block, but were lost before finalizing it
  BlockHeader base;    ///< the header of the block `parent`

  [[nodiscard]] bool matches(const BlockHeader& last) const {
    return last.parent == parent && last.is_recovery != made_by_nodes;
  }
};

/// Verifies a certificate that ends an epoch by disaster recovery. A quorum of the participants must have signed the
/// block with their root keys, and the certificate must prove that these keys are in the ledger state. Returns the
/// conditions that the block must meet. Fails with MALFORMED, PROOF_INVALID or an error of check_quorum. Field paths
/// are relative to the certificate.
Result<ExpectedLastBlock> verify_recovery_certificate(const EndingEpoch& ending,
                                                      const v1::QuorumCertificate& certificate);

/// Returns the participants that signed a recovery certificate, each with its root key. REQUIRES: the certificate
/// passed verify_recovery_certificate.
std::vector<Validator> recovery_signers(const v1::QuorumCertificate& certificate);

/// Returns the bytes that a node signs for a recovery statement: the serialised message without its signature.
std::string recovery_statement_payload(const v1::Testimony& statement);

/// A summary of one surviving node's report on its newest blocks. It is shown to the people who sign a recovery.
struct RecoveryStatement {
  std::string participant;
  Height final_height;
  TimeMs final_time_ms;  ///< time of the block at `final_height`; 0 if the statement lacks it
  TimeMs made_ms;        ///< creation time by the node's own clock; 0 if the statement lacks it
  bool new_key{};        ///< true if the participant declares that the node's key never voted
  bool drill{};          ///< true for a practice statement: the node has not stopped voting
};

/// Returns the summary of a recovery statement. It verifies nothing.
RecoveryStatement summarize_statement(const v1::Testimony& statement, std::string participant);

/// The verified content of a recovery proposal.
struct RecoveryPlan {
  EpochSets epochs;
  BlockHeader base;  ///< the parent of the block `last`
  BlockHeader last;  ///< the block that ends the epoch; `is_recovery` is false if the validators made it
  Digest block;      ///< digest of the block `last`; the root keys sign this digest
  std::vector<RecoveryStatement> statements;
  ValidatorSet next;
  std::vector<std::string> signed_by;  ///< participants whose root keys have signed so far
  CompactRange before_recent;          ///< Merkle peaks of the log up to where `recent_leaves` begins
  /// The hashes of the log's newest leaves. The last one is the digest `block`. A proposal made by release 0.3.0 has no
  /// such hashes, so the envelopes of its last block cannot be verified.
  std::vector<Digest> recent_leaves;

  [[nodiscard]] const ValidatorSet& voters() const { return epochs.sets.back(); }
  /// Returns the newest ordinary block that survives the recovery. If the recovery itself created the block `last`,
  /// that is its parent `base`. Otherwise it is `last`.
  [[nodiscard]] const BlockHeader& newest_kept() const { return last.is_recovery ? base : last; }
  /// Returns true if any statement was made for practice, by a node that has not stopped voting. Such a proposal must
  /// not be signed or carried out.
  [[nodiscard]] bool is_drill() const;
  /// Returns true if there are fewer statements than recovery_threshold, so that final blocks may be lost.
  [[nodiscard]] bool is_last_resort() const;
  /// Returns the validators' participants that made no statement, and whose node keys stay. Their nodes could go on
  /// voting in the old epoch, so they may not sign a last resort.
  [[nodiscard]] std::vector<std::string> unanswered() const;
};

/// Whether the operator accepts a recovery with too few statements. Only the tools enforce this, because statements
/// never enter the log.
enum class LastResort : std::uint8_t { kRefused, kAccepted };
/// The option with which each command's operator accepts it.
inline constexpr const char* kLastResortOption = "--last-resort";

/// Returns the sentences that tell an operator what a last resort may lose. REQUIRES: plan.is_last_resort().
std::string describe_possible_loss(const RecoveryPlan& plan);

/// Verifies a recovery proposal and returns its content. It does not execute the proposed block, so it does not check
/// the results of execution. Fails with WRONG_NETWORK, PROOF_INVALID, MALFORMED, NOT_ENOUGH_SIGNATURES (fewer
/// statements than recovery_threshold), BAD_SIGNATURE, or an error of verify_epoch_chain.
///
/// An accepted last resort needs only one statement, from a node that has voted. It must create its own last block, and
/// may be signed by no participant in unanswered(). Otherwise it fails with NOT_ENOUGH_SIGNATURES or BAD_REQUEST.
Result<RecoveryPlan> check_recovery_proposal(const GenesisDocument& genesis, const v1::RescueProposal& proposal,
                                             LastResort last_resort = LastResort::kRefused);
/// Fails with BAD_REQUEST if the plan is a last resort that this participant may not sign.
Result<void> check_may_sign(const RecoveryPlan& plan, const std::string& participant);

/// Builds a certificate from the proposal's signatures, even if they are not yet a quorum. REQUIRES: `plan` is the
/// result of check_recovery_proposal for this proposal.
v1::QuorumCertificate recovery_certificate(const v1::RescueProposal& proposal, const RecoveryPlan& plan);

}  // namespace kimberlite
