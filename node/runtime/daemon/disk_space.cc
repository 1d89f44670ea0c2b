#include "node/runtime/daemon/disk_space.h"

#include <system_error>

#include "proto/base/civil_time.h"

namespace kimberlite::runtime {

std::optional<std::uint64_t> free_bytes(const std::filesystem::path& folder) {
  std::error_code unknown;
  const auto space = std::filesystem::space(folder, unknown);
  return unknown ? std::nullopt : std::optional<std::uint64_t>(space.available);
}

std::string disk_warning(std::optional<std::uint64_t> free_bytes, std::uint64_t used_bytes, TimeMs began, TimeMs now) {
  constexpr std::int64_t kPaceDaysMin = 7;
  constexpr std::uint64_t kMebibyte = 1024UL * 1024;
  if (!free_bytes) return {};
  const std::string free_text = "the disk has " + std::to_string(*free_bytes / kMebibyte) + " MiB free";
  const std::int64_t age_days = (now.value - began.value) / kDayMs;
  if (age_days >= kPaceDaysMin && used_bytes > 0) {
    const auto days = static_cast<std::int64_t>(*free_bytes / (used_bytes / static_cast<std::uint64_t>(age_days) + 1));
    if (days < kDiskWarningDays)
      return free_text + ", and at the current rate of growth will be full in " + std::to_string(days) +
             " days. Add disk space for node.data_dir.";
  }
  return *free_bytes < kDiskLowBytes ? free_text + ". Add disk space for node.data_dir." : std::string();
}

}  // namespace kimberlite::runtime
