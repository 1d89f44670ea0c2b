// The thread on which a node writes state snapshots. It has the lowest priority, and its pauses end when the node shuts
// down. Thread-safe.
#pragma once

#include <boost/asio/thread_pool.hpp>
#include <chrono>
#include <condition_variable>
#include <mutex>

namespace kimberlite::runtime {

class SnapshotThread {
 public:
  SnapshotThread();

  [[nodiscard]] auto executor() { return thread_.get_executor(); }
  /// Sleeps for `time`. Returns false, immediately, once stop() has been called.
  bool pause(std::chrono::microseconds time);
  /// Ends all pauses, and waits until the thread has finished its work. Call it before the store is closed.
  void stop();

 private:
  std::mutex mutex_;
  std::condition_variable stopped_;
  bool stopping_{};
  boost::asio::thread_pool thread_{1};
};

}  // namespace kimberlite::runtime
