// The layout of a backup, and its verification. manual/reference/files.md describes the format. Thread-safe.
#pragma once

#include <array>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "node/office/notes.h"
#include "node/office/store.h"
#include "node/runtime/backup/log_copy.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::runtime::backup {

inline constexpr std::int64_t kBackupFormat = 1;

// The paths in a backup.
inline constexpr std::string_view kConfigurationFile = "kimberlited.toml";
inline constexpr std::string_view kGenesisFile = "genesis.json";
inline constexpr std::string_view kViewingKeysFolder = "viewing-keys";
inline constexpr std::string_view kCertificateFile = "tls/certificate.pem";
inline constexpr std::string_view kCertificateKeyFile = "tls/key.pem";
inline constexpr std::string_view kLogFolder = "log";
/// The SQLite files and the folders that a backup takes from the data folder, under the same paths. Only these are
/// ever restored into a data folder, so a restore cannot bring back a vote journal.
inline constexpr std::array<std::string_view, 3> kDatabases{office::kNotesFileName, office::kStoreFileName,
                                                            "tables/refusals.sqlite"};
inline constexpr std::array<std::string_view, 2> kEvidenceFolders{"evidence", "recovery-conflicts"};

struct Manifest {
  std::string participant;
  std::string made;                  ///< the time, in RFC 3339
  std::vector<std::string> omitted;  ///< one error for each part that could not be copied
};

/// Writes the manifest and the list of digests, which complete the backup in `folder`. Fails with STORE_IO.
Result<void> finish_backup(const std::filesystem::path& folder, const Manifest& manifest);

/// A backup that has passed verify_backup().
struct Backup {
  std::filesystem::path folder;
  Manifest manifest;
  GenesisDocument genesis;
  std::set<std::filesystem::path> files;  ///< relative to `folder`; omits files that were added to the folder later
  std::optional<LogCopy> log;
};

/// Checks every file's digest, the integrity of the databases, and the log against the validators' signatures. Changes
/// no file. Fails with NOT_FOUND if the folder is not a backup, with STORE_NEWER_FORMAT, with STORE_CORRUPT if a file
/// is missing or has changed, or with the errors of open_log_copy and read_entries.
Result<Backup> verify_backup(const std::filesystem::path& folder);

/// Returns the paths of all files below `folder`, relative to it, or none if it does not exist. Fails with STORE_IO.
Result<std::set<std::filesystem::path>> files_below(const std::filesystem::path& folder);

}  // namespace kimberlite::runtime::backup
