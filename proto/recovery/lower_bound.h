// Checks that a disaster recovery loses no final blocks. A proof file, a checkpoint or a mirror of the log shows that a
// certain prefix of the log was final. Such a prefix is a "lower bound", and the recovered log must begin with it.
// Thread-safe if the caller's callbacks are.
#pragma once

#include <filesystem>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/genesis/genesis.h"
#include "proto/log/checkpoint.h"
#include "proto/log/merkle_log.h"
#include "proto/recovery/disaster_recovery.h"
#include "proto/validators/epoch_chain.h"

namespace kimberlite {

/// A block that a quorum has finalized.
struct FinalRecord {
  LogSize log_size;  ///< the size of the log that ends with the block's record
  Digest block;
};

/// A prefix of the log that is known to be final, because at least f + 1 validators signed its checkpoint.
struct LowerBound {
  std::string source;  ///< the file or folder that it came from
  Checkpoint checkpoint;
  /// What a mirror or backup proves beyond its checkpoint: the end of a later epoch, or a newer finalization.
  std::vector<FinalRecord> later_blocks = {};
};

/// The files and folders from which lower bounds are read.
struct LowerBoundPaths {
  std::vector<std::string> proofs;
  std::vector<std::string> checkpoints;
  std::vector<std::string> mirrors;
};

/// Verifies the signed checkpoint `note`, and returns the log prefix that it proves to be final. `epochs` must include
/// the epoch whose validators signed it. Fails like verify_checkpoint, with `source` as the error's field.
Result<LowerBound> checkpoint_bound(const std::string& source, std::string_view note, const GenesisDocument& genesis,
                                    const EpochSets& epochs);

/// Returns a file's bytes, or NOT_FOUND if it does not exist.
using FileReader = std::function<Result<std::string>(const std::filesystem::path&)>;

/// Reads and verifies every path. Proofs and mirrors contain their own epoch links; checkpoints are verified with
/// `epochs`. Fails at the first path that cannot be read or verified, and names it in the error's field.
Result<std::vector<LowerBound>> read_lower_bounds(const LowerBoundPaths& paths, const FileReader& read,
                                                  const GenesisDocument& genesis, const EpochSets& epochs);

/// Checks by hash that the recovered log begins with the final prefix `bound`. The plan has only the hashes of the
/// newest leaves. For a prefix that ends before those, one of the untrusted readers in `logs` must supply a consistency
/// proof. Errors:
/// - RECOVERY_LOSES_BLOCKS: the plan discards or replaces entries of the prefix.
/// - UNAVAILABLE: a consistency proof is needed, and no reader in `logs` supplies one.
/// - BAD_REQUEST: the proposal has no leaf hashes.
Result<void> check_lower_bound(const RecoveryPlan& plan, const LowerBound& bound, std::span<const NodeReader> logs);

}  // namespace kimberlite
