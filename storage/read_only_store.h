// Reads the store of a stopped node for diagnosis. Thread-safe.
#pragma once

#include <filesystem>
#include <memory>

#include "proto/base/error.h"
#include "proto/digest.h"
#include "storage/store.h"

namespace kimberlite::storage {

/// Returns the final state of the store in `directory`, or null if no store has been created there. Takes no lock and
/// changes no file, so it works on a full disk and cannot keep a node from starting.
/// Errors: STORE_OTHER_NETWORK, STORE_NEWER_FORMAT, STORE_CORRUPT, STORE_IO.
Result<std::shared_ptr<const Snapshot>> open_read_only(const std::filesystem::path& directory, const Digest& chain_id);

}  // namespace kimberlite::storage
