// Audits the blocks of the remembered log, with entries from any source that supplies them. Not thread-safe.
#pragma once

#include <chrono>
#include <cstddef>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cli/monitor/alerts.h"
#include "cli/monitor/source_check.h"
#include "cli/witness/signed_log.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

class RunningAudit;

class BlockAudit {
 public:
  /// `log_folder` is that of the LogMemory. Some thread calls `on_progress` for each bundle of entries that arrives
  /// during advance(). REQUIRES: `genesis` outlives this object.
  BlockAudit(const GenesisDocument& genesis, std::filesystem::path log_folder, std::filesystem::path resume_file,
             std::function<void()> on_progress);
  ~BlockAudit();
  BlockAudit(const BlockAudit&) = delete;
  BlockAudit& operator=(const BlockAudit&) = delete;

  /// Audits the entries up to the end of `log`. The result omits `has_audited_before`. REQUIRES: the LogMemory has
  /// adopted `log`, which is not shorter than in the previous call.
  AuditObservation advance(SignedLog log, const std::vector<MonitoredSource>& sources);
  /// Returns the sources whose last entries differed from the signed hashes, with a description.
  [[nodiscard]] const std::map<std::string, Explanation>& altered_sources() const { return altered_sources_; }

 private:
  class VerifiedEntries;
  using Clock = std::chrono::steady_clock;

  Result<void> audit_from(const MonitoredSource& source, const SignedLog& log);

  const GenesisDocument& genesis_;
  std::filesystem::path resume_file_;
  std::unique_ptr<VerifiedEntries> entries_;
  std::unique_ptr<RunningAudit> audit_;
  AuditObservation status_;
  std::map<std::string, Explanation> altered_sources_;
  std::size_t turn_{};  ///< counts the attempts, so that the sources take turns
  std::optional<Clock::time_point> failing_since_;
  Clock::time_point next_attempt_;
  Clock::time_point next_save_;
};

}  // namespace kimberlite::cli
