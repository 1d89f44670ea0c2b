// Measures how the work of daily pages and of each anomaly indicator grows with the ledger, on the trade of the study
// `flows`. It runs the queries without a node, and the ledger has no open shipments and no corrections.
#include <absl/strings/str_cat.h>

#include <cstddef>
#include <cstdint>
#include <ctime>
#include <filesystem>
#include <string>
#include <vector>

#include "node/ledger/genesis_state.h"
#include "node/tables/ledger_tables.h"
#include "node/tables/rows.h"
#include "proto/base/civil_time.h"
#include "proto/rules_features.h"
#include "tests/bench/mixed_trade.h"
#include "tests/bench/require.h"
#include "tests/bench/statistics.h"
#include "tests/bench/studies.h"
#include "tests/unit/tables/step_counter.h"
#include "tests/world/genesis.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::bench {
namespace {

constexpr int kGrowthRepeats = 3;

/// Writes ten years of trade among the participants AA, AB and so on. AA is the largest producer, and AV is a hub.
void write_growing_ledger(const std::filesystem::path& file, std::size_t certificates) {
  constexpr std::size_t kLetters = 26;
  std::vector<std::string> codes(kMixedTradeParticipants);
  for (std::size_t index = 0; index < codes.size(); ++index)
    codes[index] = {static_cast<char>('A' + index / kLetters), static_cast<char>('A' + index % kLetters)};
  v1::Genesis genesis = test::network_of(codes);
  genesis.set_rules(kNewestRulesVersion);
  {
    auto made = value_or_throw(tables::LedgerTables::open(file, Digest()));
    const TimeMs end = parse_time("2016-12-31T12:00:00Z").value();
    require(made.add_genesis(ledger::genesis_state(test::document_of(genesis)), end) && made.finish_writing(),
            "the genesis state could not be written");
  }
  write_mixed_trade(file, codes, certificates);
}

std::vector<std::string> growth_queries(tables::Database& database) {
  const std::string year = "&period.from=2016&period.to=2016Q4";
  std::vector<std::string> targets{"today?participant=AV&order=due",
                                   "work_queue?participant=AV",
                                   "certificates?exporter=AV&order=-issued",
                                   "stock?participant=AV&order=since",
                                   "stock_balances?participant=AV",
                                   "stock_balances?participant=AV&sums=",
                                   "check?number=AV-0000001",
                                   "anomalies?party=AV",
                                   "anomalies?party=AV&sums=" + year,  // A count needs every row.
                                   "anomalies?party=AA&sums=" + year,
                                   "anomalies?party=AV&limit=1000&indicator=A20" + year};
  auto indicators = value_or_throw(database.prepare("SELECT indicator FROM indicators WHERE not_here IS NULL"));
  while (value_or_throw(indicators.step()))
    targets.push_back("anomalies?party=AV&limit=1000&indicator=" + indicators.text(0));
  return targets;
}

struct QueryWork {
  std::string target;
  double cpu_ms{};
  std::int64_t steps{};
  std::string outcome = {};  ///< The number of rows, or the error.
  bool has_failed{};
};

std::vector<QueryWork> measure_growth_queries(const std::filesystem::path& file) {
  tables::StepCounter counter;
  tables::Database database = value_or_throw(counter.open(file));
  std::vector<QueryWork> all;
  for (const std::string& target : growth_queries(database)) {
    QueryWork work{target};
    std::vector<double> times;
    for (int run = 0; run < kGrowthRepeats && !work.has_failed; ++run) {
      const std::clock_t start = std::clock();
      const auto result = tables::run_query(database, value_or_throw(tables::parse_query(target)));
      times.push_back(1000.0 * static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC);
      work.steps = counter.take();
      work.outcome = result ? std::to_string(result->rows.size()) : result.error().to_string();
      work.has_failed = !result;
    }
    work.cpu_ms = median(times);
    all.push_back(work);
  }
  return all;
}

}  // namespace

bool study_growth(const GrowthStudy& study, ReportText& text) {
  const test::TemporaryFolder temporary;
  const std::filesystem::path folder = study.folder.empty() ? temporary.path() : std::filesystem::path(study.folder);
  std::vector<QueryWork> first;
  bool has_failure = false;
  for (const std::size_t certificates : study.certificates) {
    const std::filesystem::path file = folder / absl::StrCat(certificates, ".sqlite");
    if (!std::filesystem::exists(file)) write_growing_ledger(file, certificates);
    const std::vector<QueryWork> all = measure_growth_queries(file);
    if (first.empty()) first = all;
    text.line("\n| %zu certificates | rows | CPU, median of %d (ms) | growth | SQLite's steps | growth |", certificates,
              kGrowthRepeats);
    text.line("|---|---:|---:|---:|---:|---:|");
    for (std::size_t index = 0; index < all.size(); ++index) {
      const QueryWork& work = all[index];
      const auto steps = static_cast<double>(work.steps);
      text.line("| %s | %s | %.1f | %.1f | %.0f | %.1f |", work.target.c_str(), work.outcome.c_str(), work.cpu_ms,
                work.cpu_ms / first.at(index).cpu_ms, steps, steps / static_cast<double>(first.at(index).steps));
      has_failure = has_failure || work.has_failed;
    }
  }
  return !has_failure;
}

}  // namespace kimberlite::bench
