#include "node/runtime/core/checkpoint_saver.h"

#include <chrono>

namespace kimberlite::runtime {

// A newer note does not restart the timer, or a steady stream of blocks would postpone the write forever.
void CheckpointSaver::update(std::string note, bool is_complete) {
  const bool was_waiting = std::exchange(waiting_, std::move(note)).has_value();
  if (is_complete) return flush();
  if (was_waiting) return;
  timer_.expires_after(std::chrono::milliseconds(kCheckpointSaveDelayMs));
  timer_.async_wait([this](const boost::system::error_code& error) {
    if (!error) flush();
  });
}

void CheckpointSaver::flush() {
  timer_.cancel();
  if (waiting_) store_(*std::exchange(waiting_, std::nullopt));
}

}  // namespace kimberlite::runtime
