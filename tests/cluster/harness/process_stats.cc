#include "tests/cluster/harness/process_stats.h"

#include <fstream>
#include <stdexcept>
#include <string>

namespace kimberlite::cluster {
namespace {

constexpr std::uint64_t kKibibyte = 1024;
/// Writing this value to /proc/PID/clear_refs resets the peak resident size.
constexpr const char* kResetPeak = "5";

std::string proc(pid_t process, const char* file) {
  return "/proc/" + std::to_string(process) + "/" + file;
}

}  // namespace

ProcessMemory memory_of(pid_t process) {
  ProcessMemory memory;
  std::ifstream status(proc(process, "status"));
  for (std::string key; status >> key;) {
    if (key == "VmRSS:") status >> memory.resident_bytes;
    if (key == "VmHWM:") status >> memory.resident_peak_bytes;
  }
  if (memory.resident_bytes == 0) throw std::runtime_error("process " + std::to_string(process) + " is not running");
  return {memory.resident_bytes * kKibibyte, memory.resident_peak_bytes * kKibibyte};
}

void reset_memory_peak(pid_t process) {
  std::ofstream file(proc(process, "clear_refs"));
  if (!(file << kResetPeak).flush())
    throw std::runtime_error("cannot reset the memory peak of " + std::to_string(process));
}

std::uint64_t open_files(pid_t process, const std::filesystem::path& without) {
  std::uint64_t count = 0;
  std::error_code ignored;
  for (const auto& item : std::filesystem::directory_iterator(proc(process, "fd"), ignored)) {
    std::error_code closed;
    const std::string target = std::filesystem::read_symlink(item.path(), closed).string();
    if (without.empty() || !target.starts_with(without.string())) ++count;
  }
  return count;
}

std::uint64_t folder_bytes(const std::filesystem::path& folder) {
  std::uint64_t bytes = 0;
  std::error_code gone;  // RocksDB may delete files during the scan.
  for (auto it = std::filesystem::recursive_directory_iterator(folder, gone);
       !gone && it != std::filesystem::recursive_directory_iterator(); it.increment(gone)) {
    std::error_code of_file;
    const auto size = it->is_regular_file(of_file) ? it->file_size(of_file) : 0;
    if (!of_file) bytes += size;
  }
  return bytes;
}

}  // namespace kimberlite::cluster
