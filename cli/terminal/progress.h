// A progress bar with rate and remaining time, for standard error. Not thread-safe.
#pragma once

#include <chrono>
#include <cstdint>
#include <ostream>
#include <string>
#include <utility>

namespace kimberlite::cli {

class Progress {
 public:
  /// Returns whether standard error is a terminal, on which a bar can be drawn.
  static bool stderr_is_terminal();

  /// `unit` is a plural noun such as "leaves". Nothing is drawn unless `shown` is true; callers usually pass
  /// stderr_is_terminal().
  Progress(std::ostream& err, std::string unit, std::uint64_t total, bool shown);
  ~Progress();
  Progress(const Progress&) = delete;
  Progress& operator=(const Progress&) = delete;

  /// Sets the number of completed units. Redraws the bar at most ten times a second.
  void update(std::uint64_t done);
  /// Returns a callback that takes the completed units and the total. A new total restarts the clock.
  auto callback() {
    return [this](std::uint64_t done, std::uint64_t total) {
      if (std::exchange(total_, total) != total) start_ = Clock::now();
      update(done);
    };
  }
  /// Draws the final state and ends the line. Further calls do nothing.
  void finish();
  [[nodiscard]] std::uint64_t total() const { return total_; }
  [[nodiscard]] double seconds() const;
  /// Returns the average number of units per second so far.
  [[nodiscard]] double rate() const;

 private:
  using Clock = std::chrono::steady_clock;
  void draw();

  std::ostream& err_;
  std::string unit_;
  std::uint64_t total_;
  std::uint64_t done_ = 0;
  bool shown_;
  bool drawn_ = false;
  Clock::time_point start_ = Clock::now();
  Clock::time_point last_draw_;
};

}  // namespace kimberlite::cli
