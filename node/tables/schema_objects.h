// The schema objects of a tables file: its tables, indexes, views and triggers. SQLite stores each CREATE statement, so
// comparing the statements shows what differs between releases. Thread-safe, except for the database argument.
#pragma once

#include <string>
#include <vector>

#include "node/tables/sqlite.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

struct SchemaObject {
  std::string kind;  ///< "table", "index", "view" or "trigger"
  std::string name;
  std::string statement;  ///< The CREATE statement, as SQLite stores it.
  friend bool operator==(const SchemaObject&, const SchemaObject&) = default;
};

/// Schema objects in an order in which they can be created.
using SchemaObjects = std::vector<SchemaObject>;

/// Returns the schema objects that this release defines.
const SchemaObjects& expected_schema();
/// Returns a hash of those objects' statements.
const std::string& schema_fingerprint();

Result<SchemaObjects> read_schema(Database& database);

/// Drops the objects that are not in `wanted`, and creates the missing ones. Unchanged tables keep their rows.
Result<void> apply_schema(Database& database, const SchemaObjects& wanted);

}  // namespace kimberlite::tables
