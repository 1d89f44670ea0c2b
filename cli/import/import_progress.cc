#include "cli/import/import_progress.h"

#include <unistd.h>

#include <atomic>
#include <charconv>
#include <cstddef>
#include <limits>
#include <string_view>

#include "cli/terminal/table.h"

namespace kimberlite::cli {
namespace {

/// The counts for the signal handler.
struct InterruptedRows {
  std::atomic<std::uint64_t> done;
  std::atomic<std::uint64_t> total;
};

InterruptedRows& interrupted_rows() {
  static constinit InterruptedRows rows{};
  return rows;
}

void write_in_handler(std::string_view text) {
  [[maybe_unused]] const auto written = ::write(STDERR_FILENO, text.data(), text.size());
}

void write_in_handler(std::uint64_t number) {
  std::array<char, std::numeric_limits<std::uint64_t>::digits10 + 1> digits{};
  const char* end = std::to_chars(digits.data(), digits.data() + digits.size(), number).ptr;
  write_in_handler(std::string_view(digits.data(), end));
}

/// The journal has every envelope before it is sent, so the process can end at once.
void report_interrupted_import(int signal) {
  write_in_handler("\nThe import was interrupted after ");
  write_in_handler(interrupted_rows().done.load());
  write_in_handler(" of ");
  write_in_handler(interrupted_rows().total.load());
  write_in_handler(
      " rows. Rows that were already on their way may still reach the ledger.\n"
      "Run the same command again to submit only the remaining rows.\n");
  std::signal(signal, SIG_DFL);
  std::raise(signal);
}

}  // namespace

ImportProgress::ImportProgress(const Context& context, std::uint64_t total_rows, bool is_dry_run)
    : err_(context.err),
      bar_(context.err, "rows", total_rows, Progress::stderr_is_terminal()),
      prints_lines_(!Progress::stderr_is_terminal() && !context.options.json),
      is_dry_run_(is_dry_run) {
  if (is_dry_run_) return;
  interrupted_rows().done = 0;
  interrupted_rows().total = total_rows;
  struct sigaction action{};
  action.sa_handler = report_interrupted_import;
  for (std::size_t index = 0; index < kSignals.size(); ++index) {
    ::sigaction(kSignals.at(index), nullptr, &earlier_actions_.at(index));
    if (earlier_actions_.at(index).sa_handler != SIG_IGN) ::sigaction(kSignals.at(index), &action, nullptr);
  }
}

ImportProgress::~ImportProgress() {
  if (is_dry_run_) return;
  for (std::size_t index = 0; index < kSignals.size(); ++index)
    ::sigaction(kSignals.at(index), &earlier_actions_.at(index), nullptr);
}

void ImportProgress::update(std::uint64_t done) {
  interrupted_rows().done = done;
  bar_.update(done);
  const auto now = std::chrono::steady_clock::now();
  if (!prints_lines_ || now - last_line_ < kProgressLineInterval) return;
  last_line_ = now;
  err_ << (is_dry_run_ ? "Checking: " : "Importing: ") << format_count(done) << " of " << format_count(bar_.total())
       << " rows done.\n"
       << std::flush;
}

}  // namespace kimberlite::cli
