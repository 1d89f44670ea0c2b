// Tests the periods for which the statistics count trade, and that they tell unknown figures from zeros.
#include <absl/strings/str_cat.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "node/tables/csv.h"
#include "node/tables/query.h"
#include "tests/unit/tables/handmade_tables.h"

namespace kimberlite::tables {
namespace {

using testing::ElementsAre;

/// The ledger begins in 2007 with the producer BW and the trading centre EC. The producer LR is admitted in May 2008.
class StatisticsTest : public HandmadeTablesTest {
 protected:
  StatisticsTest() : HandmadeTablesTest("2009-06-01T00:00:00Z") {
    run("UPDATE network SET began = '2007-01-01T00:00:00Z', log_readers = 'public';"
        "INSERT INTO participants (key, code, role, admitted) VALUES ('BW', 'BW', 'producer', NULL), "
        "('EC', 'EC', 'trader', '2003-01-01T00:00:00Z'), ('LR', 'LR', 'producer', '2008-05-04T00:00:00Z')");
  }

  /// Enters a shipment of 100 centicarats and 1,000 cents from BW to EC. Returns its number.
  std::string shipment(const std::string& day, const std::string& entered) {
    std::string number = absl::StrCat("BW-", 1'000'000 + ++last_);
    run(absl::StrCat("INSERT INTO certificates_hs VALUES ('", number, "', 0, '710231', 100, 1000);",
                     "INSERT INTO certificates (key, state, exporter, importer, basis, issued, ship_date, shipped, "
                     "weight_centicarats, value_cents) VALUES ('",
                     number, "', 'shipped', 'BW', 'EC', 'production', '", entered, "', nullif('", day, "', ''), '",
                     entered, "', 100, 1000)"));
    return number;
  }
  void receipt(const std::string& number, const std::string& day, const std::string& entered) {
    run(absl::StrCat("UPDATE certificates SET state = 'confirmed', received_centicarats = 100, ",
                     "received_value_cents = 1000, receipt_date = '", day, "', received = '", entered,
                     "' WHERE key = '", number, "'"));
  }
  void report_production(const std::string& participant, const std::string& period) {
    run(absl::StrCat("INSERT INTO statistics (key, participant, period, version, produced_centicarats, ",
                     "produced_value_cents) VALUES ('", participant, "-", period, "', '", participant, "', '", period,
                     "', 1, 500, 5000)"));
  }
  /// Reports two exports of BW, and no imports.
  void report_trade(const std::string& period) {
    run(absl::StrCat("INSERT INTO statistics (key, participant, period, version, exported_certificates, ",
                     "exported_centicarats, exported_value_cents, imported_certificates, imported_centicarats, ",
                     "imported_value_cents) VALUES ('BW-", period, "', 'BW', '", period,
                     "', 1, 2, 200, 2000, 0, 0, 0)"));
  }

  /// Returns the rows of an SQL query, with the cells separated by commas. NULL is an empty cell.
  Lines table(const std::string& sql) {
    Statement statement = database_->prepare(sql).value();
    Lines all;
    while (statement.step().value()) {
      std::string& row = all.emplace_back(statement.text(0));
      for (int column = 1; column < statement.columns(); ++column) absl::StrAppend(&row, ",", statement.text(column));
    }
    return all;
  }
  Lines summary(const std::string& year) { return table("SELECT * FROM summary WHERE year = '" + year + "'"); }
  QueryResult result_of(const std::string& target) {
    return run_query(*database_, parse_query(target).value()).value();
  }

  int last_{};
};

TEST_F(StatisticsTest, TradeBeforeTheLedgerIsUnknown) {
  report_production("BW", "2005");
  EXPECT_THAT(summary("2005"), ElementsAre("2005,BW,500,5000,,,,,,,trade,", "2005,all,500,5000,,,,,,,trade,"));
  EXPECT_THAT(table("SELECT item, centicarats, note FROM yearbook WHERE participant = 'BW'"),
              ElementsAre("Mined, as reported,500,", "Exported,,not known", "Imported,,not known"));
  const QueryResult result = result_of("summary?participant=BW");
  EXPECT_THAT(to_json_lines(result),
              ElementsAre(R"({"year":"2005","participant":"BW","mined_centicarats":500,"mined_cents":5000,)"
                          R"("incomplete":"trade"})"));
  EXPECT_THAT(to_csv(result), testing::HasSubstr(",,,,,,,trade"));
  EXPECT_THAT(to_json_lines(result_of("summary?participant=BW&sums=")),
              ElementsAre(R"({"rows":1,"mined_centicarats":500,"mined_cents":5000})"));
}

TEST_F(StatisticsTest, AYearOnTheLedgerWithoutTradeIsZero) {
  for (const char* period : {"2007H1", "2007H2"}) report_production("BW", period);
  EXPECT_THAT(summary("2007"), ElementsAre("2007,BW,1000,10000,0,0,0,0,0,0,,", "2007,all,1000,10000,0,0,0,0,0,0,,"));
}

TEST_F(StatisticsTest, TradeBeforeTheAdmissionIsUnknown) {
  for (const char* period : {"2007", "2008H2"}) report_production("LR", period);
  EXPECT_THAT(table("SELECT year, exports, incomplete FROM summary WHERE participant = 'LR'"),
              ElementsAre("2007,,trade", "2008,0,production"));
  run("INSERT INTO participants_past (key, entry, \"to\") VALUES ('LR', 0, '2007-12-01T00:00:00Z')");
  EXPECT_THAT(table("SELECT exports FROM summary WHERE participant = 'LR' AND year = '2007'"), ElementsAre("0"))
      << "a participant that returns was on the ledger before";
}

TEST_F(StatisticsTest, ProductionWithoutAReportIsUnknownUnlessThereAreNoMines) {
  receipt(shipment("", "2008-02-01"), "2008-02-03", "2008-02-03");
  EXPECT_THAT(summary("2008"), ElementsAre("2008,BW,,,1,100,1000,0,0,0,production,", "2008,EC,0,0,0,0,0,1,100,1000,,",
                                           "2008,all,,,1,100,1000,1,100,1000,production,"));
  for (const char* period : {"2008H1", "2008H2"}) report_production("BW", period);
  EXPECT_THAT(table("SELECT participant, mined_centicarats, incomplete FROM summary"),
              ElementsAre("BW,1000,", "EC,0,", "all,1000,production"))
      << "LR has not reported";
}

TEST_F(StatisticsTest, ProductionWithoutAValueHasNoDollars) {
  for (const char* period : {"2007H1", "2007H2"}) report_production("BW", period);
  report_production("LR", "2007");
  run("UPDATE statistics SET produced_value_cents = 0 WHERE key = 'BW-2007H2';"
      "INSERT INTO events (log_index, position, at, party) SELECT row_number() OVER (ORDER BY key), 0, '2008-02-01', "
      "participant FROM statistics;"
      "INSERT INTO event_stats_production (log_index, position, period, weight_centicarats, value_cents) "
      "SELECT row_number() OVER (ORDER BY key), 0, period, produced_centicarats, produced_value_cents FROM statistics");
  EXPECT_THAT(table("SELECT participant, mined_centicarats, mined_cents FROM summary"),
              ElementsAre("BW,1000,", "LR,500,5000", "all,1500,"));
  EXPECT_THAT(table("SELECT participant, mined_centicarats, mined_cents, mined_status FROM published"),
              ElementsAre("BW,1000,,", "LR,500,5000,reported"));
}

TEST_F(StatisticsTest, LatestTotalsCoverTheLatestYearAndAllGoodsInTransit) {
  const std::string query = "SELECT * FROM latest_totals";
  EXPECT_THAT(table(query), ElementsAre("2009,0,0,0,0,0,0"));
  receipt(shipment("", "2007-03-01"), "2007-03-05", "2007-03-05");
  const std::string late = shipment("", "2007-12-28");
  shipment("", "2007-12-29");
  EXPECT_THAT(table(query), ElementsAre("2007,3,300,2,200,1,100"));
  receipt(late, "2008-01-03", "2008-01-03");
  EXPECT_THAT(table(query), ElementsAre("2008,0,0,1,100,1,100"));
  run("UPDATE certificates SET state = 'replaced' WHERE key = '" + shipment("", "2008-02-01") + "'");
  shipment("", "2008-02-02");
  EXPECT_THAT(table(query), ElementsAre("2008,1,100,2,200,1,100"));
  run("UPDATE certificates SET state = 'voided' WHERE key = '" + shipment("", "2008-02-03") + "'");
  EXPECT_THAT(table(query), ElementsAre("2008,2,100,2,200,1,100"));
}

TEST_F(StatisticsTest, ReportsSupplyTheTradeBeforeTheLedger) {
  run("UPDATE network SET began = '2007-07-01T00:00:00Z'");
  shipment("2007-06-20", "2007-07-02");
  shipment("", "2007-08-01");
  report_production("BW", "2007");
  report_trade("2007Q3");
  const std::string query = "SELECT exports, exported_centicarats, incomplete FROM summary WHERE participant = 'BW'";
  EXPECT_THAT(table(query), ElementsAre("2,200,trade"));
  report_trade("2007Q2");
  EXPECT_THAT(table(query), ElementsAre("3,300,trade")) << "the report includes the late entry";
  report_trade("2007Q1");
  EXPECT_THAT(table(query), ElementsAre("5,500,"));
}

TEST_F(StatisticsTest, AReportIsComparedOnlyWithQuartersOnTheLedger) {
  shipment("2006-12-20", "2007-01-02");
  shipment("", "2007-05-01");
  for (const char* period : {"2006Q4", "2007Q1", "2007Q2"}) report_trade(period);
  EXPECT_THAT(table("SELECT period, what, reported, ledger FROM reported WHERE what LIKE '%carats' ORDER BY 1, 2"),
              ElementsAre("2006Q4,export_carats,200,", "2006Q4,import_carats,0,", "2007Q1,export_carats,200,0",
                          "2007Q1,import_carats,0,0", "2007Q2,export_carats,200,100", "2007Q2,import_carats,0,0"));
  EXPECT_THAT(table("SELECT DISTINCT period FROM a03"), ElementsAre("2007Q2"));
  EXPECT_THAT(table("SELECT quarter, export_certs, import_certs, import_centicarats, import_cents FROM trade"),
              ElementsAre("2006Q4,1,,,", "2007Q2,1,0,0,0"));
}

TEST_F(StatisticsTest, NoReportIsLateForAQuarterBeforeTheAdmission) {
  run("UPDATE tables SET clock = '2008-10-01T00:00:00Z';"
      "INSERT INTO events (log_index, position, at) VALUES (0, 0, '2007-01-01T00:00:00Z');"
      "INSERT INTO statistics (key, participant, period, version, reported) "
      "VALUES ('LR-2008Q1', 'LR', '2008Q1', 1, '2008-09-30'), ('BW-2008Q1', 'BW', '2008Q1', 1, '2008-09-30')");
  EXPECT_THAT(table("SELECT subject, period, value FROM a26 WHERE quantity = 'report_days_late'"),
              ElementsAre("BW,2008Q1,122"));
  EXPECT_THAT(table("SELECT about FROM report_duties WHERE participant = 'LR' ORDER BY about"),
              ElementsAre("2008H1", "2008Q2", "2008Q3"));
}

TEST_F(StatisticsTest, ShipmentsAndReceiptsCountOnTheirLocalDates) {
  const std::string number = shipment("2007-12-21", "2008-01-10T09:00:00Z");
  shipment("", "2008-01-10T09:00:00Z");
  // A receipt that is withdrawn and confirmed again at the same ledger time can change only its date.
  receipt(number, "2008-01-02", "2008-01-11T09:00:00Z");
  receipt(number, "2007-12-28", "2008-01-11T09:00:00Z");
  EXPECT_THAT(table("SELECT at, quarter FROM exports ORDER BY number"),
              ElementsAre("2008-01-10T09:00:00Z,2007Q4", "2008-01-10T09:00:00Z,2008Q1"));
  EXPECT_THAT(table("SELECT at, quarter FROM imports"), ElementsAre("2008-01-11T09:00:00Z,2007Q4"));
  EXPECT_THAT(table("SELECT quarter, export_certs, import_certs, unconfirmed_certs FROM trade"),
              ElementsAre("2007Q4,1,1,0", "2008Q1,1,0,1"));
  EXPECT_THAT(table("SELECT year, centicarats FROM goods"), ElementsAre("2007,100", "2008,100"));
  EXPECT_THAT(table("SELECT month FROM odd_departures"), ElementsAre("2007-12", "2008-01"));
  EXPECT_THAT(table("SELECT year FROM odd_sales"), ElementsAre("2007", "2008"));
  EXPECT_THAT(table("SELECT quarter FROM odd_arrivals WHERE certificates <> 0"), ElementsAre("2007Q4"));
  EXPECT_EQ(table("SELECT * FROM sums WHERE certificates <> 0"), table("SELECT * FROM sums_counted"));

  run("INSERT INTO events (log_index, position, at) VALUES (1, 0, '2008-04-02T00:00:00Z');"
      "INSERT INTO event_receipt_supplement (log_index, position, number, weight_centicarats, value_cents) "
      "VALUES (1, 0, 'BW-1000001', 30, 300)");
  EXPECT_THAT(table("SELECT quarter, centicarats FROM flows WHERE flow = 'import'"),
              ElementsAre("2007Q4,70", "2008Q2,30"));
  EXPECT_THAT(table("SELECT period, observed FROM a01"), ElementsAre()) << "all declared carats have arrived";
}

TEST_F(StatisticsTest, ALateReexportIsRecountedInItsOwnQuarter) {
  receipt(shipment("", "2007-11-01"), "2007-11-03", "2007-11-03");
  run("INSERT INTO certificates_sources VALUES ('EC-1', 0, 'BW-1000001', 100);"
      "INSERT INTO certificates (key, state, exporter, importer, basis, issued, ship_date, shipped, "
      "weight_centicarats, value_cents) "
      "VALUES ('EC-1', 'shipped', 'EC', 'LR', 'reexport', '2008-01-10', '2007-12-21', '2008-01-10', 100, 1100);"
      "UPDATE tables SET height = 1;"
      "UPDATE certificates SET value_cents = 1200 WHERE key = 'EC-1';"
      "UPDATE tables SET height = 2");
  EXPECT_THAT(table("SELECT quarter, cents FROM odd_resales"), ElementsAre("2007Q4,1200"));
}

TEST_F(StatisticsTest, ALateEntryDoesNotChangeReleasedDollars) {
  for (const char* entered : {"2007-03-31", "2007-04-20", "2007-06-30T23:59:59Z"})
    receipt(shipment("2007-03-31", entered), "2007-03-31", entered);
  const std::string query = "SELECT participant, flow, quarter, certificates, cents FROM dollars";
  const Lines released{"BW,export,2007Q1,3,3000", "EC,import,2007Q1,3,3000"};
  EXPECT_EQ(table(query), released);
  receipt(shipment("2007-03-31", "2007-07-01T00:00:00Z"), "2007-03-31", "2007-07-01T00:00:00Z");
  EXPECT_EQ(table(query), released);
  EXPECT_THAT(table("SELECT certificates FROM flows"), ElementsAre("4", "4"));
}

}  // namespace
}  // namespace kimberlite::tables
