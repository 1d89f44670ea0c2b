// How an epoch ends whose nodes can make no quorum any more, because more than a third of them are gone for good: root
// keys of a quorum of their participants sign its last block in place of the nodes (kimberlite/v1/rescue.proto).
// Everything here proves itself from the genesis document. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/block.h"
#include "proto/digest.h"
#include "proto/epoch_chain.h"
#include "proto/genesis.h"
#include "proto/merkle_log.h"
#include "proto/strict.h"
#include "proto/validator_set.h"

namespace kimberlite {

namespace v1 {
class KeyRecord;
class QuorumCertificate;
class Rescue;
class RescueProposal;
class Testimony;
}  // namespace v1

/// Under which a root key signs an epoch's last block, as a vote does (vote_payload.h).
inline constexpr std::string_view kRescueTag = "kimberlite/v1/rescue";
/// For reading files of a rescue: one holds the links of all epochs.
inline constexpr StrictLimits kRescueFileLimits{.repeated_max = kEpochLinksMax};
/// A proposal carries the hashes of this many of the log's newest leaves: 2 MiB.
inline constexpr std::uint64_t kRecentLeavesMax = 65'536;
/// Under which a node signs its testimony.
inline constexpr std::string_view kTestimonyTag = "kimberlite/v1/testimony";

/// Whether this is the root key by which the participant speaks at that time: not one that ended, or is still to come.
bool is_root_key(const v1::KeyRecord& record, std::string_view participant, TimeMs now);

/// An epoch that may be ended so.
struct EndingEpoch {
  const Digest& chain_id;
  const ValidatorSet& voters;
  Epoch epoch;
  Digest began_on;  ///< the last block of the epoch before; of the first: the chain id
};

/// What the last block of such an epoch must be.
struct RescuedEnd {
  Digest parent;
  bool made_by_nodes;  ///< they certified it, and were lost before they could finalize it
  BlockHeader base;    ///< the record of `parent`

  [[nodiscard]] bool fits(const BlockHeader& last) const {
    return last.parent == parent && last.rescue != made_by_nodes;
  }
};

/// Checks that root keys of a quorum signed the certificate's block, and that the ledger knew these keys. Errors name
/// the field below the certificate: MALFORMED, PROOF_INVALID, and as check_quorum.
Result<RescuedEnd> check_rescue(const EndingEpoch& ending, const v1::QuorumCertificate& certificate);

/// Returns the participants that signed a recovery certificate, each with its root key. REQUIRES: check_rescue holds.
std::vector<Validator> rescue_signers(const v1::QuorumCertificate& certificate);

/// A testimony's bytes without its signature, as the node signs them.
std::string testimony_payload(const v1::Testimony& testimony);

/// A recovery statement as signers see it.
struct RecoveryStatement {
  std::string participant;
  Height final_height;
  TimeMs final_time_ms;  ///< of the block at that height; 0 if the statement does not have it
  TimeMs made_ms;        ///< by the node's own clock; 0 as above
  bool new_key{};        ///< the participant declares that the node's key never voted
  bool drill{};          ///< the node has not stopped voting
};

/// Returns what signers see of a statement. It verifies nothing.
RecoveryStatement summarize(const v1::Testimony& testimony, std::string participant);

/// The verified content of a recovery proposal.
struct RescuePlan {
  EpochSets epochs;
  BlockHeader base;  ///< the parent of `last`
  BlockHeader last;  ///< the block that ends the epoch; `rescue` is false if the nodes made it
  Digest block;      ///< its digest: what root keys sign
  std::vector<RecoveryStatement> statements;
  ValidatorSet next;
  std::vector<std::string> signed_by;  ///< participants whose root keys signed so far
  CompactRange before_recent;          ///< the log before `recent_leaves`
  /// The newest leaf hashes, ending with `block`. Empty in a proposal of release 0.3.0, whose last block's envelopes
  /// are then not verified either.
  std::vector<Digest> recent_leaves;

  [[nodiscard]] const ValidatorSet& voters() const { return epochs.sets.back(); }
  /// The newest block made by the validators that the recovery keeps.
  [[nodiscard]] const BlockHeader& newest_kept() const { return last.rescue ? base : last; }
  /// Whether a statement is from a drill. Such a proposal must not be signed or carried out.
  [[nodiscard]] bool is_drill() const;
};

/// Checks all of a proposal, but for what only executing its block can tell. Errors: WRONG_NETWORK, PROOF_INVALID,
/// MALFORMED, NOT_ENOUGH_SIGNATURES (fewer statements than recovery_threshold), BAD_SIGNATURE, and as walk_epochs.
Result<RescuePlan> check_proposal(const GenesisDocument& genesis, const v1::RescueProposal& proposal);

/// The certificate that the signatures of a proposal make, though they may be too few. REQUIRES: check_proposal holds.
v1::QuorumCertificate certificate_of(const v1::RescueProposal& proposal, const RescuePlan& plan);

}  // namespace kimberlite
