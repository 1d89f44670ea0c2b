// How long the disk will do. A node stops before it is full, and the log only grows. Thread-safe: pure but for
// free_bytes.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

#include "proto/base/types.h"

namespace kimberlite::runtime {

/// With less than this the operator is told, whatever the pace.
inline constexpr std::uint64_t kDiskLowBytes = 1024UL * 1024 * 1024;
/// So long before the disk is full the operator is told.
inline constexpr std::int64_t kDiskWarningDays = 90;

/// Returns the bytes that this process may still write to the folder's file system, or nullopt if that is unknown.
std::optional<std::uint64_t> free_bytes(const std::filesystem::path& folder);

/// What the operator should know of `free_bytes`, if the log took `used_bytes` since `began`; empty: nothing yet. A log
/// younger than a week tells no pace.
std::string disk_warning(std::optional<std::uint64_t> free_bytes, std::uint64_t used_bytes, TimeMs began, TimeMs now);

}  // namespace kimberlite::runtime
