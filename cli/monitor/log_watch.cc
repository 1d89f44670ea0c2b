#include "cli/monitor/log_watch.h"

#include <absl/time/clock.h>
#include <absl/time/time.h>

#include <algorithm>
#include <ctime>
#include <fstream>
#include <system_error>
#include <utility>

#include "cli/recovery/recovery_report.h"
#include "cli/witness/fork_file.h"
#include "proto/base/printable.h"
#include "proto/log/cosignatures.h"

namespace kimberlite::cli {
namespace {

/// An audit that receives no entries for this long has stopped. Loading or saving a large ledger takes less.
constexpr std::chrono::minutes kAuditStallMax{15};

ClockReading read_machine_clocks() {
  timespec uptime{};
  ::clock_gettime(CLOCK_BOOTTIME, &uptime);
  ClockReading clock{.wall = TimeMs{absl::ToUnixMillis(absl::Now())},
                     .uptime_ms = absl::ToInt64Milliseconds(absl::DurationFromTimespec(uptime))};
  std::ifstream("/proc/sys/kernel/random/boot_id") >> clock.boot_id;
  return clock;
}

}  // namespace

std::filesystem::path remembered_log_folder(const std::filesystem::path& state_folder) {
  return state_folder / "log";
}

LogWatch::LogWatch(std::unique_ptr<LogMemory> memory, const GenesisDocument& genesis,
                   const std::filesystem::path& state_folder, const std::vector<MonitoredSource>& sources,
                   Clock::duration response_time_max)
    : state_folder_(state_folder),
      resume_file_(state_folder / "audit" / "progress"),
      response_time_max_(response_time_max),
      longest_(memory->longest()),
      memory_(std::move(memory), genesis),
      audit_(genesis, remembered_log_folder(state_folder), resume_file_, [this] { audit_progressed_ = Clock::now(); }) {
  for (const MonitoredSource& source : sources) followers_.emplace_back().source = source;
}

void LogWatch::start_checks() {
  for (Follower& follower : followers_) {
    if (follower.check.valid()) continue;
    follower.check = std::async(std::launch::async, [this, &follower] {
      return memory_.check(follower.source, [&](bool is_waiting) {
        follower.overdue_at = is_waiting ? Clock::now() + response_time_max_ : Clock::time_point::max();
      });
    });
  }
}

SourceObservation LogWatch::collect_check(Follower& follower, Clock::time_point deadline, RoundObservations& seen) {
  if (!follower.check.valid()) return {};
  if (follower.check.wait_until(deadline) != std::future_status::ready) {
    if (Clock::now() < follower.overdue_at.load()) {
      is_progressing_ = true;
      return {};
    }
    follower.was_compared = false;
    return {.outcome = SourceObservation::Outcome::kSilent,
            .problem = Explanation("a response takes too long", "On a slow connection, raise --timeout.")};
  }
  SourceCheck check = follower.check.get();
  if (check.longest && (!longest_ || check.longest->checkpoint.size >= longest_->checkpoint.size))
    longest_ = std::move(check.longest);
  if (check.disk_error) disk_error_ = std::move(check.disk_error);
  for (const Recovery& recovery : check.recoveries) seen.recoveries[recovery.epoch] = describe_recovery(recovery);
  follower.was_compared = check.observation.outcome == SourceObservation::Outcome::kCompared;
  is_audit_due_ = true;
  return std::move(check.observation);
}

void LogWatch::start_audit() {
  std::vector<MonitoredSource> sources;
  for (const Follower& follower : followers_)
    if (follower.was_compared) sources.push_back(follower.source);
  is_audit_due_ = false;
  audit_progressed_ = Clock::now();
  auditing_ =
      std::async(std::launch::async, &BlockAudit::advance, &audit_, longest_.value_or(SignedLog{}), std::move(sources));
}

AuditObservation LogWatch::collect_audit(Clock::duration wait_max) {
  if (is_audit_due_ && !auditing_.valid()) start_audit();
  if (!auditing_.valid()) return audit_status_;
  if (auditing_.wait_for(wait_max) == std::future_status::ready) {
    audit_status_ = auditing_.get();
    altered_sources_ = audit_.altered_sources();
    is_progressing_ = is_progressing_ || is_audit_due_;
  } else if (Clock::now() > audit_progressed_.load() + kAuditStallMax) {
    audit_status_.mode = AuditObservation::Mode::kHashesOnly;
    audit_status_.problem = Explanation("a source is too slow in sending the log's entries", Remedy::none());
  } else {
    is_progressing_ = true;
  }
  return audit_status_;
}

RoundObservations LogWatch::collect(Clock::duration wait_max) {
  RoundObservations seen;
  is_progressing_ = false;
  const Clock::time_point deadline = Clock::now() + wait_max;
  for (Follower& follower : followers_) seen.sources[follower.source.name] = collect_check(follower, deadline, seen);
  seen.clock = read_machine_clocks();
  seen.audit = collect_audit(wait_max);
  std::error_code ignored;
  seen.audit.has_audited_before = std::filesystem::exists(resume_file_, ignored);
  for (const auto& [name, problem] : altered_sources_)
    if (seen.sources[name].outcome != SourceObservation::Outcome::kForked)
      seen.sources[name] = {.outcome = SourceObservation::Outcome::kInvalid, .problem = problem};
  for (const auto& file : fork_files(state_folder_)) seen.fork_files.push_back(printable(file.filename().string()));
  if (!longest_) return seen;
  seen.size = longest_->checkpoint.size;
  seen.signed_at = cosigned_time(longest_->note, longest_->validators());
  seen.epoch = Epoch{longest_->epochs.sets.size()};
  for (const Recovery& recovery : longest_->epochs.recoveries)
    seen.recoveries[recovery.epoch] = describe_recovery(recovery);
  return seen;
}

bool LogWatch::is_busy() const {
  return auditing_.valid() || std::ranges::any_of(followers_, [](const Follower& one) { return one.check.valid(); });
}

}  // namespace kimberlite::cli
