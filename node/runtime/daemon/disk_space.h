// Warns the operator before the data disk fills up. The log only grows, and a node stops when it cannot write.
// Thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "proto/base/disk_reserve.h"
#include "proto/base/types.h"

namespace kimberlite::runtime {

/// The operator is warned below this much free space, regardless of the growth rate.
inline constexpr std::uint64_t kDiskLowBytes = 1024UL * 1024 * 1024;
/// The operator is also warned this close to the reserve. It exceeds the largest upload, so none is refused unnoticed.
inline constexpr std::uint64_t kNearReserveBytes = 64UL * 1024 * 1024;
/// The operator is warned if the disk is projected to fill up within this many days.
inline constexpr std::int64_t kDiskWarningDays = 90;

/// Returns a warning if free space is low or will run out soon, and an empty string otherwise. The projection assumes
/// that the log keeps growing at its average rate: `used_bytes` divided by the time since its first block (`began`). No
/// projection is made for a log younger than a week.
std::string disk_warning(const std::optional<DiskSpace>& space, std::uint64_t used_bytes, TimeMs began, TimeMs now);

}  // namespace kimberlite::runtime
