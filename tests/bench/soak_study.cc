// Runs a sustained load and checks the nodes for resource leaks.
#include <algorithm>
#include <cstdint>
#include <vector>

#include "tests/bench/load.h"
#include "tests/bench/soak_checker.h"
#include "tests/bench/studies.h"
#include "tests/cluster/harness/process_stats.h"

namespace kimberlite::bench {
namespace {

constexpr std::int64_t kStartMs = 60'000;
constexpr double kMinuteSeconds = 60;
constexpr double kMebibyte = 1 << 20;
constexpr std::size_t kRows = 20;

ResourceUsage resource_usage_of(const cluster::DaemonNetwork& network, double minute) {
  ResourceUsage held{.minute = minute};
  const auto nodes = static_cast<double>(network.codes().size());
  for (const auto& code : network.codes()) {
    const auto memory = cluster::memory_of(network.pid(code));
    held.resident_mib += static_cast<double>(memory.resident_bytes) / kMebibyte / nodes;
    held.folder_mib += static_cast<double>(cluster::folder_bytes(network.node_folder(code))) / kMebibyte / nodes;
    const std::uint64_t open = cluster::open_files(network.pid(code), network.node_folder(code));
    held.descriptors = std::max(held.descriptors, open);
  }
  return held;
}

}  // namespace

bool study_soak(const SoakStudy& study, ReportText& text) {
  cluster::DaemonNetwork network({.nodes = 4});
  network.start_all();
  if (!network.wait_all_ready(kStartMs)) return false;
  Load load(network, {.codes = {}, .events = study.events});
  std::vector<ResourceUsage> rows;
  std::size_t finals = 0;
  std::size_t others = 0;
  text.line("\n| minute | events final | envelopes not final | p99 ms | resident MiB | folder MiB | descriptors |");
  text.line("|---:|---:|---:|---:|---:|---:|---:|");
  for (std::size_t minute = 1; minute <= study.minutes; ++minute) {
    const auto result = load.open_loop(study.rate, kMinuteSeconds);
    finals += result.final_count;
    others += result.not_final_count;
    const auto held = rows.emplace_back(resource_usage_of(network, static_cast<double>(minute)));
    if (minute * kRows / study.minutes == (minute - 1) * kRows / study.minutes) continue;
    text.line("| %zu | %zu | %zu | %.0f | %.1f | %.1f | %llu |", minute, finals * study.events, others, result.p99_ms,
              held.resident_mib, held.folder_mib, static_cast<unsigned long long>(held.descriptors));
  }
  const MemoryTrend trend = memory_trend(rows);
  text.line("memory of a node over the second half: %+.1f %% a day, give or take %.1f; at most %.0f",
            trend.percent_a_day, trend.uncertainty, kMemoryPercentADayMax);
  const auto growing = find_resource_growth(rows);
  for (const auto& sentence : growing) text.line("BROKEN: %s", sentence.c_str());
  if (rows.back().minute < kCheckedMinutesMin)
    text.line("growth was not checked: caches fill first, so the check needs a run of %.0f minutes",
              kCheckedMinutesMin);
  const bool equal = network.wait_equal(1);
  text.line("all nodes end with the same log and state: %s", equal ? "yes" : "NO");
  return equal && others == 0 && growing.empty();
}

}  // namespace kimberlite::bench
