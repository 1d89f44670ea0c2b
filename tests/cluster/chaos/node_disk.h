// A private disk for one node: a loop-mounted ext4 image that can be filled, stalled, turned read-only or powered off.
// Requires permission to mount. Call enter_mount_namespace() first, so that the mounts disappear with the process. Not
// thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>

#include "proto/base/error.h"

namespace kimberlite::chaos {

/// Size of a disk. Its image file is sparse.
inline constexpr std::uint64_t kDiskBytes = 512ULL * 1024 * 1024;
/// A stalled disk thaws by itself after this time, because a process that is blocked on a frozen file system cannot be
/// killed.
inline constexpr std::int64_t kStallMsMax = 30'000;

/// Moves this process into a private mount namespace. Fails with BAD_CONFIGURATION if the machine does not permit it.
Result<void> enter_mount_namespace();

class NodeDisk {
 public:
  /// Creates the file system in `image` and mounts it on the existing folder `mount_point`. Fails with
  /// BAD_CONFIGURATION if the machine lacks loop devices or mkfs.ext4, or does not permit mounts.
  static Result<NodeDisk> make(const std::filesystem::path& image, const std::filesystem::path& mount_point);
  ~NodeDisk();
  NodeDisk(NodeDisk&&) noexcept;
  NodeDisk& operator=(NodeDisk&&) = delete;

  /// Uses up all free space, including space preallocated beyond the ends of files. REQUIRES: the node is paused or
  /// stopped.
  Result<void> fill();
  void empty();
  /// Freezes the file system, so that writes block without an error. Returns once it is frozen.
  Result<void> stall();
  void thaw();
  /// Triggers a file system error, which remounts it read-only under the running node.
  Result<void> fail_read_only();
  /// Discards all unsynced data and makes every access fail. Call repair() before using the disk again.
  Result<void> cut_power();
  /// Unmounts, checks and remounts the file system, as a reboot would. REQUIRES: the node is not running.
  Result<void> repair();

 private:
  NodeDisk(std::filesystem::path image, std::filesystem::path mount_point);
  Result<void> mount() const;
  Result<void> unmount() const;

  std::filesystem::path image_;
  std::filesystem::path mount_point_;
  struct Stall;
  std::unique_ptr<Stall> stall_;
};

}  // namespace kimberlite::chaos
