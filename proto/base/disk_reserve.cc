#include "proto/base/disk_reserve.h"

#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <string>
#include <system_error>
#include <utility>

namespace kimberlite {
namespace {

constexpr std::uint64_t kMebibyteBytes = 1ULL << 20;
/// The free space of one disk changes by less than this between two looks.
constexpr std::uint64_t kSameSpaceBytes = 16 * kMebibyteBytes;

std::filesystem::path nearest_existing_path(const std::filesystem::path& path) {
  std::error_code error;
  std::filesystem::path existing = std::filesystem::absolute(path, error);
  while (!std::filesystem::exists(existing, error) && existing.has_relative_path()) existing = existing.parent_path();
  return existing;
}

std::optional<dev_t> device_of(const std::filesystem::path& path) {
  struct stat status{};
  if (::stat(nearest_existing_path(path).c_str(), &status) != 0) return std::nullopt;
  return status.st_dev;
}

}  // namespace

std::uint64_t disk_reserve_bytes(std::uint64_t capacity_bytes) {
  return std::clamp(capacity_bytes / kDiskReserveDivisor, kDiskReserveBytesMin, kDiskReserveBytesMax);
}

std::optional<DiskSpace> disk_space(const std::filesystem::path& path) {
  std::error_code unknown;
  const std::filesystem::space_info space = std::filesystem::space(nearest_existing_path(path), unknown);
  if (unknown || space.capacity == 0) return std::nullopt;
  return DiskSpace{space.available, disk_reserve_bytes(space.capacity)};
}

bool shares_disk(const std::filesystem::path& path, const std::filesystem::path& other) {
  if (device_of(path) == device_of(other)) return true;
  // The volumes of Btrfs and ZFS are separate devices that draw on one pool. Only their free space shows it.
  const auto space = disk_space(path);
  const auto other_space = disk_space(other);
  if (!space || !other_space) return false;
  const auto [less, more] = std::minmax(space->free_bytes, other_space->free_bytes);
  return more - less < kSameSpaceBytes;
}

Result<void> check_disk_reserve(const std::filesystem::path& path, std::uint64_t bytes, std::uint64_t free_bytes_min) {
  const auto space = disk_space(path);
  if (!space) return {};
  const std::uint64_t kept_bytes = std::max(space->reserve_bytes, free_bytes_min);
  if (space->free_bytes >= kept_bytes + bytes) return {};
  Error error(Reason::NO_SPACE, path.string(),
              "the disk is too full to leave " + std::to_string(kept_bytes / kMebibyteBytes) + " MiB for the ledger",
              "Free some disk space, or enlarge the disk.");
  error.system_code = ENOSPC;
  return std::unexpected(std::move(error));
}

}  // namespace kimberlite
