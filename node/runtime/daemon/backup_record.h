// The file in the data folder in which `kimberlited backup` records its results. The node only reads it, so a backup
// needs no running node. Thread-safe.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::runtime {

struct BackupRecord {
  std::string series;  ///< the hex id that marks the backups which --keep may delete; empty before the first of them
  TimeMs last;         ///< when the newest complete backup, full or quick, began; 0 if there is none
  TimeMs last_full;    ///< likewise, for a full backup
  bool quick_lacks_space{};  ///< true if a quick backup of the series lacked disk space, and none has succeeded since
  bool full_lacks_space{};   ///< likewise, for a full backup

  friend bool operator==(const BackupRecord&, const BackupRecord&) = default;
};

std::filesystem::path backup_record_path(const std::filesystem::path& data_dir);
/// Returns an empty record if the file is missing or damaged.
BackupRecord read_backup_record(const std::filesystem::path& data_dir);
/// Returns the content of the file.
std::string format_backup_record(const BackupRecord& record);

/// Returns the operator's warning if a backup of the series lacked disk space, and otherwise an empty string.
std::string backup_space_warning(const BackupRecord& record);

/// Makes the next backup start a new series, so that --keep deletes none of the earlier ones. Call it before the node
/// carries on with less data than they have. Fails with STORE_IO. REQUIRES: the caller has the BackupLock.
Result<void> end_backup_series(const std::filesystem::path& data_dir);
/// Tells the operator what end_backup_series() has done.
inline constexpr std::string_view kSeriesEndedNotice =
    "`kimberlited backup --keep` no longer deletes the earlier backups, because they may have data that the node now "
    "lacks. Delete them yourself when you no longer need them.";

/// Waits for any other backup of the node, or change of its series, and keeps out the next one while it exists. Does
/// nothing if there is no data folder.
class BackupLock {
 public:
  explicit BackupLock(const std::filesystem::path& data_dir);
  BackupLock(const BackupLock&) = delete;
  BackupLock& operator=(const BackupLock&) = delete;
  ~BackupLock();

 private:
  int descriptor_;
};

}  // namespace kimberlite::runtime
