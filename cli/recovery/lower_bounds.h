// Checks that a recovery proposal preserves every log entry for which the signer has a proof, checkpoint or mirror.
// Each such file is a lower bound on the recovered log. Not thread-safe.
#pragma once

#include <cstddef>
#include <vector>

#include "cli/terminal/context.h"
#include "proto/lower_bound.h"

namespace kimberlite::cli {

/// Maximum folder depth when searching the home folder for lower bounds.
inline constexpr int kHomeSearchDepthMax = 3;
/// Maximum number of files and folders to examine when searching the home folder.
inline constexpr std::size_t kHomeSearchEntriesMax = 200'000;

/// Collects the lower bounds in `named` and in the home folder, and returns them if the plan preserves all of them. The
/// search recognizes this network's proofs, checkpoints, mirrors and `audit --keep` files by content, and skips hidden
/// folders and `keys`.
///
/// For a bound that is older than the hashes in the proposal, it fetches untrusted hash tiles from the mirrors and then
/// from the nodes. Fails with the errors of read_lower_bounds and check_lower_bound, or with BAD_REQUEST if the home
/// folder is too large.
Result<std::vector<LowerBound>> check_lower_bounds(const Context& context, const GenesisDocument& genesis,
                                                   const RecoveryPlan& plan, LowerBoundPaths named);

}  // namespace kimberlite::cli
