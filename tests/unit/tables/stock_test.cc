// Tests the queries with which the console pages through a large stock, searches it and adds it up.
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <string>

#include "node/tables/row_filter.h"
#include "tests/unit/tables/handmade_tables.h"

namespace kimberlite::tables {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

class StockTest : public HandmadeTablesTest {
 protected:
  StockTest() : HandmadeTablesTest("2008-07-01T00:00:00Z") {
    run("INSERT INTO participants (key) VALUES ('AE'), ('BW'), ('IN');"
        "INSERT INTO events (log_index, position, at) VALUES (0, 0, '2008-01-01');"
        "INSERT INTO lots (key, holder, origin, weight_centicarats, drawn_centicarats)"
        "  VALUES ('Open-1', 'IN', 'AO', 1000, 0);"
        "INSERT INTO certificates_origins VALUES ('AE-0000002', 0, 'AO'), ('AE-0000002', 1, 'BW');"
        "INSERT INTO certificates (key, exporter, importer, importer_trader, origin, received, received_centicarats,"
        "  drawn_centicarats, contest_at, state, issued) SELECT *, 'confirmed', '2008-01-01' "
        "FROM (VALUES ('BW-0000001', 'BW', 'IN', 'T-1', 'BW', '2008-03-01', 300, 100, NULL),"
        "  ('AE-0000002', 'AE', 'IN', 'T-2', NULL, '2008-02-01', 30, 0, '2008-04-01'),"
        "  ('BW-0000003', 'BW', 'AE', 'T-1', 'BW', '2008-02-15', 4, 0, NULL))");
  }

  static Lines rows_in(Database& database, const std::string& target, const access::Reader& reader) {
    const QueryResult result = open_rows_as(database, reader, parse_query(target).value()).value().page().value();
    Lines lines;
    for (const auto& row : result.rows)
      lines.push_back(absl::StrJoin(row, " ", [](std::string* line, const auto& cell) { *line += cell.text; }));
    return lines;
  }

  /// Returns the sources of India's lots that satisfy `conditions`, oldest first.
  Lines sources(const std::string& conditions) {
    const Query query = parse_query("stock?participant=IN&order=since&" + conditions).value();
    const QueryResult result = run_query(*database_, query).value();
    Lines found;
    for (const auto& row : result.rows) found.push_back(row.at(1).text);
    return found;
  }

  Lines totals(const std::string& conditions,
               const access::Reader& reader = {.scope = access::AccessScope::kEverything}) {
    Database database = Database::open(folder_.path() / "tables.sqlite", Database::Mode::kRead).value();
    EXPECT_TRUE(apply_row_filter(database, reader));
    return rows_in(database, "stock_totals?" + conditions, reader);
  }

  /// Returns the steps of SQLite's virtual machine that a query takes, which do not depend on the machine's speed.
  std::int64_t steps_of(const std::string& target) {
    Database database = Database::open(folder_.path() / "tables.sqlite", Database::Mode::kRead).value();
    EXPECT_THAT(rows_in(database, target, {.scope = access::AccessScope::kEverything}), testing::Not(IsEmpty()));
    Statement steps = database.prepare("SELECT nstep FROM sqlite_stmt WHERE sql LIKE '%OFFSET ?'").value();
    EXPECT_TRUE(steps.step().value());
    return steps.number(0);
  }
};

TEST_F(StockTest, IsSearchedByPartsOfNumbersAndByCodes) {
  EXPECT_THAT(sources("limit=10"), ElementsAre("Open-1", "AE-0000002", "BW-0000001"));
  EXPECT_THAT(sources("text=oPEN"), ElementsAre("Open-1"));
  EXPECT_THAT(sources("text=t-2"), ElementsAre("AE-0000002"));
  EXPECT_THAT(sources("text=,AO"), ElementsAre("Open-1", "AE-0000002"));
  EXPECT_THAT(sources("text=,AE"), ElementsAre("AE-0000002"));
  EXPECT_THAT(sources("text=open,T-1"), ElementsAre("Open-1", "BW-0000001"));
  EXPECT_THAT(sources("text=,BW&text=0001"), ElementsAre("BW-0000001"));
  EXPECT_THAT(sources("mined_in=BW"), ElementsAre("AE-0000002", "BW-0000001"));
  EXPECT_THAT(sources("sources=BW-0000001,BW-0000003,Open-1"), ElementsAre("Open-1", "BW-0000001"));
  EXPECT_THAT(sources("origins_within=BW,unknown"), ElementsAre("BW-0000001"));
  EXPECT_THAT(sources("origins_within=BW,AO"), ElementsAre("Open-1", "AE-0000002", "BW-0000001"));
  EXPECT_THAT(sources("not_from=BW,RU"), ElementsAre("Open-1"));
  for (const char* none : {"text=", "text=%25", "text=,T", "text='%22,%5C", "text=%ff%00x", "sources="})
    EXPECT_THAT(sources(none), IsEmpty()) << none;
}

TEST_F(StockTest, TotalsFollowDrawsAndMergers) {
  const std::string by_origin = "participant=IN&sums=origin";
  EXPECT_THAT(totals(by_origin), ElementsAre("AO 2 2 1030 30", "BW 2 2 230 30", "all 3 3 1230 30"));
  run("UPDATE lots SET drawn_centicarats = 1000;"
      "UPDATE certificates SET drawn_centicarats = 30 WHERE key = 'AE-0000002';"
      "UPDATE participants SET successor = 'IN' WHERE key = 'AE'");
  EXPECT_THAT(totals(by_origin), ElementsAre("BW 1 2 204 0", "all 1 2 204 0"));
  EXPECT_THAT(totals("participant=AE"), IsEmpty());
}

TEST_F(StockTest, AMergedParticipantThatReturnsTakesItsLotsBack) {
  run("UPDATE participants SET successor = 'BW' WHERE key = 'AE';"
      "UPDATE participants SET successor = 'IN' WHERE key = 'BW'");
  EXPECT_THAT(sources("source=BW-0000003"), ElementsAre("BW-0000003"));
  run("UPDATE participants SET successor = NULL WHERE key = 'AE'");
  EXPECT_THAT(sources("source=BW-0000003"), IsEmpty());
  EXPECT_THAT(totals("origin=all&sums=participant"), ElementsAre("AE 1 1 4 0", "IN 3 3 1230 30"));
}

TEST_F(StockTest, ATraderGetsTheTotalsOfItsOwnLots) {
  EXPECT_THAT(totals("origin=all", {.scope = access::AccessScope::kOwnParcels, .participant = "IN", .trader = "T-1"}),
              ElementsAre("IN all T-1 1 200 0"));
}

TEST_F(StockTest, APageOrATotalDoesNotReadTheOtherLots) {
  constexpr int kLots = 2'000;
  run(absl::StrCat("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ", kLots,
                   ") INSERT INTO stock_lots SELECT 'IN', 'L-' || i, 'BW', 'BW', '2007-01-01', 1, 'BW', 'exporter', 0, "
                   "'T-3', 0, '2007-01-01', NULL, 0, 0, NULL FROM n"));
  for (const char* target :
       {"stock?participant=IN&order=since&limit=6", "stock?participant=IN&owner=T-1&order=since&limit=6",
        "stock?participant=IN&text=,BW&order=since&limit=6", "stock?participant=IN&source=L-999",
        "stock?participant=IN&owner=T-3&source=L-999", "stock?participant=IN&sources=L-999,L-998",
        "stock_totals?participant=IN&sums=origin", "stock_balances?participant=IN",
        "stock?participant=IN&origins_within=BW&frozen=0&order=received_date&limit=6",
        "stock?participant=IN&origins_within=AO&order=received_date&limit=6",
        "stock?participant=IN&owner=T-1&origins_within=BW&order=received_date&limit=6",
        "stock?participant=IN&owner=T-3&not_from=&order=received_date&limit=6",
        "stock?participant=IN&vouched_by=opening_stock&order=source"})
    EXPECT_LT(steps_of(target), kLots) << target;
  EXPECT_GT(steps_of("stock?participant=IN&sums="), kLots);
}

}  // namespace
}  // namespace kimberlite::tables
