// Collects the monitor's observations. Each source is checked on its own thread, and so is the audit. Work that
// outlasts a round continues, and a later round gets its result. Not thread-safe.
#pragma once

#include <atomic>
#include <chrono>
#include <deque>
#include <filesystem>
#include <future>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cli/monitor/alerts.h"
#include "cli/monitor/block_audit.h"
#include "cli/monitor/source_check.h"
#include "cli/witness/log_memory.h"
#include "cli/witness/signed_log.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

/// Returns the subfolder of the state folder that has the remembered log.
std::filesystem::path remembered_log_folder(const std::filesystem::path& state_folder);

class LogWatch {
 public:
  using Clock = std::chrono::steady_clock;

  /// A source counts as silent while one of its responses takes longer than `response_time_max`. REQUIRES: `memory` is
  /// that of remembered_log_folder(), and `genesis` outlives this object.
  LogWatch(std::unique_ptr<LogMemory> memory, const GenesisDocument& genesis, const std::filesystem::path& state_folder,
           const std::vector<MonitoredSource>& sources, Clock::duration response_time_max);

  /// Starts a check of each source that has none running.
  void start_checks();
  /// Returns what has been observed since the last call, and lets the audit continue. Waits at most `wait_max` for the
  /// checks, and as long again for the audit.
  RoundObservations collect(Clock::duration wait_max);

  /// Returns whether any work has yet to be collected. The destructor waits for it.
  [[nodiscard]] bool is_busy() const;
  /// Returns whether some of that work is still making progress.
  [[nodiscard]] bool is_progressing() const { return is_progressing_; }
  /// Returns the longest log seen, whose `tiles` must not be used.
  [[nodiscard]] const std::optional<SignedLog>& longest() const { return longest_; }
  /// Returns why the remembered log could not be written, if that has happened.
  [[nodiscard]] const std::optional<Error>& disk_error() const { return disk_error_; }

 private:
  struct Follower {
    MonitoredSource source;
    std::atomic<Clock::time_point> overdue_at{Clock::time_point::max()};  ///< for the response that it awaits
    bool was_compared{};
    std::future<SourceCheck> check;
  };

  SourceObservation collect_check(Follower& follower, Clock::time_point deadline, RoundObservations& seen);
  void start_audit();
  AuditObservation collect_audit(Clock::duration wait_max);

  std::filesystem::path state_folder_;
  std::filesystem::path resume_file_;
  Clock::duration response_time_max_;
  std::optional<SignedLog> longest_;
  std::optional<Error> disk_error_;
  bool is_progressing_{};
  SharedLogMemory memory_;
  std::deque<Follower> followers_;

  bool is_audit_due_{};  ///< whether a check has ended since the audit last started
  AuditObservation audit_status_;
  std::map<std::string, Explanation> altered_sources_;
  std::atomic<Clock::time_point> audit_progressed_;
  BlockAudit audit_;  ///< used by the thread of `auditing_` while that is valid
  std::future<AuditObservation> auditing_;
};

}  // namespace kimberlite::cli
