// Checks a backup, in whole or in part. Changes no file, and puts no plaintext on a disk. Thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <set>

#include "node/runtime/backup/backup_folder.h"
#include "node/runtime/backup/log_copy.h"
#include "proto/base/error.h"

namespace kimberlite::runtime::backup {

/// Checks one file's digest, after decrypting it unless the backup is locked. Also checks the integrity of an
/// unencrypted database. An encrypted one passed that check before it was encrypted, and the digest shows that it is
/// still the same. Fails with STORE_CORRUPT or STORE_IO.
Result<void> verify_file(const Backup& backup, const std::filesystem::path& file);

/// Returns the backup's verified log, which refers to `backup`, or nullopt if it has none. Fails like
/// verify_log_copy().
Result<std::optional<LogCopy>> verify_log_of(const Backup& backup);

/// Checks every file other than those in `skipped`, and the log against the validators' signatures unless the backup is
/// locked. Returns the number of log entries. Fails like the functions above.
Result<std::uint64_t> verify_backup(const Backup& backup, const std::set<std::filesystem::path>& skipped = {});

/// Returns the numbers of records in the notes or the office records, or none if the backup lacks the database.
office::RecordCounts record_counts(const Backup& backup, office::StoreKind kind);

}  // namespace kimberlite::runtime::backup
