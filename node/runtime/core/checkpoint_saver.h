// CheckpointSaver stores the published checkpoint, so that the node can serve it after a restart. A checkpoint gains
// one signature after another, so it is stored once it has all of them, or after a delay. A crash before that loses
// nothing, because peers resend their signatures when they reconnect. Only the core thread may use this class.
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "node/runtime/platform/timer.h"

namespace kimberlite::runtime {

/// The longest time for which a checkpoint waits for more signatures before it is stored.
inline constexpr std::int64_t kCheckpointSaveDelayMs = 1'000;

class CheckpointSaver {
 public:
  /// `store` queues a note for writing.
  CheckpointSaver(boost::asio::io_context& context, std::function<void(std::string note)> store)
      : store_(std::move(store)), timer_(context) {}

  /// Replaces the note that waits to be stored. `is_complete` is true if every validator has signed it.
  void update(std::string note, bool is_complete);
  /// Stores the waiting note now, if there is one.
  void flush();

 private:
  std::function<void(std::string)> store_;
  Timer timer_;
  std::optional<std::string> waiting_;
};

}  // namespace kimberlite::runtime
