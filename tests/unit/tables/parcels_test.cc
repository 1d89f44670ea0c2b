// Tests certificate search and the stock available for re-export, on the trade data of 2007.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>

#include "node/tables/rows.h"
#include "tests/unit/tables/year_tables.h"
#include "tests/world/must.h"

namespace kimberlite::tables {
namespace {

class ParcelsTest : public testing::Test {
 protected:
  QueryResult result_of(const std::string& target) {
    return *test::must(run_query(database_, parse_query(target).value()));
  }
  /// Returns the distinct values of one column of a query's result.
  std::set<std::string> column(const std::string& target, const std::string& name) {
    const QueryResult all = result_of(target);
    const auto at = std::ranges::find(all.columns, name) - all.columns.begin();
    std::set<std::string> values;
    for (const auto& row : all.rows) values.insert(row.at(at).text);
    return values;
  }

  Database database_ = Database::open(test::year_tables(), Database::Mode::kRead).value();
};

TEST_F(ParcelsTest, AreFoundByNumberSealOrTrader) {
  const std::set<std::string> one{"BW-0002601"};
  for (const char* typed : {"BW-0002601", "bw 0002601", "BW-2601"})
    EXPECT_EQ(column("search?text=" + std::string(typed), "number"), one) << typed;
  EXPECT_TRUE(column("search?text=2601", "number").contains("BW-0002601"));
  const std::string seal = *column("parcels?number=BW-0002601", "seals").begin();
  ASSERT_FALSE(seal.empty());
  EXPECT_TRUE(column("search?text=" + seal.substr(0, seal.find(';')), "number").contains("BW-0002601"));
  const std::string trader = *column("parcels?number=BW-0002601", "importer_trader").begin();
  EXPECT_TRUE(column("search?text=" + trader, "number").contains("BW-0002601"));
  EXPECT_TRUE(column("search?text=%25", "number").empty()) << "% is not a wildcard";
  EXPECT_FALSE(run_query(database_, parse_query("search?text=BW&state=held").value()));
}

// As in the ledger rules, the stock is the received weight minus the weight already drawn.
TEST_F(ParcelsTest, StockIsReceivedMinusDrawnWeight) {
  std::int64_t left = 0;
  for (const char* state : {"confirmed", "confirmed_short"}) {
    const QueryResult sums = result_of("certificates?importer=EC&sums=&state=" + std::string(state));
    const auto sum = [&](const char* name) {
      return std::stoll(sums.rows.at(0).at(std::ranges::find(sums.columns, name) - sums.columns.begin()).text);
    };
    left += sum("received_centicarats") - sum("drawn_centicarats");
  }
  const QueryResult lots = result_of("lots?holder=EC");
  ASSERT_FALSE(lots.rows.empty());
  for (const auto& row : lots.rows) left += std::stoll(row.at(4).text) - std::stoll(row.at(5).text);
  EXPECT_EQ(result_of("stock?participant=EC&sums=").rows.at(0).at(1).text, std::to_string(left));
  EXPECT_FALSE(column("stock?limit=1000", "left_centicarats").contains("0"));
}

TEST_F(ParcelsTest, StockNamesTheImportingTraderAsOwner) {
  const std::string source = *column("stock?participant=IN&partner=BW&limit=1", "source").begin();
  EXPECT_EQ(column("stock?source=" + source, "owner"), column("parcels?number=" + source, "importer_trader"));
  EXPECT_EQ(column("stock?vouched_by=opening_stock", "owner"), std::set<std::string>{""});
}

}  // namespace
}  // namespace kimberlite::tables
