// Collects a running or stopped node's files for a backup. It never takes the node key or a vote journal. Not
// thread-safe.
#pragma once

#include <filesystem>

#include "node/runtime/backup/backup_writer.h"
#include "node/runtime/backup/manifest.h"
#include "node/runtime/backup/node_files.h"
#include "node/runtime/daemon/configuration.h"
#include "proto/base/error.h"

namespace kimberlite::runtime::backup {

/// Passes every part of the node to `writer`, except for the log and the documents if `manifest` is that of a quick
/// backup. Adds the counts to `manifest`. `configuration` was read from `configuration_file`.
///
/// A part that is absent, damaged or unreadable does not stop the others, and `manifest` lists it as omitted. Fails
/// with BAD_CONFIGURATION or STORE_IO only if the configuration or the genesis document cannot be stored. REQUIRES: no
/// other backup of this data folder is being made, and this process has only one thread.
Result<void> collect_files(const std::filesystem::path& configuration_file, const Configuration& configuration,
                           const NodeFiles& files, BackupWriter& writer, Manifest& manifest);

}  // namespace kimberlite::runtime::backup
