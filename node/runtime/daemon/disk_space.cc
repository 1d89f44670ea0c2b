#include "node/runtime/daemon/disk_space.h"

#include "proto/base/civil_time.h"

namespace kimberlite::runtime {

std::string disk_warning(const std::optional<DiskSpace>& space, std::uint64_t used_bytes, TimeMs began, TimeMs now) {
  constexpr std::int64_t kPaceDaysMin = 7;
  constexpr std::uint64_t kMebibyte = 1024UL * 1024;
  if (!space) return {};
  const std::string free_text = "the disk has " + std::to_string(space->free_bytes / kMebibyte) + " MiB free";
  if (space->free_bytes < space->reserve_bytes + kNearReserveBytes)
    return free_text + ", and backups, uploads and other jobs fail rather than leave less than " +
           std::to_string(space->reserve_bytes / kMebibyte) + " MiB for the ledger. Add disk space for node.data_dir.";
  const std::int64_t age_days = (now.value - began.value) / kDayMs;
  if (age_days >= kPaceDaysMin && used_bytes > 0) {
    const auto days =
        static_cast<std::int64_t>(space->free_bytes / (used_bytes / static_cast<std::uint64_t>(age_days) + 1));
    if (days < kDiskWarningDays)
      return free_text + ", and at the current rate of growth will be full in " + std::to_string(days) +
             " days. Add disk space for node.data_dir.";
  }
  return space->free_bytes < kDiskLowBytes ? free_text + ". Add disk space for node.data_dir." : std::string();
}

}  // namespace kimberlite::runtime
