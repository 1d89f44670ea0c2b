// Tests that every table can be refilled, and that the schema can be migrated, when a release changes the SQL.
#include "node/tables/schema_objects.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>

#include "node/tables/schema_tables.h"
#include "node/tables/value_tables.h"
#include "proto/messages/schema.h"

namespace kimberlite::tables {
namespace {

// Otherwise a node would find a changed schema at every start.
TEST(SchemaObjectsTest, ExpectedObjectsAreThoseThatSqliteStores) {
  Database database = Database::open(":memory:", Database::Mode::kWrite).value();
  const Result<void> applied = apply_schema(database, expected_schema());
  ASSERT_TRUE(applied) << applied.error().to_string();
  const SchemaObjects stored = read_schema(database).value();
  ASSERT_EQ(stored.size(), expected_schema().size());
  for (std::size_t at = 0; at < stored.size(); ++at)
    EXPECT_TRUE(stored[at] == expected_schema()[at]) << stored[at].statement << "\n" << expected_schema()[at].statement;
}

TEST(SchemaObjectsTest, EveryDerivedTableHasARecomputingView) {
  // The epoch links fill recovery_signatures each time the tables are opened.
  std::set<std::string> filled{"events", "recovery_signatures", "tables"};
  // A change to one of these rebuilds the whole file from the log.
  filled.emplace(kConfidentialityTable);
  for (const std::string_view table : kValueTables) filled.emplace(table);
  for (const RecordKind& kind : record_kinds())
    for (const MessageTable& table : record_tables(kind)) filled.insert(table.name);
  for (const EventKind& kind : event_kinds())
    for (const MessageTable& table : event_tables(kind)) filled.insert(table.name);
  std::set<std::string> counted;
  for (const SchemaObject& object : expected_schema())
    if (object.kind == "view" && object.name.ends_with("_counted")) counted.insert(object.name);
  std::set<std::string> kept;
  for (const SchemaObject& object : expected_schema())
    if (object.kind == "table" && !filled.contains(object.name)) kept.insert(object.name + "_counted");
  EXPECT_EQ(kept, counted);
  EXPECT_TRUE(kept.contains("sums_counted"));
}

// SQLite parses all statements when it opens a file, so one trigger with unknown syntax makes the whole file
// unreadable. Functions in views are resolved only when the view is queried.
TEST(SchemaObjectsTest, TriggersParseInTheOldestSupportedSqlite) {
  for (const SchemaObject& object : expected_schema())
    if (object.kind == "trigger")
      EXPECT_EQ(object.statement.find("ON CONFLICT DO"), std::string::npos)
          << object.name << ": name the conflict target, which SQLite 3.34 requires";
}

TEST(SchemaObjectsTest, UnchangedTablesKeepRowsAndIndexes) {
  auto database = Database::open(":memory:", Database::Mode::kWrite);
  const SchemaObject kept{"table", "kept", "CREATE TABLE kept (a)"};
  const SchemaObject index{"index", "kept_by_a", "CREATE INDEX kept_by_a ON kept (a)"};
  const SchemaObject before{"table", "changed", "CREATE TABLE changed (a)"};
  const SchemaObject trigger{"trigger", "adds",
                             "CREATE TRIGGER adds AFTER INSERT ON changed BEGIN INSERT INTO kept VALUES (1); END"};
  ASSERT_TRUE(apply_schema(*database, {kept, index, before, trigger}));
  ASSERT_TRUE(database->run("INSERT INTO changed VALUES (7)"));
  const SchemaObjects after{kept, index, {"table", "changed", "CREATE TABLE changed (a, b)"}, trigger};
  ASSERT_TRUE(apply_schema(*database, after));
  const auto found = read_schema(*database);
  ASSERT_TRUE(found);
  EXPECT_TRUE(std::ranges::is_permutation(*found, after)) << "a trigger that was dropped with its table is recreated";
  auto rows = database->prepare("SELECT (SELECT count(*) FROM kept), (SELECT count(*) FROM changed)");
  ASSERT_TRUE(*rows->step());
  EXPECT_EQ(rows->number(0), 1);
  EXPECT_EQ(rows->number(1), 0);
}

}  // namespace
}  // namespace kimberlite::tables
