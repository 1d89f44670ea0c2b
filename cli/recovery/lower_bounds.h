// Checks that a recovery proposal preserves every log entry for which the signer has a proof, checkpoint or mirror.
// Each such file is a lower bound on the recovered log. Not thread-safe.
#pragma once

#include <cstddef>
#include <vector>

#include "cli/terminal/context.h"
#include "proto/recovery/lower_bound.h"

namespace kimberlite::cli {

/// Maximum folder depth when searching the home folder for proofs, checkpoints and mirrors.
inline constexpr int kHomeSearchDepthMax = 3;
/// Maximum number of files and folders to examine when searching the home folder.
inline constexpr std::size_t kHomeSearchEntriesMax = 200'000;

/// Checks that the recovery plan keeps every log entry shown by the signer's proofs, checkpoints and mirrors (the lower
/// bounds), and returns those bounds. They come from the paths in `named` and from a search of the home folder. The
/// search recognizes this network's files by content, includes `audit --keep` files, and skips hidden folders and
/// `keys`.
///
/// The proposal contains only the log's recent hashes. To check an older bound, this function fetches untrusted hash
/// tiles from the mirrors and then from the nodes. Fails with the errors of read_lower_bounds and check_lower_bound, or
/// with BAD_REQUEST if the home folder is too large.
Result<std::vector<LowerBound>> check_lower_bounds(const Context& context, const GenesisDocument& genesis,
                                                   const RecoveryPlan& plan, LowerBoundPaths named);

}  // namespace kimberlite::cli
