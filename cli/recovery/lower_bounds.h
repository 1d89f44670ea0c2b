// Checks a recovery proposal against everything that the signer holds of the log. Not thread-safe.
#pragma once

#include <cstddef>
#include <vector>

#include "cli/terminal/context.h"
#include "proto/lower_bound.h"

namespace kimberlite::cli {

/// The search of a home descends through this many levels of folders.
inline constexpr int kHomeSearchDepthMax = 3;
/// The search of a home looks at this many files and folders at most.
inline constexpr std::size_t kHomeSearchEntriesMax = 200'000;

/// Reads the bounds in `named`, and the proofs, checkpoints, mirrors and `audit --keep` files of this network in the
/// home. It recognises them by content, and does not enter hidden folders or `keys`. Returns the bounds if the plan
/// keeps every one. For a bound that is older than the proposal's hashes it reads hash tiles from the mirrors, and then
/// from the home's nodes; it trusts neither. Errors: those of read_lower_bounds and check_lower_bound, and BAD_REQUEST
/// if the home is too large to search.
Result<std::vector<LowerBound>> check_lower_bounds(const Context& context, const GenesisDocument& genesis,
                                                   const RescuePlan& plan, LowerBoundPaths named);

}  // namespace kimberlite::cli
