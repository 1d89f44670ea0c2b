// Reads the resources that this process uses, for the standard process metrics of Prometheus. Thread-safe.
#pragma once

#include <cstdint>

namespace kimberlite::runtime {

/// A figure is 0 if the system does not report it.
struct ProcessUsage {
  double cpu_seconds{};  ///< user and system time
  std::uint64_t resident_bytes{};
  std::uint64_t open_files{};
  std::uint64_t open_files_max{};
};

ProcessUsage read_process_usage();

}  // namespace kimberlite::runtime
