// Tests that no view treats an unknown value as zero, or lets a partial sum pass for a total.
//
// The oracle needs no definition of any view. It takes the trade of 2007 twice, once as it is and once with other
// amounts in some certificates. A figure that differs between the two depends on those certificates, and must be NULL
// in a third copy where their amounts are unknown. Every other figure must stay as it is.
#include <gtest/gtest.h>

#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>

#include <map>
#include <string>
#include <vector>

#include "node/tables/dollars/readable_totals.h"
#include "node/tables/dollars/unknown_dollars.h"
#include "node/tables/rows.h"
#include "tests/unit/tables/year_tables.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::tables {
namespace {

/// The dollar cells of each row, by the row's other cells. NULL is an empty string.
using DollarCells = std::map<std::string, std::vector<std::string>>;

class UnknownValuesTest : public testing::Test {
 protected:
  /// Returns a copy of the year's tables in which the amounts of some certificates are multiplied by `factor`.
  Database year_times(const std::string& factor) {
    const auto file = folder_.path() / factor;
    std::filesystem::copy_file(test::year_tables(), file);
    Database database = Database::open(file, Database::Mode::kWrite).value();
    // Some certificates have only an unknown declared value, some only an unknown received value, and some both.
    const Result<void> done = database.run(absl::StrReplaceAll(
        "PRAGMA synchronous = OFF; BEGIN; INSERT INTO confidentiality VALUES (1);"
        "CREATE TEMP VIEW declared AS SELECT key FROM certificates WHERE key LIKE '%17' OR key LIKE '%27';"
        "CREATE TEMP VIEW received AS SELECT key FROM certificates WHERE received IS NOT NULL AND (key LIKE '%27' OR "
        "key LIKE '%37'"
        "  OR key = (SELECT min(number) FROM supplements));"
        "UPDATE certificates_hs SET value_cents = value_cents * $ WHERE key IN declared;"
        "UPDATE certificates SET value_cents = value_cents * $ WHERE key IN declared;"
        "UPDATE certificates SET received_value_cents = received_value_cents * $ WHERE key IN received;"
        "UPDATE event_receipt_supplement SET value_cents = value_cents * $ WHERE number IN received;"
        "UPDATE tables SET height = height; COMMIT",
        {{"$", factor}}));
    EXPECT_TRUE(done) << done.error().to_string();
    return database;
  }

  static DollarCells dollar_cells(Database& database, const std::string& table) {
    DollarCells all;
    Rows rows = Rows::open(database, {.table = table, .limit = kAllRows}).value();
    for (QueryResult result = rows.next(kRowsMax).value(); !result.rows.empty(); result = rows.next(kRowsMax).value())
      for (const auto& row : result.rows) {
        std::string key;
        std::vector<std::string> dollars;
        for (std::size_t column = 0; column < row.size(); ++column) {
          const std::string& name = result.columns[column];
          if (name == "known_cents" || name == "unknown_values") continue;  // They are partial by name.
          if (name.ends_with("cents") || name == "ledger")
            dollars.push_back(row[column].text);
          else
            absl::StrAppend(&key, row[column].text, ",");
        }
        all[key].insert(all[key].end(), dollars.begin(), dollars.end());
      }
    return all;
  }

  struct Verdict {
    int unknown{};
    int known{};
    std::vector<std::string> wrong_rows = {};
  };

  Verdict check(const std::string& table) {
    const DollarCells real = dollar_cells(real_, table);
    const DollarCells changed = dollar_cells(changed_, table);
    Verdict verdict;
    for (const auto& [key, cells] : dollar_cells(unknown_, table)) {
      std::vector<std::string> expected = real.contains(key) ? real.at(key) : std::vector<std::string>();
      for (std::size_t at = 0; at < expected.size(); ++at) {
        const bool depends = !changed.contains(key) || changed.at(key).at(at) != expected[at];
        if (depends) expected[at].clear();
        ++(depends ? verdict.unknown : verdict.known);
      }
      if (cells != expected) verdict.wrong_rows.push_back(key);
    }
    return verdict;
  }

  test::TemporaryFolder folder_;
  Database real_ = year_times("1");
  Database changed_ = year_times("1000");
  Database unknown_ = year_times("NULL");
};

TEST_F(UnknownValuesTest, EveryFigureIsExactOrNull) {
  for (const char* table : {"counted", "exports", "flows", "goods", "imports", "parcels", "reported", "summary", "sums",
                            "sums_counted", "totals", "trade", "yearbook"}) {
    const Verdict verdict = check(table);
    EXPECT_EQ(verdict.wrong_rows, std::vector<std::string>{}) << table;
    EXPECT_GT(verdict.unknown, 0) << table;
    EXPECT_GT(verdict.known, 0) << table;
  }
}

TEST_F(UnknownValuesTest, TheCheckFindsANaiveSum) {
  ASSERT_TRUE(
      unknown_.run("DROP VIEW goods; CREATE VIEW goods AS SELECT participant, period AS year, kind AS hs, partner, "
                   "count(*) AS certificates, "
                   "sum(centicarats) AS centicarats, sum(cents) AS cents, NULL AS coverage FROM counted WHERE what = "
                   "'goods' GROUP BY 1, 2, 3, 4"));
  const Verdict verdict = check("goods");
  EXPECT_FALSE(verdict.wrong_rows.empty());
  EXPECT_LE(verdict.wrong_rows.size(), static_cast<std::size_t>(verdict.unknown));
}

TEST_F(UnknownValuesTest, PublicViewsDoNotDependOnAnyValue) {
  for (Database* database : {&real_, &changed_, &unknown_})
    ASSERT_TRUE(
        database->run("UPDATE tables SET clock = '2009-06-01T00:00:00Z'; UPDATE network SET log_readers = 'members'"));
  EXPECT_FALSE(dollar_cells(real_, "published").empty());
  for (const char* table : {"published", "dollars", "vintages"}) {
    EXPECT_EQ(dollar_cells(changed_, table), dollar_cells(real_, table)) << table;
    EXPECT_EQ(dollar_cells(unknown_, table), dollar_cells(real_, table)) << table;
  }
}

TEST_F(UnknownValuesTest, NoReportIsAccusedBecauseOfAnUnknownValue) {
  const DollarCells real = dollar_cells(real_, "a03");
  EXPECT_GT(dollar_cells(changed_, "a03").size(), real.size());
  for (const auto& [anomaly, none] : dollar_cells(unknown_, "a03")) EXPECT_TRUE(real.contains(anomaly)) << anomaly;
}

using Texts = std::vector<std::string>;

/// Returns the rows and then the first words of the footnotes, as the command line prepares them.
std::vector<std::string> named(std::string_view table, const std::string& columns, const std::string& rows) {
  QueryResult result =
      query_result_from_json(absl::StrCat(R"({"columns":[)", columns, R"(],"rows":[)", rows, "]}")).value();
  auto footnotes = name_unknown_dollars(table, result);
  if (make_totals_readable(table, result)) footnotes.push_back(kUncheckedFootnote);
  std::vector<std::string> lines;
  for (const auto& row : result.rows) {
    std::string& line = lines.emplace_back();
    for (const QueryResult::Cell& cell : row) absl::StrAppend(&line, cell.text, ",");
  }
  for (const std::string_view footnote : footnotes) lines.emplace_back(footnote.substr(0, footnote.find(':')));
  return lines;
}

TEST(UnknownDollars, RestatedGoodsHaveAFootnote) {
  EXPECT_TRUE(named("published", R"("exports","reported_exports")", R"({"exports":4,"reported_exports":3})")
                  .back()
                  .contains("later corrections"));
  EXPECT_EQ(named("published", R"("exports","reported_exports")", R"({"exports":4})"), Texts{"4,,"});
}

TEST(UnknownDollars, AreNamedByTheirCause) {
  EXPECT_EQ(
      named(
          "parcels", R"("weight_centicarats","value_cents","received_centicarats","received_value_cents")",
          R"({"weight_centicarats":5,"received_centicarats":0},{"weight_centicarats":5,"value_cents":7,"received_centicarats":4})"),
      (Texts{"5,confidential,0,,", "5,7,4,confidential,", "confidential"}));
  EXPECT_EQ(
      named(
          "history", R"("event","centicarats","cents")",
          R"({"event":"cert.issue","centicarats":5},{"event":"cert.ship"},{"event":"receipt.acknowledge","centicarats":5})"),
      (Texts{"cert.issue,5,confidential,", "cert.ship,,,", "receipt.acknowledge,5,,", "confidential"}));
  EXPECT_EQ(named("summary", R"("mined_centicarats","mined_cents")", R"({"mined_centicarats":5})"),
            (Texts{"5,not reported,", "not reported"}));
  EXPECT_EQ(named("statistics", R"("exported_centicarats","exported_value_cents")", R"({"exported_centicarats":5})"),
            (Texts{"5,held back,", "held back"}));
  EXPECT_EQ(named("totals", R"("centicarats","cents","status","proven_cents")",
                  R"({"centicarats":5},{"status":"held_back"},{"status":"proven"},{"status":"partial"})"),
            (Texts{"5,,,,", ",held back,held_back,,", ",in span,proven,,", ",incomplete,partial,,", "held back",
                   "in span", "incomplete"}));
  EXPECT_EQ(named("published", R"("exported_cents","exported_status","exported_part_cents")",
                  R"({"exported_status":"proven","exported_part_cents":7})"),
            (Texts{"adjusted 0.07,proven,7,", "adjusted"}));
  EXPECT_EQ(named("totals", R"("cents","status","proven_cents")",
                  R"({"status":"proven","proven_cents":-9000},{"status":"partial","proven_cents":7})"),
            (Texts{"adjusted -90.00,proven,-9000,", "incomplete,partial,7,", "adjusted", "incomplete"}));
}

TEST(UnknownDollars, ASumOfPublishedTotalsIsNeverCalledConfidential) {
  EXPECT_EQ(named("totals", R"("rows","centicarats","cents","proven_cents","ledger_cents","proven_centicarats")",
                  R"({"rows":2,"centicarats":5,"proven_centicarats":3})"),
            (Texts{"2,5,no sum,no sum,confidential,3,", "no sum", "confidential"}));
  EXPECT_EQ(
      named("published", R"("rows","exported_centicarats","exported_cents")", R"({"rows":2,"exported_centicarats":5})"),
      (Texts{"2,5,no sum,", "no sum"}));
}

TEST(ReadableTotals, NeverCallAnUncheckedTotalProven) {
  EXPECT_EQ(
      named(
          "totals", R"("status","unchecked_entries")",
          R"({"status":"proven"},{"status":"proven","unchecked_entries":1},{"status":"proven","unchecked_entries":0})"),
      (Texts{"in span,,", "exact sum, 1 value unchecked,1,", "proven,,", "unchecked"}));
}

TEST(ReadableTotals, NeverShowHundredthsAsWholeNumbers) {
  EXPECT_EQ(named("reported", R"("what","reported","ledger","version")",
                  R"({"what":"export_certs","reported":500,"ledger":120000,"version":1},
                     {"what":"export_carats","reported":173000,"ledger":5,"version":1})"),
            (Texts{"export_certs,5,1,200,1,", "export_carats,1,730.00,0.05,1,"}));
}

}  // namespace
}  // namespace kimberlite::tables
