// The basic types of consensus: votes, certificates, block references, proposals, and vote signing. The rules are in
// consensus/README.md. Thread-safe: plain values.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/types.h"
#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"
#include "proto/validators/validator_set.h"

namespace kimberlite::consensus {

/// Index of a validator in the epoch's set.
using ValidatorIndex = std::uint32_t;

/// The three kinds of vote in Simplex.
enum class VoteKind : std::uint8_t { kNotarize = 1, kNullify = 2, kFinalize = 3 };

/// One validator's signed vote. `block` is zero for nullify.
struct Vote {
  VoteKind kind{VoteKind::kNullify};
  Epoch epoch;
  View view;
  Digest block;
  ValidatorIndex validator{};
  Signature signature;
  friend bool operator==(const Vote&, const Vote&) = default;
};

/// A quorum of matching votes: a notarization, a nullification or a finalization.
struct QuorumCertificate {
  VoteKind kind{VoteKind::kNullify};
  Epoch epoch;
  View view;
  Digest block;
  Height height;                           ///< a hint that the signatures do not cover
  std::vector<ValidatorIndex> validators;  ///< ascending, distinct
  std::vector<Signature> signatures;       ///< one per entry of `validators`
  /// Normally empty. If disaster recovery made this certificate, it is signed by participants' root keys instead of
  /// validators, and this field proves that those keys are the root keys (proto/recovery/disaster_recovery.h).
  std::string recovery_proof{};
  friend bool operator==(const QuorumCertificate&, const QuorumCertificate&) = default;
};

/// Returns the vote of a certificate's signer. REQUIRES: `index` is a position in `validators` and in `signatures`.
inline Vote vote_in(const QuorumCertificate& certificate, std::size_t index) {
  return {certificate.kind,
          certificate.epoch,
          certificate.view,
          certificate.block,
          certificate.validators[index],
          certificate.signatures[index]};
}

/// The fields of a block that consensus needs. `view` is the view in which the block was first proposed. An epoch's
/// starting block (genesis, or the previous epoch's last block) counts as view 0 of that epoch.
struct BlockRef {
  Digest digest;
  Digest parent;
  Height height;
  View view;
  bool closes_epoch{};  ///< the block changes the validator set and is the last of its epoch
  friend bool operator==(const BlockRef&, const BlockRef&) = default;
};

/// A leader's proposal, with the leader's own notarize vote. A leader may also propose a certified block again in a
/// later view; such a re-proposal has vote.view > block.view.
struct Proposal {
  BlockRef block;
  Vote vote;
  View parent_view;  ///< newest view that certified the parent (in a re-proposal: the block)
  friend bool operator==(const Proposal&, const Proposal&) = default;
};

/// Returns the bytes that a validator signs for a vote (proto/validators/vote_payload.h). The signature also covers
/// vote_tag(), which differs for each kind of vote.
std::string vote_payload(const Digest& chain_id, const Vote& vote);
std::string_view vote_tag(VoteKind kind);

/// Signs votes. Nodes use Ed25519; simulations may use any deterministic scheme.
class VoteSigner {
 public:
  virtual ~VoteSigner() = default;
  /// Returns the signature over the vote's tag and payload. Must be deterministic.
  [[nodiscard]] virtual Signature sign(const Vote& vote) const = 0;
};

/// Checks vote signatures.
class VoteVerifier {
 public:
  virtual ~VoteVerifier() = default;
  /// Returns whether vote.validator signed the vote. REQUIRES: vote.validator is in the validator set.
  [[nodiscard]] virtual bool verify(const Vote& vote) const = 0;
};

/// Ed25519 signing and verification for one epoch's set. Thread-safe.
class Ed25519VoteSigner final : public VoteSigner {
 public:
  Ed25519VoteSigner(Digest chain_id, const SecretKey& key);
  [[nodiscard]] Signature sign(const Vote& vote) const override;

 private:
  Digest chain_id_;
  const SecretKey& key_;
};
class Ed25519VoteVerifier final : public VoteVerifier {
 public:
  Ed25519VoteVerifier(Digest chain_id, ValidatorSet validators);
  [[nodiscard]] bool verify(const Vote& vote) const override;

 private:
  Digest chain_id_;
  ValidatorSet validators_;
};

}  // namespace kimberlite::consensus
