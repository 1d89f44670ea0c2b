// Reads the store of a stopped node for diagnosis. Thread-safe.
#pragma once

#include <filesystem>
#include <memory>
#include <optional>

#include "proto/base/error.h"
#include "proto/digest.h"
#include "storage/store.h"

namespace kimberlite::storage {

/// Returns the final state of the store in `directory`, or null if no store has been created there. Takes no lock and
/// changes no file, so it works on a full disk and cannot keep a node from starting.
/// Errors: STORE_OTHER_NETWORK, STORE_NEWER_FORMAT, STORE_CORRUPT, STORE_IO.
Result<std::shared_ptr<const Snapshot>> open_read_only(const std::filesystem::path& directory, const Digest& chain_id);

/// Returns the chain id of the store in `directory`, or nullopt if there is no readable store. Takes no lock and
/// changes no file.
std::optional<Digest> stored_chain_id(const std::filesystem::path& directory);

}  // namespace kimberlite::storage
