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
    const auto ready = apply_row_filter(database, reader);
    return ready ? read(database, reader, target) : ready.error().to_string();
  }
  void change_tables(const std::string& statements) const {
    ASSERT_TRUE(Database::open(file_, Database::Mode::kWrite)->run(statements));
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

TEST_F(ConnectionPoolTest, ReusesAConnectionWithItsRefusals) {
  const Reader reader{AccessScope::kEverything};
  ASSERT_TRUE(Refusals::open(refusals_));
  ASSERT_TRUE(pool_.borrow(file_, refusals_, reader).value()->run("CREATE TEMP TABLE mark (one)"));
  EXPECT_TRUE(pool_.borrow(file_, refusals_, reader).value()->run("SELECT * FROM mark, refusals"));
  EXPECT_FALSE(pool_.borrow(file_, {}, reader).value()->run("SELECT * FROM refusals"));
  EXPECT_FALSE(pool_.borrow(file_, refusals_, {AccessScope::kWithoutDollars}).value()->run("SELECT * FROM refusals"));
}

// The writer creates the file before its table, and replaces a damaged file.
TEST_F(ConnectionPoolTest, NoticesANewTableOfRefusalsAndAReplacedOne) {
  const Reader reader{AccessScope::kEverything};
  ASSERT_TRUE(Database::open(refusals_, Database::Mode::kWrite)->run("PRAGMA journal_mode = WAL"));
  EXPECT_EQ(query_pooled(reader, "refusals"), "NOT_FOUND");
  ASSERT_TRUE(Refusals::open(refusals_));
  ASSERT_TRUE(Database::open(refusals_, Database::Mode::kWrite)->run("INSERT INTO refusals (number) VALUES ('BW-1')"));
  EXPECT_NE(query_pooled(reader, "refusals").find("BW-1"), std::string::npos);

  remove_database(refusals_);
  ASSERT_TRUE(Refusals::open(refusals_));
  EXPECT_EQ(query_pooled(reader, "refusals").find("BW-1"), std::string::npos);
}

TEST_F(ConnectionPoolTest, FiltersATableThatAMigrationAdds) {
  const Reader observer{AccessScope::kWithoutDollars};
  ASSERT_TRUE(pool_.borrow(file_, refusals_, observer));
  change_tables("CREATE TABLE undeclared (cents INTEGER); INSERT INTO undeclared VALUES (1)");
  const auto database = pool_.borrow(file_, refusals_, observer).value();
  EXPECT_FALSE(database->prepare("SELECT * FROM undeclared").value().step().value());
}

TEST_F(ConnectionPoolTest, AConnectionDescribesItsCurrentSchema) {
  auto database = Database::open(file_, Database::Mode::kRead).value();
  const auto described = [&] {
    std::string text;
    for (const ColumnDefinition& column : database.describe("sample").value_or(std::vector<ColumnDefinition>()))
      text.append(column.name).append(std::to_string(column.key_position));
    return text;
  };
  EXPECT_EQ(described(), "");
  change_tables("CREATE TABLE sample (a TEXT PRIMARY KEY)");
  EXPECT_EQ(described(), "a1");
  change_tables("ALTER TABLE sample ADD COLUMN b");
  EXPECT_EQ(described(), "a1b0");
  ASSERT_TRUE(database.run("CREATE TEMP VIEW sample AS SELECT a, 1 AS c FROM main.sample"));
  EXPECT_EQ(described(), "a1c0");
  EXPECT_TRUE(database.describe("SAMPLE").value().empty());
}

/// Returns the number of compiled statements on the connection that start with "SELECT 0".
std::int64_t count_compiled(Database& database) {
  auto count = database.prepare("SELECT count(*) FROM sqlite_stmt WHERE sql LIKE 'SELECT 0%'").value();
  return count.step().value() ? count.number(0) : -1;
}

TEST_F(ConnectionPoolTest, ACachedStatementKeepsNoRowsOrParameters) {
  auto database = Database::open(file_, Database::Mode::kRead).value();
  const char* text = "SELECT 0, ?, name FROM participants ORDER BY key";
  {
    auto first = database.prepare_cached(text).value();
    ASSERT_TRUE(first.bind(0, std::int64_t{7}).step().value());
    auto second = database.prepare_cached(text).value();
    ASSERT_TRUE(second.bind(0, std::int64_t{8}).step().value());
    EXPECT_EQ(first.number(1), 7);
  }
  change_tables("UPDATE participants SET name = 'Another name'");
  auto again = database.prepare_cached(text).value();
  ASSERT_TRUE(again.step().value());
  EXPECT_TRUE(again.is_null(1));
  EXPECT_EQ(again.text(2), "Another name");
  EXPECT_EQ(count_compiled(database), 2);
}

// Access to a column is decided by its name before the statement runs, so the names must be current by then.
TEST_F(ConnectionPoolTest, ACachedStatementHasTheCurrentColumns) {
  auto database = Database::open(file_, Database::Mode::kRead).value();
  change_tables("CREATE VIEW sample AS SELECT 1 AS a");
  EXPECT_EQ(database.prepare_cached("SELECT * FROM sample").value().name(0), "a");
  change_tables("DROP VIEW sample; CREATE VIEW sample AS SELECT 1 AS b");
  EXPECT_EQ(database.prepare_cached("SELECT * FROM sample").value().name(0), "b");
}

TEST_F(ConnectionPoolTest, TheCacheOfStatementsIsBounded) {
  auto database = Database::open(file_, Database::Mode::kRead).value();
  for (std::size_t number = 0; number < 2 * kCachedStatementsMax; ++number)
    ASSERT_TRUE(database.prepare_cached("SELECT 0, " + std::to_string(number)));
  EXPECT_EQ(count_compiled(database), static_cast<std::int64_t>(kCachedStatementsMax));
  // SQLite stores a literal twice, in the text and in the program, so only one of these statements fits.
  for (const char letter : {'a', 'b'})
    ASSERT_TRUE(database.prepare_cached("SELECT 0, '" + std::string(kCachedStatementBytesMax / 4, letter) + "' AS t"));
  EXPECT_EQ(count_compiled(database), 1);
}

}  // namespace
}  // namespace kimberlite::tables
