// Compares a node or a mirror with the monitor's memory of the log. Thread-safe.
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cli/monitor/alerts.h"
#include "cli/nodes/tile_source.h"
#include "cli/witness/log_memory.h"
#include "cli/witness/signed_log.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"
#include "proto/validators/epoch_chain.h"

namespace kimberlite::cli {

struct MonitoredSource {
  std::string name = {};
  /// Opens the source for one check, so that no connection or cached response lasts for months. It is thread-safe.
  std::function<Result<std::unique_ptr<TileSource>>(bool with_key)> open = {};
};

struct SourceCheck {
  SourceObservation observation = {};
  std::vector<Recovery> recoveries = {};  ///< those that the source proves, even if its log is a fork
  std::optional<SignedLog> longest = {};  ///< the remembered log afterwards, if it was consulted
  std::optional<Error> disk_error = {};   ///< set if the memory could not be written
};

/// A LogMemory that several threads use. None of them holds its lock while it waits for a source.
class SharedLogMemory {
 public:
  /// REQUIRES: `genesis` outlives this object.
  SharedLogMemory(std::unique_ptr<LogMemory> memory, const GenesisDocument& genesis)
      : genesis_(genesis), memory_(std::move(memory)) {}

  /// Reads the source without a key, so that a revoked key cannot hide a fork. Calls `on_waiting` with true before each
  /// request, and with false after it.
  SourceCheck check(const MonitoredSource& source, const std::function<void(bool)>& on_waiting);

 private:
  const GenesisDocument& genesis_;
  std::mutex mutex_;  // guards memory_
  std::unique_ptr<LogMemory> memory_;
};

/// Returns an error, whose text a source may have chosen, as one printable line of limited length.
Explanation problem_text(const Error& error);

}  // namespace kimberlite::cli
