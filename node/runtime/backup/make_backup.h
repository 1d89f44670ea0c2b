// Backs up a running or stopped node. A backup never contains the node key or a vote journal. Not thread-safe.
#pragma once

#include <cstddef>
#include <filesystem>
#include <string>
#include <vector>

#include "node/runtime/backup/age.h"
#include "node/runtime/backup/backup_folder.h"
#include "node/runtime/backup/node_files.h"
#include "node/runtime/daemon/configuration.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::runtime::backup {

struct BackupRequest {
  std::filesystem::path out;  ///< the new folder of the backup, or with `keep` the folder of its series (series.h)
  std::size_t keep{};         ///< how many complete backups of this kind the series keeps; 0 for a single backup
  bool is_quick{};            ///< leaves out the log and the documents
  Recipients recipients;      ///< empty for an unencrypted backup
  std::string tls_problem;    ///< for the manifest
};

struct MadeBackup {
  Backup backup;  ///< locked if it is encrypted
  std::vector<std::filesystem::path> deleted;
  std::vector<std::string> warnings;  ///< problems that leave the new backup whole, each with its fix
};

/// Writes and verifies a backup in a new folder, which only this process's user can read, and which gets its name only
/// afterwards. Waits for any other backup of the node to end. `configuration` was read from `configuration_file`.
///
/// A part that is absent, damaged or unreadable does not prevent a backup of the others, and the manifest lists it as
/// omitted. A backup deletes complete old ones, and is recorded in the data folder through `files`, only if it omits
/// nothing and the node has not been replaced.
///
/// Fails with BAD_REQUEST if the folder exists or is inside the data folder, with BAD_CONFIGURATION, or with STORE_*.
/// Fails with NO_SPACE if the disk is full, or if the node's disk would lose its reserve. A failure leaves no file.
/// REQUIRES: this process has only one thread.
Result<MadeBackup> make_backup(const std::filesystem::path& configuration_file, const Configuration& configuration,
                               const BackupRequest& request, const NodeFiles& files, TimeMs now);

}  // namespace kimberlite::runtime::backup
