// Shifts the wall clock of a running node through a preloaded library (shifted_clock.cc). Not thread-safe.
#pragma once

#include <atomic>
#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "proto/base/error.h"

namespace kimberlite::chaos {

class NodeClock {
 public:
  /// Creates `file` to share the offset with the node. Fails with BAD_CONFIGURATION if it cannot be created.
  static Result<NodeClock> make(const std::filesystem::path& file);
  ~NodeClock();
  NodeClock(NodeClock&&) noexcept;
  NodeClock& operator=(NodeClock&&) = delete;

  /// Returns the environment variables with which the node must be started.
  [[nodiscard]] std::vector<std::string> environment() const;
  /// Sets the clock `ms` ahead of real time, or behind if negative.
  void set_ahead(std::int64_t ms) { offset_->store(ms); }

 private:
  NodeClock(std::filesystem::path file, std::atomic<std::int64_t>* offset);
  std::filesystem::path file_;
  std::atomic<std::int64_t>* offset_;  // Points into memory that is shared with the node.
};

}  // namespace kimberlite::chaos
