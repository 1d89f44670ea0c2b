// Tests that a pooled connection returns the same results as a new one, and is never reused for a different reader.
#include "node/tables/connection_pool.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include "node/tables/csv.h"
#include "node/tables/refusals.h"
#include "node/tables/row_filter.h"
#include "tests/unit/tables/year_tables.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::tables {
namespace {

using access::AccessScope;
using access::Reader;

class ConnectionPoolTest : public ::testing::Test {
 protected:
  ConnectionPoolTest() { std::filesystem::copy_file(test::year_tables(), file_); }

  /// Returns the query's result as CSV, or the name of the reason code if it fails.
  static std::string read(Database& database, const Reader& reader, const std::string& target) {
    auto rows = open_rows_as(database, reader, parse_query(target).value());
    const auto result = rows ? rows->page() : std::unexpected(rows.error());
    return result ? to_csv(*result) : std::string(reason_name(result.error().reason));
  }
  std::string query_pooled(const Reader& reader, const std::string& target) {
    const auto database = pool_.borrow(file_, refusals_, reader);
    return database ? read(**database, reader, target) : database.error().to_string();
  }
  std::string query_unpooled(const Reader& reader, const std::string& target) const {
    auto database = Database::open(file_, Database::Mode::kRead).value();
    const auto ready = reader.scope == AccessScope::kEverything ? add_refusals(database, refusals_)
                                                                : apply_row_filter(database, reader);
    return ready ? read(database, reader, target) : ready.error().to_string();
  }

  test::TemporaryFolder folder_;
  std::filesystem::path file_ = folder_.path() / "tables.sqlite";
  std::filesystem::path refusals_ = folder_.path() / "refusals.sqlite";
  ConnectionPool pool_;
};

TEST_F(ConnectionPoolTest, KeepsEachReadersRowFilter) {
  std::vector<Reader> readers{{AccessScope::kEverything}, {AccessScope::kWithoutDollars}, {AccessScope::kOpenRecords}};
  auto database = Database::open(file_, Database::Mode::kRead).value();
  const QueryResult traders = run_query(database, parse_query("certificates?importer=IN&limit=40").value()).value();
  const auto trader = std::ranges::find(traders.columns, "importer_trader") - traders.columns.begin();
  for (const std::size_t row : {0U, 39U})
    readers.push_back({AccessScope::kOwnParcels, "IN", traders.rows[row][trader].text});
  ASSERT_NE(readers[3].trader, readers[4].trader);
  for (const char* target : {"certificates?limit=50", "reviews"})
    for (const Reader& reader : readers)
      EXPECT_EQ(query_pooled(reader, target), query_unpooled(reader, target)) << target << ", " << reader.trader;
}

// The files change when a node rebuilds corrupt tables, and when it refuses an event for the first time.
TEST_F(ConnectionPoolTest, NoticesNewAndReplacedFiles) {
  const Reader reader{AccessScope::kEverything};
  const std::string before = query_pooled(reader, "participants");
  EXPECT_EQ(query_pooled(reader, "refusals"), "NOT_FOUND");
  ASSERT_TRUE(Refusals::open(refusals_));
  EXPECT_NE(query_pooled(reader, "refusals"), "NOT_FOUND");

  const std::filesystem::path other = folder_.path() / "other.sqlite";
  std::filesystem::copy_file(file_, other);
  ASSERT_TRUE(Database::open(other, Database::Mode::kWrite)->run("UPDATE participants SET name = 'Another name'"));
  remove_database(file_);
  std::filesystem::rename(other, file_);
  EXPECT_NE(query_pooled(reader, "participants"), before);
}

}  // namespace
}  // namespace kimberlite::tables
