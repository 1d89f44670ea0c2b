// Keeps a copy of the equivocation evidence outside the store. Only one node may hold a given proof, and a damaged
// store is discarded and fetched again. Each pair is one file, named by its digest. Thread-safe.
#pragma once

#include <filesystem>

#include "proto/base/error.h"
#include "storage/store.h"

namespace kimberlite::runtime {

/// Adds the folder's evidence to the store where it is missing. Files that are not valid evidence are logged and left
/// in place. Fails with STORE_IO.
Result<void> restore_evidence(storage::Store& store, const std::filesystem::path& folder);

/// Writes the store's evidence to the folder where it is missing. Write failures are logged.
void copy_evidence(const storage::Store& store, const std::filesystem::path& folder);

}  // namespace kimberlite::runtime
