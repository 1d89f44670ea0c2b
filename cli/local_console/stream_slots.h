// Limits how many browser tabs stream the log at once. A browser opens at most six connections to one address, and each
// stream occupies one. With six streams, all other requests would wait forever. Thread-safe.
#pragma once

#include <cstddef>
#include <mutex>
#include <vector>

namespace kimberlite::cli {

/// Maximum number of concurrent log streams. It leaves two of the browser's six connections for other requests.
inline constexpr std::size_t kConsoleStreamsMax = 4;

class StreamSlots {
 public:
  /// Reserves a slot for the browser on `socket`. Returns false if connected browsers occupy all slots. REQUIRES: the
  /// socket stays open until release().
  bool try_acquire(int socket);
  void release(int socket);

 private:
  std::mutex mutex_;
  std::vector<int> sockets_;
};

}  // namespace kimberlite::cli
