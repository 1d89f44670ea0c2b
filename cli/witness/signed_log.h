// A checkpoint together with everything that proves it from the genesis document. Thread-safe if the source is.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "cli/nodes/tile_source.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"
#include "proto/log/checkpoint.h"
#include "proto/validators/epoch_chain.h"

namespace kimberlite::cli {

/// A checkpoint that was verified against its own epoch links. Those of another source may belong to a fork.
struct SignedLog {
  std::string note = {};         ///< the exact bytes of the signed note
  std::string epoch_chain = {};  ///< a serialised EpochChain, which may reach beyond the checkpoint
  Checkpoint checkpoint = {};
  EpochSets epochs = {};
  std::vector<std::size_t> signers = {};  ///< indices into validators()
  TileSource* tiles{};                    ///< source of the log's tiles; not owned; null if there is none

  /// Returns the epoch whose validators signed the checkpoint.
  [[nodiscard]] Epoch epoch() const;
  [[nodiscard]] const ValidatorSet& validators() const { return epochs.checkpoint_signers(checkpoint.size); }
};

/// Returns the codes of the participants at these indices.
std::vector<std::string> signer_codes(const ValidatorSet& validators, const std::vector<std::size_t>& signers);
/// Returns a text such as "BW, IN (2 of 4 validators required)".
std::string describe_log_signers(const ValidatorSet& validators, const std::vector<std::size_t>& signers);

/// Verifies that f + 1 validators of the epoch that the note's size belongs to have signed it. Fails like
/// verify_checkpoint.
Result<VerifiedCheckpoint> verify_in_epoch(std::string_view note, std::string_view origin, const EpochSets& epochs);

/// Verifies the links and the note, in which it ignores the signatures of other keys than the validators'. Fails with
/// the errors of verify_epoch_chain and verify_checkpoint.
Result<SignedLog> verify_signed_log(std::string note, std::string epoch_chain, const GenesisDocument& genesis);

/// Fetches and verifies a source's newest checkpoint, which needs no key on any network. Fails like verify_signed_log,
/// or with the source's errors. REQUIRES: the source outlives the result.
Result<SignedLog> read_signed_log(TileSource& source, const GenesisDocument& genesis);

/// Returns the source's serialised epoch links, unverified. A source without any is in its first epoch. Call it after
/// fetching the checkpoint, so that the links cover its epoch. Fails with the source's errors.
Result<std::string> fetch_epoch_chain(TileSource& source);

/// Checks that the signers of `log` had not been replaced, according to the links of `known`. Retired keys could
/// otherwise extend the true log, and omit the links that retired them. Fails with PROOF_INVALID.
Result<void> check_signers_not_retired(const SignedLog& log, const SignedLog& known);

}  // namespace kimberlite::cli
