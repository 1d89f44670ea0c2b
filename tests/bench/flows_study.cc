// Measures the tables `origin_flows` and `holdings` on a real node, and their effect on its blocks.
#include <absl/strings/str_cat.h>
#include <signal.h>

#include <array>
#include <boost/json.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <future>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "cli/nodes/http_get.h"
#include "proto/rules_features.h"
#include "tests/bench/load.h"
#include "tests/bench/mixed_trade.h"
#include "tests/bench/require.h"
#include "tests/bench/statistics.h"
#include "tests/bench/studies.h"
#include "tests/cluster/harness/process_stats.h"

namespace kimberlite::bench {
namespace {

constexpr std::int64_t kFlowsTimeoutMs = 120'000;
constexpr int kFlowsRepeats = 5;
constexpr double kFlowsPhaseSeconds = 2;
constexpr const char* kYearOfFlows = "/v1/origin_flows?year=2016&sums=origin";

void time_flow_queries(cli::HttpGet& http, const std::string& producer, ReportText& text) {
  const std::pair<const char*, std::string> queries[] = {
      {"the last year's flows, by origin (target: 2,000 ms)", kYearOfFlows},
      {"the last year's flows, all rows as CSV", "/v1/origin_flows?year=2016&format=csv"},
      {"ten years of one origin, by importer", "/v1/origin_flows?sums=importer&origin=" + producer},
      {"the holdings of the largest origin, by participant", "/v1/holdings?sums=participant&origin=" + producer},
      {"a page of an area's holdings in stock", "/v1/holdings?in_stock=1&area=" + producer + "-0"},
      {"a page of a licence's holdings", "/v1/holdings?licence=" + producer + "-0"}};
  text.line("\n| query over HTTP | median of %d (ms) | slowest (ms) | repeated (ms) | kB |\n|---|---:|---:|---:|---:|",
            kFlowsRepeats);
  for (const auto& [name, target] : queries) {
    std::vector<double> times;
    std::size_t bytes = 0;
    // A node keeps its last flows, so each run adds a different condition that all rows meet. The last is repeated.
    for (int run = 0; run <= kFlowsRepeats; ++run) {
      const std::string distinct =
          target.contains("flows") ? absl::StrCat("&year.from=", 2000 + std::min(run, kFlowsRepeats - 1)) : "";
      const auto start = std::chrono::steady_clock::now();
      bytes = value_or_throw(http.get(target + distinct)).size();
      times.push_back(seconds_since(start) * 1000);
    }
    const double repeated = times.back();
    times.pop_back();
    text.line("| %s | %.0f | %.0f | %.0f | %zu |", name, median(times), percentile(times, 1), repeated, bytes / 1000);
  }
}

struct BackgroundWork {
  const char* name;
  std::function<void()> step;
  std::vector<double> final_ms = {};
  std::vector<double> readable_ms = {};
};

/// Submits single certificates, from serial number `number` on. The kinds of background work take turns. A thread that
/// only spins shows how much of a delay any busy core causes.
void time_blocks_beside_flows(cluster::DaemonNetwork& network, const std::string& importer, std::uint64_t number,
                              ReportText& text) {
  const std::string code = network.codes().front();
  cli::HttpGet officer(network.address(code).http, kFlowsTimeoutMs);
  cli::HttpGet analyst(network.address(code).http, kFlowsTimeoutMs);
  std::array<BackgroundWork, 4> works{
      {{"nothing", [] { std::this_thread::sleep_for(std::chrono::milliseconds(50)); }},
       {"a thread that only spins", [] {}},
       {"queries of flows", [&] { value_or_throw(analyst.get(kYearOfFlows)); }},
       {"queries of holdings", [&] { value_or_throw(analyst.get("/v1/holdings?sums=&origin=" + code)); }}}};
  for (std::size_t phase = 0; phase < kFlowsRepeats * works.size(); ++phase) {
    BackgroundWork& work = works[phase % works.size()];
    auto running = std::async(std::launch::async, [&work, start = std::chrono::steady_clock::now()] {
      while (seconds_since(start) < kFlowsPhaseSeconds) work.step();
    });
    while (running.wait_for(std::chrono::milliseconds(20)) != std::future_status::ready) {
      const std::string envelope = network.issue(code, importer, number++);
      const auto start = std::chrono::steady_clock::now();
      const auto response = value_or_throw(network.client(code).submit(envelope, kFlowsTimeoutMs));
      require(response.outcome() == v1::OUTCOME_FINAL, "a certificate did not become final");
      work.final_ms.push_back(seconds_since(start) * 1000);
      value_or_throw(officer.get(absl::StrCat("/v1/tables?wait_for=", response.height())));
      work.readable_ms.push_back(seconds_since(start) * 1000);
    }
    running.get();
  }
  text.line(
      "\n| meanwhile | blocks | final: median (ms) | ratio | slowest | readable: median (ms) | ratio | slowest |");
  text.line("|---|---:|---:|---:|---:|---:|---:|---:|");
  for (const BackgroundWork& work : works)
    text.line("| %s | %zu | %.1f | %.2f | %.1f | %.1f | %.2f | %.1f |", work.name, work.final_ms.size(),
              median(work.final_ms), median(work.final_ms) / median(works[0].final_ms), percentile(work.final_ms, 1),
              median(work.readable_ms), median(work.readable_ms) / median(works[0].readable_ms),
              percentile(work.readable_ms, 1));
}

}  // namespace

bool study_flows(const FlowsStudy& study, ReportText& text) {
  cluster::DaemonNetwork network({.nodes = kMixedTradeParticipants, .voters = 1, .rules = kNewestRulesVersion});
  const std::string code = network.codes().front();
  std::vector<std::string> codes;
  for (const auto& participant : network.genesis().genesis->participants()) codes.push_back(participant.code());
  const auto start_node = [&] {
    network.start(code);
    cli::HttpGet probe(network.address(code).http, kFlowsTimeoutMs);
    return network.wait_all_ready(kFlowsTimeoutMs) &&
           cluster::wait_until(kFlowsTimeoutMs, [&] { return probe.get("/v1/tables").has_value(); });
  };
  if (!start_node()) return false;
  network.signal(code, SIGTERM);
  const auto start = std::chrono::steady_clock::now();
  const MixedTrade trade =
      write_mixed_trade(network.node_folder(code) / "data" / "tables" / "ledger.sqlite", codes, study.certificates);
  text.line("\n%zu certificates of ten years have %zu draws, and up to %zu re-exports on one path.", study.certificates,
            trade.draws, trade.depth);
  text.line("SQL wrote them into a single validator's tables in %.0f s. Its log and state do not have them.",
            seconds_since(start));
  if (!start_node()) return false;

  cli::HttpGet http(network.address(code).http, kFlowsTimeoutMs);
  time_flow_queries(http, codes.front(), text);
  const auto total = boost::json::parse(value_or_throw(http.get("/v1/origin_flows?year=2016&sums=")));
  require(total.at("rows").at(0).at("centicarats") == trade.last_year_centicarats,
          "the flows do not add up to the shipped weight");
  time_blocks_beside_flows(network, codes.back(), study.certificates, text);
  text.line("\nThe node's memory was at most %.0f MiB.",
            static_cast<double>(cluster::memory_of(network.pid(code)).resident_peak_bytes) / (1024 * 1024));
  return true;
}

}  // namespace kimberlite::bench
