// Restores a node, or one of its databases, from a backup. Each function verifies what it needs before it changes
// anything. Not thread-safe.
#pragma once

#include <cstddef>
#include <filesystem>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "node/runtime/backup/backup_folder.h"
#include "node/runtime/backup/node_files.h"
#include "node/runtime/daemon/configuration.h"
#include "proto/base/error.h"
#include "storage/store.h"

namespace kimberlite::runtime::backup {

/// Returns the configuration that a restore uses: that in `file`, or the backup's if `file` does not exist. Fails with
/// BAD_CONFIGURATION, with BAD_REQUEST if the file is for another participant, or like Backup::source().
Result<Configuration> configuration_for_restore(const Backup& backup, const std::filesystem::path& file);

/// The files of a backup that cannot be used, by their names in it, each with the reason.
using DamagedFiles = std::map<std::filesystem::path, Error>;

struct Restored {
  SecretKey node_key;
  std::optional<storage::Tip> tip;          ///< nullopt if no log was restored
  std::vector<std::filesystem::path> kept;  ///< existing settings and TLS files that differ from the backup's
  std::vector<Error> skipped;               ///< why the log or a document was not restored; peers can supply both
  DamagedFiles damaged;                     ///< the files that were not restored, and that no peer can supply
};

/// Restores everything to a machine that has no node, and creates a new node key (restored_key.h). Destroys no file.
/// If the call is interrupted, it can be repeated with the same backup. Fails with BAD_REQUEST, before it changes
/// anything, if the machine has a store, a vote journal, another node key, or other private data. Also fails like
/// seed_store(), and like verify_file() for the list of digests, the configuration and the genesis document. Any other
/// damaged file is left out. The node then reports its part as lost, if that is one of private_data::kParts.
Result<Restored> restore_node(const Backup& backup, const std::filesystem::path& configuration_file,
                              const Configuration& configuration, const NodeFiles& files, TimeMs now);

/// Makes the checks of restore_node() without changing anything, and returns the files that it would leave out.
Result<DamagedFiles> check_restore(const Backup& backup, const std::filesystem::path& configuration_file,
                                   const Configuration& configuration);
/// Returns true if the machine's node comes from this backup, and has or is downloading its store. The node forgets its
/// origin at its first restart as a validator.
bool is_restored(const Backup& backup, const Configuration& configuration);

/// Gives a stopped node the backup's copies of the attachments that its records list, and that are missing or damaged.
/// Erased ones therefore stay erased. Returns their number. Fails like restore_database() and
/// private_data::open_recorded().
Result<std::size_t> restore_attachments(const Backup& backup, const Configuration& configuration,
                                        const NodeFiles& files);

/// Replaces one of kDatabases on a stopped node, and ends its series of backups. Returns the new path of the replaced
/// file, or an empty path if there was none. Fails with STORE_LOCKED if the node is running, with NOT_FOUND if the
/// backup lacks the database, with STORE_OTHER_NETWORK, or like verify_file().
Result<std::filesystem::path> restore_database(const Backup& backup, std::string_view database,
                                               const Configuration& configuration, const NodeFiles& files, TimeMs now);

/// Gives a running or stopped node the viewing keys and exports that it lacks, and returns their paths. Fails with
/// NOT_FOUND if there are none, with BAD_REQUEST if an existing file differs, with STORE_OTHER_NETWORK, or like
/// verify_file().
Result<std::vector<std::filesystem::path>> restore_viewing_keys(const Backup& backup,
                                                                const Configuration& configuration,
                                                                const NodeFiles& files);

}  // namespace kimberlite::runtime::backup
