// Truncates torn records at the end of RocksDB's write-ahead log and manifest. After a power cut, a file system may
// leave the last record at its full length with zeros in place of the unwritten bytes. RocksDB treats that as
// corruption and refuses to open. Thread-safe: keeps no state.
#pragma once

#include <rocksdb/env.h>

#include <filesystem>

#include "proto/base/error.h"

namespace kimberlite::storage {

/// Whether each write-ahead log record was synced before the next was written. An import syncs only its first and last
/// writes.
enum class LogWrites { kSynced, kUnsynced };

/// Truncates the newest write-ahead log and the manifest after their last complete record. If a valid record follows
/// the damage, the damage is in synced data and the call fails with STORE_CORRUPT. With LogWrites::kUnsynced any log
/// record may be torn, so the log is truncated at the first damage. May also fail with STORE_IO.
///
/// A last record that was synced and later corrupted is truncated too, but that loss is detected elsewhere. HeightMark
/// detects missing blocks, and RocksDB detects missing records about its log and table files.
///
/// REQUIRES: the database is not open.
Result<void> cut_torn_ends(const std::filesystem::path& directory, rocksdb::Env& env, LogWrites writes);

}  // namespace kimberlite::storage
