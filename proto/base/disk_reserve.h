// The space on a node's disk that only the ledger may use, because the node stops when it cannot write its log. Every
// job that writes many bytes asks here first. Thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>

#include "proto/base/error.h"

namespace kimberlite {

/// The reserve is this fraction of the disk, within the two limits. A larger ledger needs more for its compactions.
inline constexpr std::uint64_t kDiskReserveDivisor = 50;
inline constexpr std::uint64_t kDiskReserveBytesMin = 256ULL << 20;
inline constexpr std::uint64_t kDiskReserveBytesMax = 2ULL << 30;

struct DiskSpace {
  std::uint64_t free_bytes{};  ///< what an unprivileged process may still write, including the reserve
  std::uint64_t reserve_bytes{};
};

/// Returns the reserve, in bytes, of a disk with this many bytes in all.
std::uint64_t disk_reserve_bytes(std::uint64_t capacity_bytes);

/// Returns the space on the disk of `path`, or of its nearest existing parent, or nullopt if that is unknown.
std::optional<DiskSpace> disk_space(const std::filesystem::path& path);

/// Returns true if writing to `path` takes space from the disk of `other`. Neither needs to exist.
bool shares_disk(const std::filesystem::path& path, const std::filesystem::path& other);

/// Fails with NO_SPACE, which is_out_of_space() recognizes, if writing `bytes` at `path` would leave less than the
/// reserve, or less than `free_bytes_min`. The error's field is `path`. Succeeds if the free space is unknown.
Result<void> check_disk_reserve(const std::filesystem::path& path, std::uint64_t bytes,
                                std::uint64_t free_bytes_min = 0);

}  // namespace kimberlite
