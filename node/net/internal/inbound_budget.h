// Back-pressure for one peer: counts the received bytes that the node still holds. Reading pauses above
// kInboundBytesMax and resumes at half of it. Frames may be released from any thread and may outlive the network.
// Thread-safe.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <mutex>
#include <string>

#include "node/net/peer_network.h"

namespace kimberlite::net {

class InboundBudget {
 public:
  /// The callback `resume` is called when a paused reader may continue. It runs under a lock, so it must only post work
  /// to the reader's thread.
  explicit InboundBudget(std::function<void()> resume);

  void add(std::size_t bytes);
  void release(std::size_t bytes);
  /// Returns true if the reader must pause because too many bytes are held. The resume callback is then called once,
  /// when enough bytes have been released.
  bool pause_if_full();
  /// Prevents any further calls to the resume callback.
  void detach();

 private:
  std::mutex mutex_;
  std::function<void()> resume_;
  std::size_t bytes_{};
  bool paused_{};
};

/// Returns a frame whose payload counts against `budget` until the frame is destroyed.
std::shared_ptr<const Frame> make_frame(std::string bytes, std::shared_ptr<InboundBudget> budget);

}  // namespace kimberlite::net
