// A test fixture with an empty tables file and no log. Tests insert the rows that they need with SQL.
#pragma once

#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <vector>

#include "node/tables/ledger_tables.h"
#include "node/tables/rows.h"
#include "tests/unit/tables/empty_tables.h"
#include "tests/unit/tables/handmade_facts.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::tables {

class HandmadeTablesTest : public testing::Test {
 protected:
  using Lines = std::vector<std::string>;

  explicit HandmadeTablesTest(const std::string& clock) {
    const auto file = folder_.path() / "tables.sqlite";
    write_empty_tables(file);
    database_.emplace(*Database::open(file, Database::Mode::kWrite));
    run("PRAGMA synchronous = OFF; PRAGMA journal_mode = DELETE");
    facts_.emplace(*database_);
    run("UPDATE tables SET clock = '" + clock + "'");
    run("INSERT INTO network(key, parameters_confirmation_clock_days) VALUES ('network', 30)");
  }

  void run(const std::string& statements) {
    const Result<void> done = database_->run(statements);
    ASSERT_TRUE(done) << done.error().to_string();
  }

  /// Runs an SQL query with `about` as its parameter. Returns the first three columns of each row, separated by spaces.
  Lines lines_of(const std::string& sql, const std::string& about) {
    auto rows = database_->prepare_cached(sql);
    if (!rows) return {rows.error().to_string()};
    rows->bind(0, about);
    Lines all;
    auto more = rows->step();
    for (; more && *more; more = rows->step()) all.push_back(rows->text(0) + " " + rows->text(1) + " " + rows->text(2));
    if (!more) all.push_back(more.error().to_string());
    return all;
  }

  test::TemporaryFolder folder_;
  std::optional<Database> database_;
  std::optional<HandmadeFacts> facts_;
};

}  // namespace kimberlite::tables
