// Tests the tables for the trading scenario of 2007 against its independently computed expected results.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "node/ledger/reports/period.h"
#include "node/tables/csv.h"
#include "node/tables/named_cells.h"
#include "node/tables/rows.h"
#include "proto/base/civil_time.h"
#include "tests/unit/ledger/scenario_runner.h"
#include "tests/unit/tables/year_tables.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::tables {
namespace {

using namespace kimberlite::test;

class YearTest : public testing::Test {
 protected:
  static const std::filesystem::path& file() { return year_tables(); }

  /// Runs an SQL query and returns its rows, with the cells separated by commas.
  static std::vector<std::string> rows(const std::string& query) {
    auto database = Database::open(file(), Database::Mode::kRead);
    auto statement = database->prepare(query);
    if (!statement) {
      ADD_FAILURE() << statement.error().to_string();
      return {};
    }
    std::vector<std::string> all;
    for (auto more = statement->step(); more && *more; more = statement->step()) {
      std::string row;
      for (int column = 0; column < statement->columns(); ++column)
        row += (column == 0 ? "" : ",") + statement->text(column);
      all.push_back(row);
    }
    return all;
  }

  static Result<QueryResult> anomalies(const std::string& conditions) {
    Database database = Database::open(file(), Database::Mode::kRead).value();
    return run_query(database, parse_query("anomalies?limit=1000&" + conditions).value());
  }

  static std::vector<std::string> lines_of(const std::string& name) {
    std::ifstream stream(data_folder() + name);
    EXPECT_TRUE(stream) << name;
    std::vector<std::string> lines;
    for (std::string line; std::getline(stream, line);) lines.push_back(line);
    return lines;
  }
};

TEST_F(YearTest, YearbookMatchesTheSummary) {
  EXPECT_EQ(rows("SELECT participant, sum(certificates), sum(centicarats), sum(cents) FROM yearbook "
                 "WHERE section = 'Exports by destination' AND year = '2007' GROUP BY participant"),
            rows("SELECT participant, exports, exported_centicarats, exported_cents FROM summary "
                 "WHERE year = '2007' AND exports > 0 AND participant <> 'all' ORDER BY participant"));
  EXPECT_EQ(rows("SELECT item, note FROM yearbook WHERE participant = 'GH' AND section = 'Measures'"),
            std::vector<std::string>{"M-GH-2006A,monitored export, from 2007-01-01 to 2007-06-14"});
}

TEST_F(YearTest, PublishesReportsAfterSixMonths) {
  // At the end of March 2008, the published reports are those filed by the end of September 2007.
  const auto published = rows("SELECT participant, exported_centicarats, periods FROM published WHERE year = '2007'");
  const auto reckoned = rows(
      "SELECT participant, sum(exported_centicarats), group_concat(period, ' ') FROM "
      "(SELECT * FROM vintages v WHERE since <= '2007-09-30T23:59:59Z' AND version = (SELECT max(version) FROM "
      "vintages "
      "w WHERE w.participant = v.participant AND w.period = v.period AND w.since <= '2007-09-30T23:59:59Z')) "
      "GROUP BY participant");
  EXPECT_EQ(published, reckoned);
  EXPECT_GT(published.size(), 40U);
  EXPECT_EQ(rows("SELECT participant, period, version FROM vintages WHERE until = '9999-01-01' ORDER BY 1, 2"),
            rows("SELECT participant, period, version FROM statistics WHERE version > 0 ORDER BY 1, 2"));
}

TEST_F(YearTest, TradeMatchesExpectedTotals) {
  std::vector<std::string> expected = lines_of("expected-totals.csv");
  expected.erase(expected.begin());
  expected.pop_back();  // Drop the row with the grand total.
  const std::string amount = "printf('%d.%02d', x / 100, x % 100)";
  const auto decimal = [&](std::string name) {
    std::string text = amount;
    for (std::size_t at = text.find('x'); at != std::string::npos; at = text.find('x', at + name.size()))
      text.replace(at, 1, name);
    return text;
  };
  EXPECT_EQ(rows("SELECT exporter, importer, quarter, export_certs, " + decimal("export_centicarats") + ", " +
                 decimal("export_cents") + ", import_certs, " + decimal("import_centicarats") + ", " +
                 decimal("import_cents") + ", unconfirmed_certs, " + decimal("unconfirmed_centicarats") +
                 ", overdue_certs FROM trade ORDER BY 1, 2, 3"),
            expected);
}

TEST_F(YearTest, SumsMatchARecomputation) {
  const std::string sums = "SELECT what, participant, partner, period, kind, certificates, centicarats, cents FROM ";
  const auto kept = rows(sums + "sums WHERE certificates <> 0 OR centicarats <> 0 OR cents <> 0");
  EXPECT_EQ(kept, rows(sums + "sums_counted"));
  EXPECT_GT(kept.size(), 500U);
}

TEST_F(YearTest, HonestTradeHasNoUnusedStockUnderRulesWithWriteOffs) {
  const test::TemporaryFolder folder;
  std::filesystem::copy_file(file(), folder.path() / "tables.sqlite");
  Database database = Database::open(folder.path() / "tables.sqlite", Database::Mode::kWrite).value();
  ASSERT_TRUE(database.run("UPDATE network SET rules_number = 5"));
  Statement found = database.prepare("SELECT subject || ' ' || value || ': ' || detail FROM a43").value();
  while (found.step().value()) ADD_FAILURE() << found.text(0);
}

TEST_F(YearTest, TheSummaryAddsUp) {
  const std::string expected = lines_of("expected-totals.csv").back();
  const auto found = rows(
      "SELECT '*,*,*', sum(exports), printf('%.2f', sum(exported_centicarats) / 100.0), printf('%.2f', "
      "sum(exported_cents) / "
      "100.0), sum(imports), printf('%.2f', sum(imported_centicarats) / 100.0), printf('%.2f', sum(imported_cents) / "
      "100.0) "
      "FROM summary WHERE participant = 'all'");
  EXPECT_TRUE(expected.starts_with(found.at(0) + ",")) << found.at(0) << "\n" << expected;
}

TEST_F(YearTest, AHistoryHasTheFiguresOfEachStep) {
  EXPECT_EQ(rows("SELECT count(*) FROM history"), rows("SELECT count(*) FROM certificates_history"));
  EXPECT_EQ(
      rows("SELECT count(*) FROM history h JOIN certificates c ON c.key = h.number "
           "WHERE h.event = 'cert.issue' AND h.centicarats <> c.weight_centicarats AND c.first_weight_centicarats = 0"),
      std::vector<std::string>{"0"});
  EXPECT_EQ(rows("SELECT count(*) FROM history WHERE log_index IS NULL"), std::vector<std::string>{"0"});
}

TEST_F(YearTest, ReportsAreOwedForEveryEndedPeriod) {
  // At the end of March 2008, all reports for 2007 are overdue except the annual report.
  std::set<std::string> expected;
  for (const std::string& line :
       rows("SELECT code, max(admitted, '2007-01-01T00:00:00Z'), role FROM participants WHERE withdrawn IS NULL")) {
    const TimeMs joined = *parse_time(line.substr(3, 20));
    for (const std::string period : {"2007Q1", "2007Q2", "2007Q3", "2007Q4", "2007H1", "2007H2"})
      if (ledger::end_of_period(period).value > joined.value && (period[4] == 'Q' || !line.ends_with(",trader")))
        expected.insert(line.substr(0, 2) + "," + period);
  }
  for (const std::string& filed : rows("SELECT participant, period FROM statistics WHERE version > 0"))
    expected.erase(filed);
  const auto late = rows("SELECT participant, about FROM today WHERE duty LIKE 'report of %' AND days_late > 0");
  EXPECT_EQ(std::set<std::string>(late.begin(), late.end()), expected);
  EXPECT_TRUE(expected.contains("VE,2007Q1"));
}

TEST_F(YearTest, PlantedAnomaliesAreFound) {
  std::vector<std::string> expected = lines_of("expected-anomalies.csv");
  expected.erase(expected.begin());
  const auto found = rows("SELECT indicator, subject, period, quantity, value FROM anomalies");
  const std::set<std::string> all(found.begin(), found.end());
  for (const std::string& line : expected) {
    const std::string without_detail = line.substr(0, line.rfind(','));
    EXPECT_TRUE(all.contains(without_detail)) << without_detail;
  }
}

// figures.test.mjs checks that the console shows all rows of an overview of this size.
TEST_F(YearTest, TheOverviewHasEveryPlantedAnomalyInSixtyRows) {
  const QueryResult overview = anomalies("overview=1").value();
  EXPECT_LE(overview.rows.size(), 60U);
  const std::string text = to_csv(overview);
  for (const std::string& line : lines_of("expected-anomalies.csv"))
    EXPECT_TRUE(text.contains(line.substr(0, line.rfind(',') + 1))) << line;
  int cases = 0;
  for (const auto& row : overview.rows)
    cases +=
        cell_text(overview, row, "quantity").ends_with("_group") ? std::stoi(cell_text(overview, row, "value")) : 1;
  EXPECT_EQ(std::to_string(cases), rows("SELECT count(*) FROM anomalies").at(0));
  EXPECT_TRUE(rows("SELECT 1 FROM anomalies JOIN indicators USING (indicator) WHERE NOT applies").empty());
}

TEST_F(YearTest, AParticipantsRoundTripsAreGroupedByPartnerAndQuarter) {
  const QueryResult trips = anomalies("overview=1&indicator=A20&party=EC&period=2007Q1").value();
  std::vector<std::string> lines;
  lines.reserve(trips.rows.size());
  for (const auto& row : trips.rows)
    lines.push_back(cell_text(trips, row, "subject") + " " + cell_text(trips, row, "detail"));
  EXPECT_EQ(lines, (std::vector<std::string>{
                       "EC EC-0002815 came back as CH-0003409", "EC EC-0002808 came back as IN-0001208",
                       "EC/AE 2 anomalies with 16214.69 carats", "EC/IL 3 anomalies with 6989.21 carats"}));
}

TEST_F(YearTest, AnInvalidConditionOfTheOverviewIsNamed) {
  for (const std::string query : {"overview=yes", "overview=1&sums=", "overview=1&order=value", "indicator=A01,17"}) {
    const auto result = anomalies(query);
    ASSERT_FALSE(result) << query;
    EXPECT_EQ(result.error().field, query.substr(0, query.find('=')));
  }
}

TEST_F(YearTest, FinalStatesAreAsExpected) {
  std::set<std::string> expected;
  for (const std::string& line : lines_of("expected-summary.csv"))
    if (line.starts_with("final_state,")) expected.insert(line.substr(line.find(',') + 1));
  const auto found = rows("SELECT upper(state), count(*) FROM certificates GROUP BY state");
  EXPECT_EQ(std::set<std::string>(found.begin(), found.end()), expected);
}

TEST_F(YearTest, EventsLeadBackToTheLog) {
  EXPECT_EQ(rows("SELECT count(*) FROM events WHERE action = 'cert.ship'"), std::vector<std::string>{"2044"});
  EXPECT_EQ(rows("SELECT count(*) FROM event_cert_issue JOIN events USING (log_index, position) "
                 "WHERE events.number <> event_cert_issue.number"),
            std::vector<std::string>{"0"});
  EXPECT_EQ(rows("SELECT count(*) FROM today WHERE participant = 'EC' AND duty = 'to confirm'").size(), 1U);
}

TEST_F(YearTest, TracedSourcesAddUpToTheWeight) {
  auto database = Database::open(file(), Database::Mode::kRead);
  Query parsed_query{.table = std::string(kTrace), .conditions = {{"number", ""}}};
  for (const std::string& number : rows("SELECT number FROM draws GROUP BY number ORDER BY count(*) DESC LIMIT 20")) {
    parsed_query.conditions[0].value = number;
    const auto result = run_query(*database, parsed_query);
    ASSERT_TRUE(result) << result.error().to_string();
    std::int64_t drawn = 0;
    for (const auto& row : result->rows)
      if (row[1].text == "-1") drawn += std::stoll(row[3].text);
    const std::string weight =
        rows("SELECT weight_centicarats FROM certificates WHERE number = '" + number + "'").at(0);
    EXPECT_EQ(std::to_string(drawn), weight) << number;
  }
}

}  // namespace
}  // namespace kimberlite::tables
