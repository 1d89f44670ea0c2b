// Keeps a copy of the equivocation evidence outside the store. This node may be the only one that has a given proof,
// and would lose it when a damaged store is discarded and fetched again. Each pair of conflicting signatures is one
// file, named by its digest. Thread-safe.
#pragma once

#include <filesystem>

#include "proto/base/error.h"
#include "storage/store.h"

namespace kimberlite::runtime {

/// Copies evidence from the folder into the store, skipping what the store already has. Files that are not valid
/// evidence are logged and left in place. Fails with STORE_IO.
Result<void> restore_evidence(storage::Store& store, const std::filesystem::path& folder);

/// Copies evidence from the store into the folder, skipping what the folder already has. Write failures are logged.
void copy_evidence(const storage::Store& store, const std::filesystem::path& folder);

}  // namespace kimberlite::runtime
