// The monitor's Prometheus metrics, all of which are gauges. Thread-safe: pure.
#pragma once

#include <span>
#include <string>

#include "cli/monitor/alerts.h"

namespace kimberlite::cli {

struct MonitorMetric {
  const char* name{};
  const char* labels{};  ///< separated by commas
  const char* help{};
};

std::span<const MonitorMetric> monitor_metrics();
/// Returns the metrics in the Prometheus text format. `state` is the result of the round that observed `seen`.
std::string format_monitor_metrics(const MonitorState& state, const RoundObservations& seen);

}  // namespace kimberlite::cli
