// Tells the user how far an import has got, while it runs and when it is interrupted. Not thread-safe.
#pragma once

#include <array>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <ostream>

#include "cli/terminal/context.h"
#include "cli/terminal/progress.h"

namespace kimberlite::cli {

/// The least time between two lines of progress where no bar can be drawn.
inline constexpr std::chrono::seconds kProgressLineInterval{10};

/// Draws a bar on a terminal. Elsewhere it prints a line now and then, except with --json.
class ImportProgress {
 public:
  /// Unless `is_dry_run`, SIGINT and SIGTERM print the count and how to resume before they end the process. A signal
  /// that the parent process set to be ignored stays ignored.
  ImportProgress(const Context& context, std::uint64_t total_rows, bool is_dry_run);
  ~ImportProgress();
  ImportProgress(const ImportProgress&) = delete;
  ImportProgress& operator=(const ImportProgress&) = delete;

  /// Sets the number of finished rows.
  void update(std::uint64_t done);

 private:
  static constexpr std::array kSignals{SIGINT, SIGTERM};

  std::ostream& err_;
  Progress bar_;
  bool prints_lines_;
  bool is_dry_run_;
  std::chrono::steady_clock::time_point last_line_ = std::chrono::steady_clock::now();
  std::array<struct sigaction, kSignals.size()> earlier_actions_{};
};

}  // namespace kimberlite::cli
