// Tests that extreme amounts in certificates or reports cannot make any query fail with an overflow.
#include <gtest/gtest.h>

#include <string>

#include "node/tables/rows.h"
#include "tests/unit/tables/recompute_counters.h"
#include "tests/unit/tables/year_tables.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::tables {
namespace {

TEST(LargeAmounts, DoNotOverflowAnyQuery) {
  const test::TemporaryFolder folder;
  const auto file = folder.path() / "large.sqlite";
  std::filesystem::copy_file(test::year_tables(), file);
  Database database = Database::open(file, Database::Mode::kWrite).value();
  // The rules limit the amounts in certificates, but not necessarily those in reports.
  auto columns = database.prepare(
      "SELECT t.name, c.name, CASE WHEN t.name LIKE '%stat%s%' AND t.name NOT LIKE 'certificates%' THEN "
      "9223372036854775807 WHEN c.name LIKE '%cents' THEN 9999999999999999 ELSE 99999999999999 END "
      "FROM sqlite_schema t JOIN pragma_table_info(t.name) c "
      "WHERE t.type = 'table' AND t.name <> 'sums' AND t.name NOT LIKE 'odd~_%' ESCAPE '~' "
      "AND (c.name LIKE '%cents' OR c.name LIKE '%centicarats')");
  ASSERT_TRUE(columns) << columns.error().to_string();
  std::string statements;
  for (auto more = columns->step(); more && *more; more = columns->step())
    statements += "UPDATE \"" + columns->text(0) + "\" SET \"" + columns->text(1) + "\" = " + columns->text(2) + ";";
  Result<void> done = database.run(statements);
  if (done) done = recompute_counters(database);
  ASSERT_TRUE(done) << done.error().to_string();
  const QueryResult tables = run_query(database, {}).value();
  for (const auto& table : tables.rows) {
    auto rows = Rows::open(database, {.table = table[0].text, .limit = kAllRows});
    ASSERT_TRUE(rows) << table[0].text << ": " << rows.error().to_string();
    for (auto result = rows->next(kRowsMax); !result || !result->rows.empty(); result = rows->next(kRowsMax))
      ASSERT_TRUE(result) << table[0].text << ": " << result.error().to_string();
  }
}

}  // namespace
}  // namespace kimberlite::tables
