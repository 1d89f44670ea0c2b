#include "node/office/write_turn.h"

#include <absl/cleanup/cleanup.h>

#include <cerrno>

#include "proto/base/files.h"

namespace kimberlite::office {

Result<void> WriteTurn::run(const std::function<Result<void>()>& work) {
  {
    std::unique_lock lock(mutex_);
    if (!ended_.wait_for(lock, kWriteTurnWaitMax, [this] { return !is_taken_; }))
      return io_failure("sqlite", "the database is locked", EBUSY);
    is_taken_ = true;
  }
  const absl::Cleanup end_turn = [this] {
    const std::lock_guard lock(mutex_);
    is_taken_ = false;
    ended_.notify_one();
  };
  return work();
}

}  // namespace kimberlite::office
