// Creates the store's directories with restricted permissions. Thread-safe.
#pragma once

#include <filesystem>

#include "proto/base/error.h"

namespace kimberlite::storage {

/// Creates a folder and its parents if needed, and removes all permissions for other users, who could otherwise bypass
/// the node's access control. Leaves group permissions unchanged. Fails with STORE_IO.
Result<void> make_private_folder(const std::filesystem::path& folder);

}  // namespace kimberlite::storage
