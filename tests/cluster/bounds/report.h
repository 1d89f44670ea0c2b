// Formats the results of a run as Markdown. All functions are pure.
#pragma once

#include <string>
#include <vector>

#include "tests/cluster/bounds/limits.h"
#include "tests/cluster/bounds/sample_checker.h"

namespace kimberlite::bounds {

struct Report {
  std::string command;  ///< The command line that produced this report.
  std::size_t nodes{};
  std::size_t byzantine_count{};
  double rate{};         ///< Envelopes per second offered by all clients.
  double seconds_max{};  ///< Time limit of a flood.
  Thresholds thresholds;
  std::vector<BoundLine> lines;
  std::vector<Sample> samples;
};

/// Returns all threshold violations, each prefixed with its attack's name.
std::vector<std::string> violations(const Report& report);
std::string format_report(const Report& report);

}  // namespace kimberlite::bounds
