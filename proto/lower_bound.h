// Lower bounds for disaster recovery. A proof, a checkpoint or a mirror shows that the log had a certain final prefix.
// A recovery that does not keep that prefix would discard final blocks. Thread-safe if the caller's functions are.
#pragma once

#include <filesystem>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/checkpoint.h"
#include "proto/disaster_recovery.h"
#include "proto/epoch_chain.h"
#include "proto/genesis.h"
#include "proto/merkle_log.h"

namespace kimberlite {

/// A prefix of the log that is known to be final, because a weak quorum of validators signed its checkpoint.
struct LowerBound {
  std::string source;  ///< the file or folder that it came from
  Checkpoint checkpoint;
};

/// The files and folders from which lower bounds are read.
struct LowerBoundPaths {
  std::vector<std::string> proofs;
  std::vector<std::string> checkpoints;
  std::vector<std::string> mirrors;
};

/// Verifies a signed checkpoint. `epochs` must reach the epoch that signed it. The errors are those of
/// verify_checkpoint, with `source` as the field.
Result<LowerBound> checkpoint_bound(const std::string& source, std::string_view note, const GenesisDocument& genesis,
                                    const EpochSets& epochs);

/// Returns a file's bytes, or NOT_FOUND if it does not exist.
using FileReader = std::function<Result<std::string>(const std::filesystem::path&)>;

/// Reads and verifies every path. Proofs and mirrors contain their own epoch links; checkpoints are verified with
/// `epochs`. Fails at the first path that cannot be read or verified, and names it in the error's field.
Result<std::vector<LowerBound>> read_lower_bounds(const LowerBoundPaths& paths, const FileReader& read,
                                                  const GenesisDocument& genesis, const EpochSets& epochs);

/// Checks by hash that the log which the plan continues begins with the bound. A bound that is older than the plan's
/// recent hashes needs one of `logs`, which are not trusted. Errors:
/// - RECOVERY_LOSES_BLOCKS: the plan discards or replaces entries of the bound.
/// - UNAVAILABLE: the bound is older than the recent hashes, and none of `logs` supplies the hashes between them.
/// - BAD_REQUEST: the proposal has no recent hashes.
Result<void> check_lower_bound(const RecoveryPlan& plan, const LowerBound& bound, std::span<const NodeReader> logs);

}  // namespace kimberlite
