// The walk over epochs: from the set of validators that the genesis document names to the set that votes now. A link
// has three parts: the record of the block that closed an epoch, its finalization by a quorum of that epoch's set, and
// the next set, whose digest the record names. Where the set could make no quorum any more, root keys finalized the
// block (rescue.h). Thread-safe.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/genesis.h"
#include "proto/validator_set.h"

namespace kimberlite {

namespace v1 {
class EpochLink;
}

/// Most links that a reader takes: a change of the set every day for two and a half centuries.
inline constexpr std::size_t kEpochLinksMax = 100'000;

/// A disaster recovery: root keys, and not the validators, made the last block of an epoch final.
struct Recovery {
  Epoch epoch;
  Height height;          ///< of the epoch's last block
  LogIndex record_index;  ///< of that block's record
  TimeMs time_ms;         ///< of that block
  Digest block;
  std::vector<Validator> signers;  ///< the participants that signed, each with its root key
  std::string certificate;         ///< their serialised QuorumCertificate
};

/// Returns the recovery that a link records, or nullopt if the validators ended the epoch. Thread-safe. REQUIRES: the
/// link was verified.
std::optional<Recovery> recovery_of(const v1::EpochLink& link);

/// The sets that a walk proved.
struct EpochSets {
  std::vector<ValidatorSet> sets;         ///< of epochs 1, 2, ...: one more than there are links
  std::vector<LogSize> closed;            ///< size of the log that each epoch's last block closed, link by link
  Digest last_closing;                    ///< the block that closed the newest epoch that is over; zero: none is
  std::vector<Recovery> recoveries = {};  ///< oldest first

  /// The set of an epoch; null if the links do not lead to it.
  [[nodiscard]] const ValidatorSet* of(Epoch epoch) const;
  /// The set that signs a checkpoint of this size: the one that voted on the newest block in the prefix.
  [[nodiscard]] const ValidatorSet& signing(LogSize size) const;
  /// The block on which the newest epoch began; the first begins on the network's id.
  [[nodiscard]] Digest began_on(const Digest& chain_id) const;
};

/// Walks one link further. On an error `known` stays as it was; the error names the link as below. REQUIRES: `known`
/// began with {{genesis.validators}, {}}.
Result<void> extend_walk(const GenesisDocument& genesis, EpochSets& known, const v1::EpochLink& link);
/// Walks the links. Errors name the link ("epochs[2].finalization.signatures[1]"): WRONG_NETWORK, PROOF_INVALID,
/// MALFORMED, NOT_ENOUGH_SIGNATURES, BAD_SIGNATURE, FIELD_OUT_OF_RANGE.
Result<EpochSets> walk_epochs(const GenesisDocument& genesis, std::span<const v1::EpochLink* const> links);
/// The same over a serialised EpochChain, as nodes serve it. Also MALFORMED, UNKNOWN_FIELD.
Result<EpochSets> walk_epochs(const GenesisDocument& genesis, std::string_view chain);

}  // namespace kimberlite
