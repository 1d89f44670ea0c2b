// The file in the data folder in which `kimberlited backup` records its successes. The node only reads it, so a backup
// needs no running node. Thread-safe.
#pragma once

#include <filesystem>
#include <string>

#include "proto/base/types.h"

namespace kimberlite::runtime {

struct BackupRecord {
  std::string series;  ///< the hex id that marks the backups which --keep may delete; empty before the first of them
  TimeMs last;         ///< when the newest complete backup, full or quick, began; 0 if there is none
  TimeMs last_full;    ///< likewise, for a full backup
};

std::filesystem::path backup_record_path(const std::filesystem::path& data_dir);
/// Returns an empty record if the file is missing or damaged.
BackupRecord read_backup_record(const std::filesystem::path& data_dir);
/// Returns the content of the file.
std::string format_backup_record(const BackupRecord& record);

}  // namespace kimberlite::runtime
