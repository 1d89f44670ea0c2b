#include "node/runtime/daemon/backup_record.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstddef>
#include <cstdint>

#include "proto/base/files.h"
#include "proto/base/json_object.h"

namespace kimberlite::runtime {
namespace {

constexpr std::size_t kBackupRecordBytesMax = 4096;

TimeMs recorded_backup_time(const boost::json::value& value) {
  return TimeMs{value.is_int64() ? std::max<std::int64_t>(value.get_int64(), 0) : 0};
}

}  // namespace

std::filesystem::path backup_record_path(const std::filesystem::path& data_dir) {
  return data_dir / "last-backup.json";
}

BackupRecord read_backup_record(const std::filesystem::path& data_dir) {
  auto fields = parse_object(read_file(backup_record_path(data_dir), kBackupRecordBytesMax).value_or(""), "");
  BackupRecord record;
  if (!fields) return record;
  // The id becomes part of a path that root deletes, and the node's account can change this file.
  const auto* series = (*fields)["series"].if_string();
  if (series != nullptr && series->find_first_not_of("0123456789abcdef") == boost::json::string::npos)
    record.series = std::string(*series);
  record.last = recorded_backup_time((*fields)["last_ms"]);
  record.last_full = recorded_backup_time((*fields)["last_full_ms"]);
  record.quick_lacks_space = (*fields)["quick_lacks_space"] == true;
  record.full_lacks_space = (*fields)["full_lacks_space"] == true;
  return record;
}

std::string format_backup_record(const BackupRecord& record) {
  const boost::json::object fields{{"series", record.series},
                                   {"last_ms", record.last.value},
                                   {"last_full_ms", record.last_full.value},
                                   {"quick_lacks_space", record.quick_lacks_space},
                                   {"full_lacks_space", record.full_lacks_space}};
  return boost::json::serialize(fields) + "\n";
}

std::string backup_space_warning(const BackupRecord& record) {
  if (!record.quick_lacks_space && !record.full_lacks_space) return {};
  return std::string("the last ") + (record.full_lacks_space ? "full" : "quick") +
         " backup failed, because its disk is too full. Free some space, or move the backups to another disk, and "
         "make a new backup. See manual/operations/backup.md.";
}

Result<void> end_backup_series(const std::filesystem::path& data_dir) {
  BackupRecord record = read_backup_record(data_dir);
  if (record.series.empty()) return {};
  record.series.clear();
  return replace_file(backup_record_path(data_dir), format_backup_record(record), kSecretMode);
}

BackupLock::BackupLock(const std::filesystem::path& data_dir)
    : descriptor_(::open(data_dir.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)) {
  if (descriptor_ >= 0) ::flock(descriptor_, LOCK_EX);
}

BackupLock::~BackupLock() {
  if (descriptor_ >= 0) ::close(descriptor_);
}

}  // namespace kimberlite::runtime
