// A bounded queue of log lines, and the thread that writes them to a file descriptor. Callers never wait for the
// program that reads the descriptor. Thread-safe.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace kimberlite::runtime {

class LogQueue {
 public:
  /// Called on the queue's thread when writing has resumed, with the number of lines dropped since the last call.
  using ReportDropped = std::function<void(std::uint64_t lines)>;

  /// Starts the thread, which writes to a duplicate of `descriptor` and receives no signals.
  LogQueue(int descriptor, std::size_t bytes_max, ReportDropped report_dropped);
  /// Discards the queued lines. Does not wait for the thread, which may be blocked in a write.
  ~LogQueue();
  LogQueue(const LogQueue&) = delete;
  LogQueue& operator=(const LogQueue&) = delete;

  /// Queues a line, including its newline. Drops the oldest lines while more than `bytes_max` are queued, so that the
  /// lines that explain an exit are kept.
  void push(std::string line);
  /// Waits until every line is written or dropped. Returns false after `timeout`. Async-signal-safe.
  bool flush(std::chrono::milliseconds timeout) const;
  /// Returns the number of lines that were dropped because the queue was full or the write failed.
  [[nodiscard]] std::uint64_t dropped() const;

 private:
  struct State;
  std::shared_ptr<State> state_;  // shared with the thread
};

}  // namespace kimberlite::runtime
