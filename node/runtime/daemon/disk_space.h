// Warns the operator before the data disk fills up. The log only grows, and a node stops when it cannot write.
// Thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

#include "proto/base/types.h"

namespace kimberlite::runtime {

/// The operator is warned below this much free space, regardless of the growth rate.
inline constexpr std::uint64_t kDiskLowBytes = 1024UL * 1024 * 1024;
/// The operator is warned if the disk is projected to fill up within this many days.
inline constexpr std::int64_t kDiskWarningDays = 90;

/// Returns the bytes that this process may still write to the folder's file system, or nullopt if that is unknown.
std::optional<std::uint64_t> free_bytes(const std::filesystem::path& folder);

/// Returns a warning if free space is low or will run out soon, and an empty string otherwise. The projection assumes
/// that the log keeps growing at its average rate: `used_bytes` divided by the time since its first block (`began`). No
/// projection is made for a log younger than a week.
std::string disk_warning(std::optional<std::uint64_t> free_bytes, std::uint64_t used_bytes, TimeMs began, TimeMs now);

}  // namespace kimberlite::runtime
