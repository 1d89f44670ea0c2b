// Reads the memory, file descriptor and disk usage of a running node. Linux only. Thread-safe.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <filesystem>

namespace kimberlite::cluster {

struct ProcessMemory {
  std::uint64_t resident_bytes{};       ///< VmRSS
  std::uint64_t resident_peak_bytes{};  ///< VmHWM, since the last reset_memory_peak().
};

/// Returns a child process's memory usage. Throws std::runtime_error if the process has exited.
ProcessMemory memory_of(pid_t process);
/// Resets the process's peak memory to its current usage. Throws std::runtime_error if the system does not permit it,
/// because a peak could then not be attributed to one attack.
void reset_memory_peak(pid_t process);
/// Returns the number of open file descriptors, excluding files under `without` if that is not empty.
std::uint64_t open_files(pid_t process, const std::filesystem::path& without = {});
/// Returns the total size of all files under `folder`.
std::uint64_t folder_bytes(const std::filesystem::path& folder);

}  // namespace kimberlite::cluster
