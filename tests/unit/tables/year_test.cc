// Tests the tables for the trading scenario of 2007 against its independently computed expected results.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "node/ledger/reports/period.h"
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
