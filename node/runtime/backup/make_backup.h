// Backs up a running or stopped node. A backup never contains the node key or a vote journal. Not thread-safe.
#pragma once

#include <filesystem>

#include "node/runtime/backup/backup_folder.h"
#include "node/runtime/daemon/configuration.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::runtime::backup {

/// Writes and verifies a backup in the new folder `out`, which only this process's user can read. The folder gets its
/// name only when it is complete. `configuration` was read from `configuration_file`.
///
/// A damaged or unreadable part does not prevent a backup of the other parts. The result's manifest lists it as
/// omitted. Fails with BAD_REQUEST if `out` exists or is inside the data folder, with BAD_CONFIGURATION or with
/// STORE_IO.
Result<Backup> make_backup(const std::filesystem::path& configuration_file, const Configuration& configuration,
                           const std::filesystem::path& out, TimeMs now);

}  // namespace kimberlite::runtime::backup
