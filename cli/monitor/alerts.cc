#include "cli/monitor/alerts.h"

#include <absl/strings/str_cat.h>
#include <absl/time/time.h>

#include <algorithm>

namespace kimberlite::cli {
namespace {

using SourceOutcome = SourceObservation::Outcome;

std::string duration_in_alert(std::int64_t duration_ms) {
  if (duration_ms < 1000) return "less than a second";
  return absl::FormatDuration(absl::Seconds(duration_ms / 1000));
}

/// The wall clock can jump, so it measures only a period that includes a reboot.
std::int64_t ms_between(const ClockReading& earlier, const ClockReading& later) {
  const bool same_boot = !later.boot_id.empty() && later.boot_id == earlier.boot_id;
  return std::max<std::int64_t>(
      0, same_boot ? later.uptime_ms - earlier.uptime_ms : later.wall.value - earlier.wall.value);
}

/// Starts the timer unless it is running, and returns how long it has run.
std::int64_t run_timer(std::optional<std::int64_t>& since_ms, std::int64_t now_ms) {
  if (!since_ms) since_ms = now_ms;
  return now_ms - *since_ms;
}

/// On a busy network, most sources are a little behind at any moment. So a source only has to reach the size that the
/// log had when its timer started.
void assess_lag(MonitorState& state, const std::string& name, LogSize longest, const AlertPolicy& policy) {
  SourceState& source = state.sources[name];
  const AlertId behind{AlertKind::kBehind, name};
  if (source.size >= std::min(source.target, longest)) {
    source.behind_since_ms.reset();
    source.target = longest;
    state.alerts.erase(behind);
  }
  if (source.size >= longest) return;
  const std::int64_t lag_ms = run_timer(source.behind_since_ms, state.now_ms);
  if (lag_ms < policy.grace_ms) return;
  source.target = longest;  // Otherwise a source with a constant delay would end its alert again and again.
  state.alerts[behind] = absl::StrCat("The source has ", source.size.value, " of ", longest.value,
                                      " log entries, and has been behind for ", duration_in_alert(lag_ms), ".");
}

void assess_source(MonitorState& state, const std::string& name, const SourceObservation& seen, LogSize longest,
                   const AlertPolicy& policy) {
  SourceState& source = state.sources[name];
  if (seen.outcome == SourceOutcome::kPending) return;
  source.checked_ms = state.now_ms;
  source.problem = seen.problem.sentences();
  const bool is_silent = seen.outcome == SourceOutcome::kSilent;
  if (!is_silent) state.alerts.erase({AlertKind::kSilent, name});
  if (seen.outcome == SourceOutcome::kCompared) {
    state.alerts.erase({AlertKind::kInvalid, name});
    source.failing_since_ms.reset();
    source.size = seen.size;
    return assess_lag(state, name, longest, policy);
  }
  // Both faults share one timer, so that a source cannot avoid an alert by alternating between them.
  const std::int64_t failing_ms = run_timer(source.failing_since_ms, state.now_ms);
  if (failing_ms < policy.grace_ms) return;
  state.alerts[{is_silent ? AlertKind::kSilent : AlertKind::kInvalid, name}] =
      absl::StrCat("The source has failed every check for ", duration_in_alert(failing_ms), ": ", seen.problem.text());
}

void assess_growth(MonitorState& state, const RoundObservations& seen, const AlertPolicy& policy) {
  if (seen.epoch == Epoch{}) return;
  if (!state.grown_ms || seen.size != state.size) {
    const std::int64_t age_ms = seen.clock.wall.value - seen.signed_at.value_or(seen.clock.wall).value;
    state.grown_ms = state.now_ms - std::max<std::int64_t>(age_ms, 0);
    // The age depends on this machine's wall clock, so it counts only for the time in which the monitor saw nothing.
    if (state.compared_ms) state.grown_ms = std::max(*state.grown_ms, *state.compared_ms);
  }
  state.size = seen.size;
  state.epoch = seen.epoch;
  const bool is_shown = std::ranges::any_of(seen.sources, [&](const auto& source) {
    return source.second.outcome == SourceOutcome::kCompared && source.second.size == seen.size;
  });
  if (is_shown) state.compared_ms = state.now_ms;
  const std::int64_t due_ms = *state.grown_ms + policy.heartbeat_ms + policy.grace_ms;
  if (state.now_ms <= due_ms) state.alerts.erase({AlertKind::kFrozen});
  // A stale mirror may respond sooner than a node that has the new blocks.
  const bool all_checked =
      std::ranges::all_of(state.sources, [&](const auto& source) { return source.second.checked_ms > due_ms; });
  if (!is_shown || !all_checked) return;
  state.alerts[{AlertKind::kFrozen}] =
      absl::StrCat("The log has stayed at ", seen.size.value, " entries for ", duration_in_alert(state.unchanged_ms()),
                   ", although an idle network adds a block after ", duration_in_alert(policy.heartbeat_ms), ". ",
                   state.sources_up(), " of ", state.sources.size(), " sources could be compared.");
}

void assess_forks(MonitorState& state, const RoundObservations& seen) {
  std::erase_if(state.alerts, [&](const auto& alert) {
    // A fork whose evidence could not be saved stays raised until there is evidence, or all sources agree.
    return alert.first.kind == AlertKind::kFork &&
           (!alert.first.subject.empty() || !seen.fork_files.empty() || state.sources_up() == state.sources.size());
  });
  for (const std::string& file : seen.fork_files)
    state.alerts[{AlertKind::kFork, file}] =
        "Validators signed two logs that contradict each other. Keep the evidence, which anybody can check with "
        "`kimberlite verify`.";
  for (const auto& [name, source] : seen.sources)
    if (source.outcome == SourceOutcome::kForked && seen.fork_files.empty())
      state.alerts[{AlertKind::kFork}] = source.problem.text();
}

void assess_audit(MonitorState& state, const AuditObservation& audit, const AlertPolicy& policy) {
  if (audit.mode == AuditObservation::Mode::kStarting) return;
  if (audit.has_failed)
    state.alerts[{AlertKind::kAuditFailed}] = "The log that the validators signed is invalid: " + audit.problem.text();
  else if (audit.size > LogSize{})
    state.alerts.erase({AlertKind::kAuditFailed});
  // Sources that are silent or behind have their own alerts.
  const bool has_source = std::ranges::any_of(
      state.sources, [&](const auto& source) { return source.second.is_up() && source.second.size == state.size; });
  if (audit.mode == AuditObservation::Mode::kAuditing || audit.has_failed || !audit.has_audited_before) {
    state.unaudited_since_ms.reset();
    state.alerts.erase({AlertKind::kAuditStopped});
  } else if (has_source && run_timer(state.unaudited_since_ms, state.now_ms) >= policy.grace_ms) {
    state.alerts[{AlertKind::kAuditStopped}] = "The monitor can no longer audit new blocks: " + audit.problem.text();
  }
}

}  // namespace

std::size_t MonitorState::sources_up() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(sources, [](const auto& source) { return source.second.is_up(); }));
}

MonitorState assess_round(MonitorState state, const RoundObservations& seen, const AlertPolicy& policy) {
  if (state.clock) state.now_ms += ms_between(*state.clock, seen.clock);
  state.clock = seen.clock;
  std::erase_if(state.sources, [&](const auto& source) { return !seen.sources.contains(source.first); });
  std::erase_if(state.alerts, [&](const auto& alert) {
    return definition_of(alert.first.kind).is_about_source && !seen.sources.contains(alert.first.subject);
  });
  for (const auto& [name, source] : seen.sources) assess_source(state, name, source, seen.size, policy);
  assess_growth(state, seen, policy);
  assess_forks(state, seen);
  assess_audit(state, seen.audit, policy);
  for (const auto& [epoch, description] : seen.recoveries)
    state.alerts[{AlertKind::kRecovery, "", epoch}] =
        absl::StrCat("The log shows that ", description,
                     ". Confirm it with these participants, and then add --accept-recovery ", epoch.value, ".");
  for (const Epoch epoch : policy.accepted_recoveries) state.alerts.erase({AlertKind::kRecovery, "", epoch});
  return state;
}

ExitCode monitor_exit_code(const MonitorState& state) {
  const ExitCode worst =
      state.alerts.empty() ? ExitCode::kOk : definition_of(state.alerts.begin()->first.kind).exit_code;
  const bool is_minor = worst == ExitCode::kOk || worst == ExitCode::kPartlyDone;
  return is_minor && state.sources_up() == 0 ? ExitCode::kUnreachable : worst;
}

}  // namespace kimberlite::cli
