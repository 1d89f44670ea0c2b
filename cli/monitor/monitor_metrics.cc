#include "cli/monitor/monitor_metrics.h"

#include <prometheus/client_metric.h>
#include <prometheus/metric_family.h>
#include <prometheus/text_serializer.h>

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "proto/base/assert.h"

namespace kimberlite::cli {
namespace {

constexpr auto kMonitorMetrics = std::to_array<MonitorMetric>({
    {"kimberlite_monitor_alert", "alert,source",
     "1 while this alert is raised, otherwise 0. Only silent, behind and invalid have a source."},
    {"kimberlite_monitor_last_round_timestamp_seconds", "",
     "Time of the last round of checks, in seconds since 1970. If it is old, the monitor is not running."},
    {"kimberlite_monitor_log_size", "", "Number of entries in the longest log that the monitor has seen."},
    {"kimberlite_monitor_log_unchanged_seconds", "", "Time since that log last grew."},
    {"kimberlite_monitor_epoch", "", "Number of the newest epoch, which rises with each change of validators."},
    {"kimberlite_monitor_auditing", "", "1 if the monitor audits new blocks, or 0 if it only compares hashes."},
    {"kimberlite_monitor_audited_size", "",
     "Number of log entries that have passed the audit. After a start, it is 0 until the audit has caught up."},
    {"kimberlite_monitor_source_up", "source", "1 if this node or mirror passed its last check, otherwise 0."},
    {"kimberlite_monitor_source_log_size", "source", "Number of log entries that it had when it last passed a check."},
});

}  // namespace

std::span<const MonitorMetric> monitor_metrics() {
  return kMonitorMetrics;
}

std::string format_monitor_metrics(const MonitorState& state, const RoundObservations& seen) {
  std::vector<prometheus::MetricFamily> families;
  families.reserve(kMonitorMetrics.size());
  for (const MonitorMetric& metric : kMonitorMetrics)
    families.push_back({metric.name, metric.help, prometheus::MetricType::Gauge, {}});
  const auto add = [&](const std::string& name, auto value, std::vector<prometheus::ClientMetric::Label> labels = {}) {
    const auto family = std::ranges::find(families, "kimberlite_monitor_" + name, &prometheus::MetricFamily::name);
    KIMBERLITE_ASSERT(family != families.end(), "every metric has a definition");
    prometheus::ClientMetric& sample = family->metric.emplace_back();
    sample.label = std::move(labels);
    sample.gauge.value = static_cast<double>(value);
  };
  for (const AlertDefinition& alert : kAlertDefinitions) {
    const prometheus::ClientMetric::Label code{"alert", std::string(alert.code)};
    if (alert.is_about_source) {
      for (const auto& [name, source] : state.sources)
        add("alert", state.alerts.contains({alert.kind, name}), {code, {"source", name}});
    } else {
      const auto has_kind = [&](const auto& raised) { return raised.first.kind == alert.kind; };
      add("alert", std::ranges::any_of(state.alerts, has_kind), {code});
    }
  }
  add("last_round_timestamp_seconds", static_cast<double>(seen.clock.wall.value) / 1000);
  add("log_size", state.size.value);
  add("log_unchanged_seconds", state.unchanged_ms() / 1000);
  add("epoch", state.epoch.value);
  add("auditing", seen.audit.mode == AuditObservation::Mode::kAuditing);
  add("audited_size", seen.audit.size.value);
  for (const auto& [name, source] : state.sources) {
    const prometheus::ClientMetric::Label label{"source", name};
    add("source_up", source.is_up(), {label});
    add("source_log_size", source.size.value, {label});
  }
  return prometheus::TextSerializer().Serialize(families);
}

}  // namespace kimberlite::cli
