// Verifies the chain of epochs, from the validator set in the genesis document to the current set. Each link in the
// chain has three parts:
// - The record of an epoch's last block.
// - The votes with which a quorum of that epoch's validators finalized the block. After a disaster recovery, these are
//   signatures by root keys instead (disaster_recovery.h).
// - The next validator set, whose digest is in the record.
//
// Thread-safe.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/genesis/genesis.h"
#include "proto/validators/validator_set.h"

namespace kimberlite {

namespace v1 {
class EpochLink;
}

/// The maximum number of links in a chain. It allows a daily change of validators for 250 years.
inline constexpr std::size_t kEpochLinksMax = 100'000;

/// A disaster recovery: root keys, rather than the validators, finalized the last block of an epoch.
struct Recovery {
  Epoch epoch;
  Height height;          ///< height of the epoch's last block
  LogIndex record_index;  ///< log index of the record of the epoch's last block
  TimeMs time_ms;         ///< time of the epoch's last block
  Digest block;
  std::vector<Validator> signers;  ///< the participants that signed, each with its root key
  std::string certificate;         ///< the serialised QuorumCertificate with the root key signatures
};

/// Returns the recovery that a link records, or nullopt if the validators ended the epoch. Thread-safe. REQUIRES: the
/// link was verified.
std::optional<Recovery> recovery_of(const v1::EpochLink& link);

/// The validator sets that a verified epoch chain proves.
struct EpochSets {
  std::vector<ValidatorSet> sets;      ///< the sets of epochs 1, 2, ...; one more than there are links
  std::vector<LogSize> closing_sizes;  ///< log size at the end of each finished epoch
  Digest last_closing_block;           ///< digest of the last block of the newest finished epoch; zero if there is none
  std::vector<Recovery> recoveries = {};  ///< oldest first

  /// Returns the validator set of an epoch, or null if the chain does not reach that epoch.
  [[nodiscard]] const ValidatorSet* for_epoch(Epoch epoch) const;
  /// Returns the validator set that signs a checkpoint of this log size. That is the set that voted on the newest block
  /// in the checkpoint.
  [[nodiscard]] const ValidatorSet& checkpoint_signers(LogSize size) const;
  /// Returns the digest of the block that the newest epoch builds on. For the first epoch, that is the chain id.
  [[nodiscard]] Digest start_block(const Digest& chain_id) const;
};

/// Verifies one more link and appends its validator set to the argument `known`. Fails like verify_epoch_chain, and
/// then leaves `known` unchanged. REQUIRES: `known` was initialized with only the genesis validators.
Result<void> extend_epoch_chain(const GenesisDocument& genesis, EpochSets& known, const v1::EpochLink& link);
/// Verifies all links, starting from the genesis validators. Fails with WRONG_NETWORK, PROOF_INVALID, MALFORMED,
/// NOT_ENOUGH_SIGNATURES, BAD_SIGNATURE or FIELD_OUT_OF_RANGE. The error's field names the link, as in
/// "epochs[2].finalization.signatures[1]".
Result<EpochSets> verify_epoch_chain(const GenesisDocument& genesis, std::span<const v1::EpochLink* const> links);
/// Verifies a serialised EpochChain, as nodes serve it. It can also fail with the errors of parse_strict.
Result<EpochSets> verify_epoch_chain(const GenesisDocument& genesis, std::string_view chain);

}  // namespace kimberlite
