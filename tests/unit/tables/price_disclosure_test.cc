// On a members-only log, the totals that outsiders and observers read must not disclose the price of one certificate.
#include <absl/strings/match.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "node/tables/row_filter.h"
#include "tests/unit/tables/handmade_tables.h"
#include "tests/unit/tables/year_tables.h"

namespace kimberlite::tables {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

class DollarSpans : public HandmadeTablesTest {
 protected:
  DollarSpans() : HandmadeTablesTest("2009-06-01T00:00:00Z") { run("UPDATE network SET log_readers = 'members'"); }

  /// Ships one certificate of BW, worth 1,000 cents, to each of the importers.
  void ship(const std::string& day, const std::vector<std::string>& importers) {
    for (const std::string& importer : importers)
      run(
          absl::StrCat("INSERT INTO certificates (key, state, exporter, importer, basis, issued, shipped, "
                       "weight_centicarats, value_cents) VALUES ('BW-",
                       1'000'000 + ++last_, "', 'shipped', 'BW', '", importer, "', 'production', '", day, "', '", day,
                       "', 100, 1000)"));
  }
  void report(const std::string& day, const std::string& period, std::int64_t cents) {
    const bool is_trade = period.contains('Q');
    ++last_;
    run(absl::StrCat("INSERT INTO events (log_index, position, at, party) VALUES (", last_, ", 0, '", day, "', 'BW');",
                     is_trade ? "INSERT INTO event_stats_trade (exports_value_cents"
                              : "INSERT INTO event_stats_production (value_cents",
                     ", period, log_index, position) VALUES (", cents, ", '", period, "', ", last_, ", 0)"));
  }
  Lines spans() {
    return lines_of("SELECT first_quarter, quarter, cents FROM dollars WHERE participant = ? ORDER BY quarter", "BW");
  }
  /// Returns the year and the values of exports and of production, with "-" for a missing value.
  Lines published_on(const std::string& day) {
    run("UPDATE tables SET clock = '" + day + "'");
    return lines_of(
        "SELECT year, coalesce(exported_cents, '-'), coalesce(mined_cents, '-') FROM published WHERE participant = ?",
        "BW");
  }

  int last_{};
};

TEST_F(DollarSpans, GrowToThreeCertificatesBesidesTheLargestPartners) {
  ship("2007-02-01", {"EC", "EC", "EC", "EC", "EC", "IN", "AE"});
  EXPECT_THAT(spans(), IsEmpty());
  ship("2007-05-01", {"IN"});
  ship("2007-08-01", {"EC", "IN", "AE", "ZA"});
  ship("2007-11-01", {"EC"});
  ship("2008-02-01", {"EC", "IN", "AE", "ZA"});
  EXPECT_THAT(spans(), ElementsAre("2007Q1 2007Q2 8000", "2007Q3 2007Q3 4000", "2008Q1 2008Q1 4000"));
  run("UPDATE tables SET clock = '2007-09-30T23:59:59Z'");
  EXPECT_THAT(spans(), IsEmpty()) << "a span appears a quarter after its end";
}

TEST_F(DollarSpans, PublishedValuesGrowOnlyByWholeSpans) {
  ship("2007-02-01", {"EC", "IN", "AE", "ZA"});
  ship("2007-05-01", {"EC"});
  ship("2007-08-01", {"IN", "AE", "ZA"});
  report("2007-04-10", "2007Q1", 4'000);
  report("2007-07-10", "2007Q2", 1'000);
  report("2007-10-10", "2007Q3", 3'000);
  EXPECT_THAT(published_on("2007-11-01"), ElementsAre("2007 4000 -"));
  EXPECT_THAT(published_on("2008-02-01"), ElementsAre("2007 - -"));
  EXPECT_THAT(published_on("2008-05-01"), ElementsAre("2007 8000 -"));
}

TEST_F(DollarSpans, AReportThatOmitsACertificateIsWithheldUntilItIsRevised) {
  ship("2007-02-01", {"EC", "IN", "AE", "ZA", "CH"});
  report("2007-04-10", "2007Q1", 4'000);
  report("2007-07-10", "2007Q1", 5'000);
  EXPECT_THAT(published_on("2007-11-01"), ElementsAre("2007 - -"));
  EXPECT_THAT(published_on("2008-02-01"), ElementsAre("2007 5000 -"));
}

TEST_F(DollarSpans, ProductionThatRepeatsTheOnlyParcelsPriceIsWithheld) {
  ship("2007-05-01", {"EC"});
  report("2007-07-10", "2007H1", 1'000);
  report("2008-07-10", "2008H1", 1'234);
  EXPECT_THAT(published_on("2009-02-01"), ElementsAre("2007 - -", "2008 - 1234"));
  run("UPDATE certificates SET ship_date = '2007-07-01'; INSERT INTO corrections (key, before_exporter, "
      "before_shipped, before_value_cents) VALUES ('BW-1000001-C1', 'BW', '2007-05-01', 1000)");
  EXPECT_THAT(published_on("2009-02-01"), ElementsAre("2007 - -", "2008 - 1234")) << "after a correction of its date";
}

TEST_F(DollarSpans, APublicLogWithholdsNoReport) {
  run("UPDATE network SET log_readers = 'public'");
  ship("2007-02-01", {"EC"});
  ship("2007-05-01", {"EC", "EC", "EC"});
  report("2007-04-10", "2007Q1", 1'000);
  EXPECT_THAT(published_on("2008-02-01"), ElementsAre("2007 1000 -"));
  EXPECT_THAT(spans(), ElementsAre("2007Q2 2007Q2 3000"));
}

TEST_F(DollarSpans, AnAnomalyDoesNotRepeatWithheldDollars) {
  ship("2007-02-01", {"EC"});
  run("INSERT INTO statistics (key, participant, period, version, exported_certificates, exported_centicarats, "
      "exported_value_cents) VALUES ('BW-2007Q1', 'BW', '2007Q1', 1, 1, 100, 2000)");
  const std::string query = "SELECT period, value, detail FROM anomalies WHERE indicator = ?";
  EXPECT_THAT(lines_of(query, "A03"), ElementsAre("2007Q1 200.00 reported 20.00 ledger 10.00"));
  ASSERT_TRUE(apply_row_filter(*database_, {access::AccessScope::kWithoutDollars, "WDC"}));
  EXPECT_THAT(lines_of(query, "A03"), ElementsAre("2007Q1  "));
  EXPECT_THAT(lines_of("SELECT period, observed, baseline FROM anomalies WHERE indicator = ?", "A03"),
              ElementsAre("2007Q1  "));
}

// The oracle knows nothing about spans or thresholds. It treats each visible total as a linear equation over the prices
// of certificates, and solves the system by Gaussian elimination.

using TextRows = std::vector<std::vector<std::string>>;

TextRows text_rows(Database& database, const std::string& query) {
  Statement statement = database.prepare_cached(query).value();
  TextRows rows;
  while (statement.step().value()) {
    std::vector<std::string>& row = rows.emplace_back();
    for (int column = 0; column < statement.columns(); ++column) row.push_back(statement.text(column));
  }
  return rows;
}

/// An unknown price, with the totals in which it counts: "BW export 2007Q1".
struct UnknownPrice {
  std::string exporter;
  std::string importer;
  std::vector<std::string> counted_in;
};

/// A receipt that repeats the declared value is the same unknown as the declaration.
std::vector<UnknownPrice> unknown_prices(Database& database) {
  const auto quarter = [](const std::string& time) {
    return time.substr(0, 4) + "Q" + std::to_string((std::stoi(time.substr(5, 2)) + 2) / 3);
  };
  std::vector<UnknownPrice> prices;
  for (const auto& row : text_rows(database,
                                   "SELECT exporter, importer, shipped, received, value_cents = received_value_cents "
                                   "FROM certificates WHERE shipped IS NOT NULL AND state <> 'replaced'")) {
    prices.push_back({row[0], row[1], {row[0] + " export " + quarter(row[2])}});
    if (row[3].empty()) continue;
    if (row[4] != "1") prices.push_back({row[0], row[1], {}});
    prices.back().counted_in.push_back(row[1] + " import " + quarter(row[3]));
  }
  return prices;
}

/// The quarterly totals that one visible figure adds up.
using VisibleTotal = std::set<std::string>;

/// Adds the figures that an observer sees at the database's clock.
void add_visible_totals(Database& database, std::set<VisibleTotal>& totals) {
  for (const auto& row :
       text_rows(database, "SELECT participant || ' ' || flow, first_quarter, quarter FROM dollars")) {
    VisibleTotal total;
    for (std::string quarter = row[1]; quarter <= row[2]; ++quarter.back()) total.insert(row[0] + " " + quarter);
    totals.insert(std::move(total));
  }
  for (const auto& row :
       text_rows(database, "SELECT participant, periods, exported_cents, imported_cents FROM published"))
    for (const auto& [flow, cents] : {std::pair{" export ", row[2]}, std::pair{" import ", row[3]}}) {
      VisibleTotal total;
      for (const absl::string_view period : absl::StrSplit(row[1], ' '))
        if (absl::StrContains(period, 'Q')) total.insert(absl::StrCat(row[0], flow, period));
      if (!cents.empty()) totals.insert(std::move(total));
    }
}

using Equation = std::vector<std::int64_t>;

/// Returns how many unknowns the equations determine. It calculates modulo a prime, so it has no rounding errors.
std::size_t determined_unknowns(std::vector<Equation> equations) {
  constexpr std::int64_t kPrime = 2'147'483'647;
  const auto is_used = [](std::int64_t factor) { return factor != 0; };
  for (const Equation& pivot_row : equations) {
    const auto pivot = std::ranges::find_if(pivot_row, is_used);
    if (pivot == pivot_row.end()) continue;
    for (Equation& row : equations) {
      const std::int64_t factor = row[static_cast<std::size_t>(pivot - pivot_row.begin())];
      if (&row == &pivot_row || factor == 0) continue;
      for (std::size_t at = 0; at < row.size(); ++at) row[at] = (row[at] * *pivot - pivot_row[at] * factor) % kPrime;
    }
  }
  return static_cast<std::size_t>(
      std::ranges::count_if(equations, [&](const Equation& row) { return std::ranges::count_if(row, is_used) == 1; }));
}

/// Returns how many prices follow from the totals for a reader who knows all prices of the participant `insider`.
std::size_t disclosed_prices(const std::vector<UnknownPrice>& prices, const std::set<VisibleTotal>& totals,
                             const std::string& insider) {
  // Two prices that count in the same totals hide each other, so a third one adds nothing but time.
  std::multiset<std::vector<std::string>> unknowns;
  for (const UnknownPrice& price : prices)
    if (price.exporter != insider && price.importer != insider && unknowns.count(price.counted_in) < 2)
      unknowns.insert(price.counted_in);
  std::vector<Equation> equations;
  for (const VisibleTotal& total : totals) {
    Equation& equation = equations.emplace_back();
    for (const auto& counted_in : unknowns)
      equation.push_back(
          std::ranges::count_if(counted_in, [&](const std::string& one) { return total.contains(one); }));
  }
  return determined_unknowns(std::move(equations));
}

TEST(PriceDisclosure, TheOracleFindsAPriceInTheDifferenceOfTwoTotals) {
  EXPECT_EQ(determined_unknowns({{1, 1, 1, 0}, {1, 1, 1, 1}}), 1U);
  EXPECT_EQ(determined_unknowns({{1, 1, 0, 0}, {0, 0, 1, 1}, {1, 1, 1, 1}}), 0U);
  EXPECT_EQ(determined_unknowns({{1, 1, 0}, {0, 1, 1}, {1, 0, 1}}), 3U);
}

TEST(PriceDisclosure, NoPriceOf2007FollowsFromTheTotalsOfAMembersOnlyLog) {
  const test::TemporaryFolder folder;
  const std::filesystem::path file = folder.path() / "tables.sqlite";
  std::filesystem::copy_file(test::year_tables(), file);
  Database database = Database::open(file, Database::Mode::kWrite).value();
  const std::vector<UnknownPrice> prices = unknown_prices(database);
  // The reader queries once a month for two years, and keeps every response.
  const auto totals_for = [&](const std::string& log_readers) {
    std::set<VisibleTotal> totals;
    EXPECT_TRUE(database.run("PRAGMA synchronous = OFF; UPDATE network SET log_readers = '" + log_readers + "'"));
    for (int month = 0; month < 24; ++month) {
      EXPECT_TRUE(database.run(absl::StrCat("UPDATE tables SET clock = date('2007-04-01', '+", month, " months')")));
      add_visible_totals(database, totals);
    }
    return totals;
  };
  EXPECT_GT(disclosed_prices(prices, totals_for("public"), ""), 20U) << "without the rule, the totals disclose prices";
  const std::set<VisibleTotal> totals = totals_for("members");
  EXPECT_GT(totals.size(), 100U);
  for (const char* insider : {"", "EC", "IN", "IL", "AE", "US", "CN", "CH"})
    EXPECT_EQ(disclosed_prices(prices, totals, insider), 0U) << "to a reader who knows the prices of " << insider;
}

}  // namespace
}  // namespace kimberlite::tables
