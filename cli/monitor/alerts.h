// Decides which alerts the monitor raises, from its previous state and one round of observations. Thread-safe: pure.
#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "cli/terminal/exit_code.h"
#include "proto/base/explanation.h"
#include "proto/base/types.h"

namespace kimberlite::cli {

enum class AlertKind : std::uint8_t {
  kFork,
  kAuditFailed,
  kRecovery,
  kInvalid,
  kFrozen,
  kSilent,
  kBehind,
  kAuditStopped,
};

struct AlertDefinition {
  AlertKind kind{};
  std::string_view code;  ///< the name in JSON and metrics, which never changes
  ExitCode exit_code{};
  bool is_about_source{};
  std::string_view resolution;  ///< the message when the alert ends
};

/// In the order of AlertKind, which has the most severe first.
inline constexpr auto kAlertDefinitions = std::to_array<AlertDefinition>({
    {AlertKind::kFork, "fork", ExitCode::kVerificationFailed, false, "The evidence is not in the state folder."},
    {AlertKind::kAuditFailed, "audit_failed", ExitCode::kVerificationFailed, false, "The log now passes the audit."},
    {AlertKind::kRecovery, "recovery", ExitCode::kVerificationFailed, false, "You accepted the disaster recovery."},
    {AlertKind::kInvalid, "invalid", ExitCode::kVerificationFailed, true, "The source serves valid data again."},
    {AlertKind::kFrozen, "frozen", ExitCode::kStalled, false, "The log no longer counts as frozen."},
    {AlertKind::kSilent, "silent", ExitCode::kPartlyDone, true, "The source responds again."},
    {AlertKind::kBehind, "behind", ExitCode::kPartlyDone, true, "The source has caught up."},
    {AlertKind::kAuditStopped, "audit_stopped", ExitCode::kPartlyDone, false,
     "The audit continues, or you deleted its saved progress."},
});

constexpr const AlertDefinition& definition_of(AlertKind kind) {
  return kAlertDefinitions.at(static_cast<std::size_t>(kind));
}

struct AlertId {
  AlertKind kind{};
  std::string subject = {};  ///< a source, the name of a fork file, or empty
  Epoch epoch = {};          ///< the epoch that a recovery ended; otherwise 0
  friend auto operator<=>(const AlertId&, const AlertId&) = default;
};

/// One reading of this machine's clocks.
struct ClockReading {
  TimeMs wall = {};
  std::string boot_id = {};  ///< empty if unknown
  std::int64_t uptime_ms{};
  friend bool operator==(const ClockReading&, const ClockReading&) = default;
};

struct SourceObservation {
  enum class Outcome : std::uint8_t {
    kPending,   ///< the source's check is still running
    kCompared,  ///< its log is a prefix of the longest log
    kSilent,
    kInvalid,
    kForked,
  };
  Outcome outcome{};
  LogSize size = {};  ///< set for kCompared
  Explanation problem = {};
};

struct AuditObservation {
  enum class Mode : std::uint8_t { kStarting, kAuditing, kHashesOnly };
  Mode mode{};
  LogSize size = {};          ///< the longest log that has passed since the monitor started
  bool has_audited_before{};  ///< whether the state folder has the progress of an audit
  bool has_failed{};          ///< whether `problem` is a fault of the signed log itself
  Explanation problem = {};   ///< the reason for kHashesOnly
};

struct RoundObservations {
  ClockReading clock = {};
  std::map<std::string, SourceObservation> sources = {};
  LogSize size = {};                     ///< of the longest log ever seen
  std::optional<TimeMs> signed_at = {};  ///< when validators cosigned that log, by their wall clocks
  Epoch epoch = {};                      ///< its newest epoch; 0 if no log was seen
  std::map<Epoch, std::string> recoveries = {};
  std::vector<std::string> fork_files = {};  ///< without their folder
  AuditObservation audit = {};
};

struct AlertPolicy {
  std::int64_t heartbeat_ms{};  ///< the time between the blocks of an idle network
  std::int64_t grace_ms{};      ///< how long a temporary fault may last without an alert
  std::set<Epoch> accepted_recoveries = {};
};

/// All times are on the scale of MonitorState::now_ms.
struct SourceState {
  LogSize size = {};    ///< when it was last compared
  LogSize target = {};  ///< the size at which it stops being behind
  std::optional<std::int64_t> checked_ms = {};
  std::optional<std::int64_t> failing_since_ms = {};
  std::optional<std::int64_t> behind_since_ms = {};
  std::string problem = {};  ///< why it is failing, in whole sentences

  [[nodiscard]] bool is_up() const { return checked_ms && !failing_since_ms; }
  friend bool operator==(const SourceState&, const SourceState&) = default;
};

struct MonitorState {
  std::optional<ClockReading> clock = {};  ///< at the last round
  /// The time since the first round, including the time between runs. Setting the wall clock does not change it.
  std::int64_t now_ms{};
  LogSize size = {};
  Epoch epoch = {};
  std::optional<std::int64_t> grown_ms = {};     ///< when the log reached `size`
  std::optional<std::int64_t> compared_ms = {};  ///< when a source last showed the longest log
  std::optional<std::int64_t> unaudited_since_ms = {};
  std::map<std::string, SourceState> sources = {};
  std::map<AlertId, std::string> alerts = {};  ///< the raised alerts, with their messages

  [[nodiscard]] std::size_t sources_up() const;
  [[nodiscard]] std::int64_t unchanged_ms() const { return now_ms - grown_ms.value_or(now_ms); }
  friend bool operator==(const MonitorState&, const MonitorState&) = default;
};

/// Returns the state after a round. An alert ends only on an observation to the contrary, never for lack of one.
MonitorState assess_round(MonitorState state, const RoundObservations& seen, const AlertPolicy& policy);

/// Returns the exit code of a single run that ends in this state.
ExitCode monitor_exit_code(const MonitorState& state);

}  // namespace kimberlite::cli
