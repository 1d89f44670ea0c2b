// Runs a sequence of seeds. Prints each failure immediately, with the end of its trace and the replay command. The
// final summary gives the number of seeds, the faults by kind, the virtual time and the speed-up over real time. Not
// thread-safe.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

#include "tests/simulation/run.h"

namespace kimberlite::simulation {

class Series {
 public:
  /// Runs one seed; `replicas` may be kAnyReplicas.
  using Runner = std::function<RunResult(std::uint64_t seed, std::size_t replicas, const World::TraceSink& trace)>;
  /// `seconds_max` limits the real time; 0 means no limit. `program` is the name shown in replay commands.
  Series(std::int64_t seconds_max, std::string program, Runner runner);
  /// Returns false once the time limit is reached or kFailuresMax runs have failed.
  [[nodiscard]] bool should_continue() const;
  void run(std::uint64_t seed, std::size_t replicas, const World::TraceSink& trace = {});
  /// Prints the summary and returns the exit code.
  [[nodiscard]] int print_summary() const;

  static constexpr std::uint64_t kFailuresMax = 10;
  /// Lines of the trace printed with a failure.
  static constexpr std::size_t kTraceLines = 40;

 private:
  void print_failure(std::uint64_t seed, std::size_t replicas, bool traced, const RunResult& result) const;
  [[nodiscard]] double seconds() const;

  std::chrono::steady_clock::time_point begin_;
  std::int64_t seconds_max_;
  std::string program_;
  Runner runner_;
  std::uint64_t runs_ = 0;
  std::uint64_t failures_ = 0;
  std::uint64_t replicas_ = 0;
  std::size_t replicas_most_ = 0;
  std::uint64_t heights_ = 0;
  std::uint64_t events_ = 0;
  std::uint64_t noticed_ = 0;
  std::uint64_t epochs_ = 0;
  std::int64_t active_ms_ = 0;
  std::int64_t virtual_ms_ = 0;
  std::int64_t slowest_ms_ = 0;
  FaultCounts faults_;
};

}  // namespace kimberlite::simulation
