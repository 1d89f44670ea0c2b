// Checks that a node which exits has logged the reason. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>

#include "proto/base/error.h"
#include "tests/cluster/chaos/testbed.h"

namespace kimberlite::chaos {

class ExitMonitor {
 public:
  /// Starts monitoring at the current end of the node's log file.
  ExitMonitor(Testbed& testbed, std::size_t node);
  /// Reaps the node if it has exited. Succeeds if it is still running, or if it stopped after logging a store or
  /// journal error. Otherwise fails with STORE_IO, the wait status and the node's output.
  [[nodiscard]] Result<void> check_exit_reason() const;

 private:
  Testbed& testbed_;
  std::size_t node_;
  std::filesystem::path file_;
  std::uintmax_t begin_;
};

}  // namespace kimberlite::chaos
