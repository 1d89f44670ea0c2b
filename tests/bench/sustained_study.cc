// Measures the rate that four nodes sustain while their query tables stay current, and their memory afterwards.
#include <algorithm>
#include <chrono>
#include <functional>
#include <limits>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>

#include "node/tables/sqlite.h"
#include "tests/bench/costs.h"
#include "tests/bench/load.h"
#include "tests/bench/require.h"
#include "tests/bench/statistics.h"
#include "tests/bench/studies.h"

namespace kimberlite::bench {
namespace {

constexpr std::chrono::milliseconds kTablesPollInterval{10};
constexpr std::chrono::seconds kTablesStallMax{60};
constexpr std::chrono::seconds kSustainedRunMax{1'200};

/// Reads how many envelopes the nodes' query tables contain. It opens their files, because that causes the nodes no
/// work and is the same for every release.
class TableProgress {
 public:
  explicit TableProgress(const cluster::DaemonNetwork& network) {
    for (const std::string& code : network.codes()) {
      const auto file = network.node_folder(code) / "data" / "tables" / "ledger.sqlite";
      cluster::wait_until(std::chrono::milliseconds(kTablesStallMax).count(), [&] { return exists(file); });
      files_.push_back(value_or_throw(tables::Database::open(file, tables::Database::Mode::kRead)));
      // The log has one entry for each envelope, and one for each block.
      queries_.push_back(value_or_throw(files_.back().prepare("SELECT log_size - height FROM tables")));
    }
  }

  /// Blocks until every node's tables have `count` envelopes. Throws std::runtime_error if that takes too long.
  void wait_for(std::size_t count) {
    if (reached_ >= count) return;
    const auto deadline = std::chrono::steady_clock::now() + kTablesStallMax;
    while ((reached_ = fewest()) < count) {
      if (std::chrono::steady_clock::now() > deadline) throw std::runtime_error("the query tables stopped growing");
      std::this_thread::sleep_for(kTablesPollInterval);
    }
  }

 private:
  std::size_t fewest() {
    std::size_t count = std::numeric_limits<std::size_t>::max();
    for (tables::Statement& query : queries_) {
      count = std::min(count, value_or_throw(query.step()) ? static_cast<std::size_t>(query.number(0)) : 0);
      query.reset();
    }
    return count;
  }

  std::vector<tables::Database> files_;
  std::vector<tables::Statement> queries_;
  std::size_t reached_{};
};

struct SustainedRuns {
  std::vector<double> rates;
  std::vector<double> memories_mib;
};

double median_ratio(std::vector<double> values, const std::vector<double>& references) {
  std::ranges::transform(values, references, values.begin(), std::divides{});
  return median(values);
}

bool run_sustained(const SustainedStudy& study, const Daemon& daemon, SustainedRuns& runs, ReportText& text) {
  cluster::DaemonNetwork network({.nodes = 4, .daemon = daemon.path});
  network.start_all();
  if (!network.wait_all_ready()) {
    text.line("the network did not become ready:%s", network.describe().c_str());
    return false;
  }
  Load load(network, {.codes = {}, .timeout = kSustainedRunMax});
  const std::vector<std::string> envelopes = load.sign(study.events);
  TableProgress progress(network);
  const Costs before = costs_of(network);
  const auto start = std::chrono::steady_clock::now();
  const LoadResult result = load.closed_loop(envelopes, [&](std::size_t sent) {
    if (sent >= study.window) progress.wait_for(sent - study.window + 1);
  });
  progress.wait_for(result.final_count);
  const std::chrono::duration<double> taken = std::chrono::steady_clock::now() - start;
  const Costs spent = costs_of(network) - before;
  const auto events = static_cast<double>(result.final_count);
  runs.rates.push_back(events / taken.count());
  runs.memories_mib.push_back(mean_memory_mib(network));
  text.line("| %s | %.0f | %.0f | %.0f | %zu | %.0f | %.0f | %s |", daemon.name, runs.rates.back(), result.p50_ms,
            result.p99_ms, result.not_final_count, runs.memories_mib.back(), spent.processor_us / events,
            describe_threads(spent, events).c_str());
  return network.wait_equal(1);
}

}  // namespace

bool study_sustained(const SustainedStudy& study, const std::vector<Daemon>& daemons, ReportText& text) {
  text.line("\nFour nodes and %zu events, of which at most %zu are submitted and not yet in every node's tables.",
            study.events, study.window);
  text.line("The CPU time is that of all four nodes.\n");
  text.line("| daemon | events/s | p50 ms | p99 ms | not final | MiB per node | CPU us per event | by thread |");
  text.line("|---|---:|---:|---:|---:|---:|---:|---|");
  std::vector<SustainedRuns> runs(daemons.size());
  for (std::size_t round = 0; round < study.rounds; ++round)
    for (std::size_t turn = 0; turn < daemons.size(); ++turn) {
      // Every other round has the reverse order, so that a machine that speeds up or slows down favours no daemon.
      const std::size_t index = round % 2 == 0 ? turn : daemons.size() - 1 - turn;
      if (!run_sustained(study, daemons[index], runs[index], text)) return false;
    }
  text.line("");
  for (std::size_t index = 0; index < daemons.size(); ++index)
    text.line("Median of %s: %.0f events per second, %.0f MiB", daemons[index].name, median(runs[index].rates),
              median(runs[index].memories_mib));
  if (runs.size() > 1)
    text.line("Median ratio to the baseline in the same round: rate %.2f, memory %.2f",
              median_ratio(runs.front().rates, runs.back().rates),
              median_ratio(runs.front().memories_mib, runs.back().memories_mib));
  return true;
}

}  // namespace kimberlite::bench
