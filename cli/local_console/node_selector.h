// Chooses the node to which the local console relays requests: the first configured node that is ready. All requests go
// to one node at a time, because the browser's access token is valid at one node only. Thread-safe.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <utility>
#include <vector>

#include "cli/home/home.h"

namespace kimberlite::cli {

struct ConsoleNodes {
  std::vector<NodeAddress> addresses;  ///< in order of preference
  std::int64_t timeout_ms{};           ///< timeout for connecting to one node
};

class NodeSelector {
 public:
  explicit NodeSelector(ConsoleNodes nodes) : nodes_(std::move(nodes)) {}

  [[nodiscard]] const ConsoleNodes& nodes() const { return nodes_; }
  /// Returns the index of the node to use. Calls select_again() if the last selection is more than a few seconds old.
  std::size_t selected();
  /// Requests the nodes' status, and returns the index of the first ready node. If none is ready, returns the first
  /// node that responds, or 0. Skips nodes whose release is too old. Blocks for a few seconds for each node that has
  /// newly become silent.
  std::size_t select_again();

 private:
  const ConsoleNodes nodes_;
  std::mutex mutex_;
  std::size_t selected_{};
  std::chrono::steady_clock::time_point expires_;
};

}  // namespace kimberlite::cli
