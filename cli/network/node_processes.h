// Runs a network's nodes as child processes. They terminate when this process exits, even after a crash. Linux only.
// Not thread-safe.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <map>
#include <optional>
#include <string>

#include "proto/base/error.h"

namespace kimberlite::cli {

/// Time between SIGTERM and SIGKILL when the nodes are stopped.
inline constexpr int kNodeStopSeconds = 15;

class NodeProcesses {
 public:
  NodeProcesses() = default;
  /// Sends SIGTERM to all nodes and waits for them to exit.
  ~NodeProcesses();
  NodeProcesses(const NodeProcesses&) = delete;
  NodeProcesses& operator=(const NodeProcesses&) = delete;

  /// Starts `kimberlited` from PATH with `folder`/kimberlited.toml, and appends its output to `folder`/kimberlited.log.
  /// Fails with UNAVAILABLE if fork fails. REQUIRES: the calling thread lives as long as the process, because the child
  /// receives SIGTERM when that thread exits.
  Result<void> start(const std::string& node, const std::filesystem::path& folder);
  /// Fails with UNAVAILABLE if a node has exited. The message includes the last line of the node's log.
  Result<void> check();

 private:
  struct Child {
    pid_t process{};
    std::filesystem::path log;
  };
  std::map<std::string, Child> children_;
};

}  // namespace kimberlite::cli
