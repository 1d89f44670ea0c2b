// Tests that the work for the table queries of the explorer and the front page does not grow with the log.
// `kimberlite-bench years` times the same queries on a large ledger.
#include <gtest/gtest.h>

#include <cstdint>
#include <string>

#include "node/tables/row_filter.h"
#include "tests/unit/tables/year_tables.h"

namespace kimberlite::tables {
namespace {

/// The sample year's tables as one kind of reader sees them.
class ExplorerQueries : public testing::TestWithParam<access::AccessScope> {
 protected:
  ExplorerQueries() { EXPECT_TRUE(apply_row_filter(database_, reader_)); }

  std::int64_t number_from(const std::string& sql) {
    Statement statement = database_.prepare(sql).value();
    EXPECT_TRUE(statement.step().value()) << sql;
    return statement.number(0);
  }

  /// Returns the number of instructions that SQLite executes for the first page of a query. Reading a row takes at
  /// least one, so fewer instructions than a table has rows prove that the table was not scanned.
  std::int64_t instructions_for(const std::string& target) {
    // The connection caches compiled statements, whose counters only grow.
    const std::string executed = "SELECT total(nstep) FROM sqlite_stmt WHERE sql LIKE '% LIMIT ? OFFSET ?'";
    const std::int64_t before = number_from(executed);
    Rows rows = open_rows_as(database_, reader_, parse_query(target).value()).value();
    EXPECT_FALSE(rows.page().value().rows.empty()) << target;
    return number_from(executed) - before;
  }

  access::Reader reader_{GetParam()};
  Database database_ = Database::open(test::year_tables(), Database::Mode::kRead).value();
};

TEST_P(ExplorerQueries, EventsAreFoundWithoutAScan) {
  const std::int64_t events = number_from("SELECT count(*) FROM main.events");
  const std::int64_t issues = number_from("SELECT count(*) FROM main.event_cert_issue");
  const std::string last = std::to_string(number_from("SELECT max(log_index) FROM main.events"));
  const std::string middle = std::to_string(number_from(
      "SELECT log_index FROM main.event_cert_issue ORDER BY log_index LIMIT 1 OFFSET " + std::to_string(issues / 2)));
  for (const std::string& target : {"events?log_index.from=0&log_index.to=" + last + "&order=-log_index&limit=7",
                                    "events?log_index.from=0&log_index.to=" + middle + "&order=-log_index&limit=7",
                                    "events?log_index.to=" + middle + "&order=-log_index&limit=1",
                                    "events?log_index.from=" + middle + "&order=log_index&limit=1",
                                    "events?log_index=" + middle + "&order=position&limit=25"})
    EXPECT_LT(instructions_for(target), events) << target;
  const std::string fields = "?position.from=0&position.to=24&log_index=" + middle;
  for (const std::string table : {"event_cert_issue", "event_cert_issue_hs"})
    EXPECT_LT(instructions_for(table + fields), issues) << table;
  EXPECT_GT(instructions_for("events?order=-envelope_id&limit=1"), events) << "the count must reveal a scan";
}

TEST_P(ExplorerQueries, TotalsReadOnlyTheRunningSums) {
  Statement plan = database_.prepare("EXPLAIN QUERY PLAN SELECT * FROM latest_totals").value();
  int searches = 0;
  while (plan.step().value()) {
    const std::string step = plan.text(3);
    if (step.starts_with("SEARCH")) {
      ++searches;
      EXPECT_TRUE(step.contains("PRIMARY KEY (what=?")) << step;
    } else if (step.starts_with("SCAN")) {
      EXPECT_TRUE(step == "SCAN tables" || step == "SCAN latest" || step.contains("subquery")) << step;
    }
  }
  EXPECT_GT(searches, 0);
}

// The first scope is that of participants, and of everybody on a public network. The second is that of observers.
INSTANTIATE_TEST_SUITE_P(Readers, ExplorerQueries,
                         testing::Values(access::AccessScope::kEverything, access::AccessScope::kWithoutDollars));

}  // namespace
}  // namespace kimberlite::tables
