#include "cli/commands/watch_alerts.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "cli/home/wallet.h"
#include "cli/nodes/stale_warning.h"
#include "cli/nodes/table_queries.h"
#include "node/tables/anomaly_figures.h"
#include "proto/base/formats.h"
#include "proto/base/printable.h"

namespace kimberlite::cli {
namespace {

using Clock = std::chrono::steady_clock;

/// Minimum pause between polling rounds. After a slow round the pause is longer, so that the polling uses at most a
/// tenth of the node's time.
constexpr std::chrono::seconds kPause{2};
constexpr int kPauseFactor = 9;
/// Returns a key that identifies an alert across polls. The key omits the columns `value` and `detail`, which keep
/// changing. For the indicators A10 (gaps in certificate numbers), A20 (round trips) and A47 (declared lots) it
/// includes `detail`, because their alerts differ in nothing else.
std::string alert_identity(const tables::QueryResult& result, std::size_t row, const std::string& indicator) {
  const bool by_detail = indicator == "A10" || indicator == "A20" || indicator == "A47";
  std::string all;
  for (std::size_t column = 0; column < result.columns.size(); ++column) {
    const std::string& name = result.columns[column];
    if (name != "value" && (name != "detail" || by_detail)) all += result.rows[row][column].text + "|";
  }
  return all;
}

std::string format_alert(const Context& context, const tables::QueryResult& result, std::size_t row) {
  if (context.options.json) {
    tables::QueryResult one{.columns = result.columns, .rows = {result.rows[row]}};
    return tables::to_json_lines(one).front();
  }
  std::string line;
  for (const tables::QueryResult::Cell& cell : result.rows[row])
    line += (line.empty() ? "" : "  ") + printable(cell.text);
  return line;
}

/// A query that is polled for alerts.
struct AlertQuery {
  std::string name;
  tables::Query query;
};

/// Returns the queries to poll: one for each anomaly indicator, and one for each participant with keys in the home
/// folder. A participant's query lists what its root key has signed, so that a stolen key is noticed.
std::vector<AlertQuery> alert_queries(const Context& context, const tables::QueryResult& indicators) {
  std::vector<AlertQuery> queries;
  for (const auto& indicator : indicators.rows) {
    const std::string& name = indicator.front().text;
    queries.push_back({name, {.table = "anomalies", .conditions = {{"indicator", name}}}});
  }
  for (const std::string& party : Wallet(std::filesystem::path(context.options.home) / "keys").parties())
    if (is_participant_code(party))
      queries.push_back({"root key of " + party, {.table = "root_key_uses", .conditions = {{"participant", party}}}});
  return queries;
}

}  // namespace

CommandResult watch_alerts(const Context& context, std::uint64_t count) {
  auto indicators = query_tables(context, {.table = "indicators"});
  // A node that has just started builds its tables before it can serve queries.
  while (!indicators && tables_are_building(indicators.error())) {
    context.err << "interrupted: " << printable(indicators.error().to_string()) << '\n';
    std::this_thread::sleep_for(kPause);
    indicators = query_tables(context, {.table = "indicators"});
  }
  TRY(indicators);
  const std::vector<AlertQuery> queries = alert_queries(context, *indicators);
  std::set<std::string> seen;           // identities of the alerts seen so far
  std::set<std::string> polled_before;  // queries polled at least once; the first poll raises no alerts
  std::string stale_reason;
  for (std::uint64_t printed = 0;;) {
    const auto begin = Clock::now();
    for (const auto& [name, query] : queries) {
      const auto found = query_all_rows(context, query);
      const bool can_continue =
          found || (found.error().reason != Reason::NOT_A_PARTICIPANT && found.error().reason != Reason::PASS_REFUSED);
      if (!can_continue) return context.report(found.error());
      if (!found) {
        context.err << "interrupted: " << printable(found.error().to_string()) << '\n';
        continue;
      }
      if (found->stale_reason != stale_reason) warn_if_stale(context, stale_reason = found->stale_reason);
      const bool is_later_poll = !polled_before.insert(name).second;
      const tables::QueryResult plain = tables::without_anomaly_figures(*found);
      for (std::size_t row = 0; row < found->rows.size(); ++row) {
        if (!seen.insert(alert_identity(plain, row, name)).second || !is_later_poll) continue;
        context.out << format_alert(context, context.options.json ? *found : plain, row) << '\n' << std::flush;
        if (!context.out.good() || ++printed == count) return ExitCode::kOk;
      }
    }
    std::this_thread::sleep_for(std::max<Clock::duration>(kPause, kPauseFactor * (Clock::now() - begin)));
  }
}

}  // namespace kimberlite::cli
