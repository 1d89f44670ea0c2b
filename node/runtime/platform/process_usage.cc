#include "node/runtime/platform/process_usage.h"

#include <sys/resource.h>
#include <unistd.h>

#include <ctime>
#include <filesystem>
#include <fstream>

namespace kimberlite::runtime {

ProcessUsage read_process_usage() {
  ProcessUsage usage;
  usage.cpu_seconds = static_cast<double>(std::clock()) / CLOCKS_PER_SEC;
  std::uint64_t virtual_pages = 0;
  std::uint64_t resident_pages = 0;
  std::ifstream("/proc/self/statm") >> virtual_pages >> resident_pages;
  usage.resident_bytes = resident_pages * static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE));
  std::error_code status;
  for (std::filesystem::directory_iterator at("/proc/self/fd", status), end; at != end; at.increment(status))
    ++usage.open_files;
  if (rlimit limit{}; getrlimit(RLIMIT_NOFILE, &limit) == 0) usage.open_files_max = limit.rlim_cur;
  return usage;
}

}  // namespace kimberlite::runtime
