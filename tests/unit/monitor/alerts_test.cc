// Tests the monitor's decisions on invented observations. The cluster tests cover real nodes.
#include "cli/monitor/alerts.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/monitor/monitor_metrics.h"
#include "cli/monitor/state_file.h"
#include "tests/world/must.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::cli {
namespace {

using enum SourceObservation::Outcome;
constexpr std::int64_t kMinuteMs = 60'000;

/// Two sources of a network with a block every 10 minutes, and a grace period of 5 minutes.
class Alerts : public testing::Test {
 protected:
  Alerts() { show(10, 10); }

  void show(std::uint64_t a, std::uint64_t b) {
    seen.sources["a"] = {kCompared, LogSize{a}};
    seen.sources["b"] = {kCompared, LogSize{b}};
    seen.size = std::max({seen.size, LogSize{a}, LogSize{b}});
  }
  void signed_minutes_ago(std::int64_t minutes) {
    seen.signed_at = TimeMs{seen.clock.wall.value - minutes * kMinuteMs};
  }

  /// Runs a round, checks that its state survives a restart, and returns the raised alerts.
  std::string after(std::int64_t minutes) {
    seen.clock.wall.value += minutes * kMinuteMs;
    seen.clock.uptime_ms += minutes * kMinuteMs;
    state = assess_round(state, seen, policy);
    EXPECT_TRUE(save_monitor_state(folder.path() / "state", state));
    EXPECT_TRUE(*test::must(load_monitor_state(folder.path() / "state")) == state);
    std::string alerts;
    for (const auto& [id, message] : state.alerts)
      alerts.append(alerts.empty() ? "" : " ")
          .append(definition_of(id.kind).code)
          .append(id.subject.empty() ? "" : ":" + id.subject);
    return alerts;
  }

  test::TemporaryFolder folder;
  AlertPolicy policy{10 * kMinuteMs, 5 * kMinuteMs};
  RoundObservations seen{.clock = {TimeMs{1'800'000'000'000}, "boot", 0}, .epoch = Epoch{1}};
  MonitorState state;
};

TEST_F(Alerts, DefinitionsAreInOrderOfKinds) {
  for (const AlertDefinition& alert : kAlertDefinitions) EXPECT_EQ(&definition_of(alert.kind), &alert);
}

TEST_F(Alerts, LogIsFrozenFromOverdueBlockUntilItGrows) {
  EXPECT_EQ(after(0), "");
  EXPECT_EQ(after(15), "");
  signed_minutes_ago(0);  // Restarted validators cosign the same checkpoint again.
  EXPECT_EQ(after(1), "frozen");
  EXPECT_EQ(monitor_exit_code(state), ExitCode::kStalled);
  seen.sources["a"] = seen.sources["b"] = {kSilent};
  EXPECT_EQ(after(1), "frozen");
  show(11, 11);
  EXPECT_EQ(after(1), "");
}

TEST_F(Alerts, FirstRunUsesSignedTimeOnceEverySourceWasChecked) {
  signed_minutes_ago(16);
  seen.sources["b"] = {kPending};
  EXPECT_EQ(after(0), "");
  seen.sources["b"] = {kSilent};
  EXPECT_EQ(after(0), "frozen");
}

TEST_F(Alerts, SignedTimeInFutureDoesNotDelayAlert) {
  signed_minutes_ago(-1000);
  EXPECT_EQ(after(0), "");
  EXPECT_EQ(after(16), "frozen");
}

TEST_F(Alerts, ClockJumpsNeitherRaiseNorDelayAlert) {
  signed_minutes_ago(0);
  after(0);
  seen.clock.wall.value += 1000 * kMinuteMs;
  EXPECT_EQ(after(1), "");
  show(11, 11);
  EXPECT_EQ(after(1), "");
  seen.clock.wall.value -= 5000 * kMinuteMs;
  EXPECT_EQ(after(16), "frozen");
}

TEST_F(Alerts, DowntimeIsNoAlarmUnlessLogFrozeMeanwhile) {
  after(0);
  seen.sources["b"] = {kPending};
  EXPECT_EQ(after(1000), "");
  show(10, 110);
  signed_minutes_ago(3);
  EXPECT_EQ(after(0), "");
  show(120, 120);
  seen.clock.boot_id = "next boot";
  seen.clock.uptime_ms = -999 * kMinuteMs;
  signed_minutes_ago(-100);
  EXPECT_EQ(after(1000), "frozen");
}

TEST_F(Alerts, LostConnectionIsNotFrozenLog) {
  after(0);
  seen.sources["a"] = seen.sources["b"] = {kSilent};
  EXPECT_EQ(after(100), "");
  EXPECT_EQ(monitor_exit_code(state), ExitCode::kUnreachable);
  EXPECT_EQ(after(5), "silent:a silent:b");
  show(20, 20);
  EXPECT_EQ(after(1), "");
  EXPECT_EQ(monitor_exit_code(state), ExitCode::kOk);
}

TEST_F(Alerts, SourceThatIsAlwaysSlightlyBehindIsNoAlarm) {
  for (std::uint64_t minute = 0; minute < 20; ++minute) {
    show(20 + minute, 17 + minute);
    EXPECT_EQ(after(1), "");
  }
}

TEST_F(Alerts, SourceWithLongDelayHasOneLastingAlert) {
  for (std::uint64_t minute = 0; minute < 20; ++minute) {
    show(20 + minute, 12 + minute);
    EXPECT_EQ(after(1), minute < 5 ? "" : "behind:b");
  }
  EXPECT_EQ(monitor_exit_code(state), ExitCode::kPartlyDone);
  show(41, 40);
  EXPECT_EQ(after(1), "");
}

TEST_F(Alerts, AlternatingFaultsShareTimerAndEndWithSource) {
  seen.sources["b"] = {kInvalid};
  EXPECT_EQ(after(0), "");
  seen.sources["b"] = {kSilent};
  EXPECT_EQ(after(4), "");
  seen.sources["b"] = {kInvalid};
  EXPECT_EQ(after(1), "invalid:b");
  seen.sources["b"] = {kPending};
  EXPECT_EQ(after(1), "invalid:b");
  seen.sources.erase("b");
  EXPECT_EQ(after(1), "");
}

TEST_F(Alerts, ForkIsRaisedEvenIfEvidenceCannotBeSaved) {
  seen.sources["b"] = {kForked};
  EXPECT_EQ(after(0), "fork");
  seen.sources["b"] = {kSilent};
  EXPECT_EQ(after(1), "fork");
}

TEST_F(Alerts, RecoveryStaysUntilItsEpochIsAccepted) {
  seen.recoveries[Epoch{2}] = "recovery";
  EXPECT_EQ(after(0), "recovery");
  seen.recoveries.clear();
  policy.accepted_recoveries = {Epoch{1}, Epoch{3}};
  EXPECT_EQ(after(1), "recovery");
  seen.recoveries[Epoch{2}] = "recovery";
  policy.accepted_recoveries = {Epoch{2}};
  EXPECT_EQ(after(1), "");
}

TEST_F(Alerts, FailedAuditOutlastsRestartAndLostAccess) {
  seen.audit = {.mode = AuditObservation::Mode::kHashesOnly, .has_failed = true};
  EXPECT_EQ(after(0), "audit_failed");
  seen.audit = {};
  EXPECT_EQ(after(1), "audit_failed");
  seen.audit.mode = AuditObservation::Mode::kHashesOnly;
  EXPECT_EQ(after(1), "audit_failed");
  seen.audit = {.mode = AuditObservation::Mode::kAuditing, .size = seen.size};
  EXPECT_EQ(after(1), "");
}

TEST_F(Alerts, SilentSourcesDoNotCountAsLostAccess) {
  seen.audit = {.mode = AuditObservation::Mode::kHashesOnly, .has_audited_before = true};
  for (auto& [name, source] : seen.sources) source = {kSilent};
  after(0);
  EXPECT_THAT(after(60), testing::AllOf(testing::HasSubstr("silent"), testing::Not(testing::HasSubstr("audit"))));
}

TEST_F(Alerts, MetricsEscapeNamesOfSources) {
  seen.sources["c\"\\\n"] = {kSilent};
  after(0);
  after(5);
  const std::string text = format_monitor_metrics(state, seen);
  const std::string escaped = R"(kimberlite_monitor_alert{alert="silent",source="c\"\\\n"} 1)";
  EXPECT_THAT(text, testing::HasSubstr(escaped));
  EXPECT_THAT(text, testing::HasSubstr("kimberlite_monitor_alert{alert=\"fork\"} 0\n"));
  for (const MonitorMetric& metric : monitor_metrics())
    EXPECT_THAT(text, testing::HasSubstr(std::string("\n") + metric.name));
}

}  // namespace
}  // namespace kimberlite::cli
