// Prints a notice when a response takes unusually long. Not thread-safe: no other code may write to the stream while a
// SlowResponseNotice exists.
#pragma once

#include <chrono>
#include <ostream>
#include <string>
#include <thread>

namespace kimberlite::cli {

/// Delay before the notice is printed. Most responses arrive within a tenth of a second.
inline constexpr std::chrono::seconds kSlowResponseThreshold{3};

class SlowResponseNotice {
 public:
  /// Prints `message` to `err` after kSlowResponseThreshold, unless this object is destroyed first.
  SlowResponseNotice(std::ostream& err, std::string message);

 private:
  std::jthread thread_;
};

}  // namespace kimberlite::cli
