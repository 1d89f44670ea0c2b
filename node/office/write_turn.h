// Lets one thread of the process at a time write to a database, or copy its write-ahead log into it. SQLite before
// 3.51.3 can corrupt a file if two connections do these at once (https://sqlite.org/wal.html#walresetbug). Thread-safe.
#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>

#include "proto/base/error.h"

namespace kimberlite::office {

/// As long as a connection waits for another program's lock.
inline constexpr std::chrono::seconds kWriteTurnWaitMax{5};

class WriteTurn {
 public:
  /// Waits for the turn, and runs `work`. Fails with its error, or after kWriteTurnWaitMax with STORE_IO and the system
  /// code EBUSY, like a locked database. Calls cannot be nested.
  Result<void> run(const std::function<Result<void>()>& work);

 private:
  std::mutex mutex_;
  std::condition_variable ended_;
  bool is_taken_{};
};

}  // namespace kimberlite::office
