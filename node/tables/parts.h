// The schema objects of a tables file: its tables, indexes, views and triggers. SQLite stores each CREATE statement, so
// comparing the statements shows what differs between releases. Thread-safe, except for the database argument.
#pragma once

#include <string>
#include <vector>

#include "node/tables/sqlite.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

struct Part {
  std::string kind;  ///< "table", "index", "view" or "trigger"
  std::string name;
  std::string statement;  ///< The CREATE statement, as SQLite stores it.
  friend bool operator==(const Part&, const Part&) = default;
};

/// Schema objects in an order in which they can be created.
using Parts = std::vector<Part>;

/// Returns the schema objects that this release defines.
const Parts& all_parts();
/// Returns a hash of this release's SQL. Any change of the text, even of a comment, changes the hash.
const std::string& parts_version();

Result<Parts> parts_of(Database& database);

/// Drops the objects that are not in `wanted`, and creates the missing ones. Unchanged tables keep their rows.
Result<void> make_parts(Database& database, const Parts& wanted);

}  // namespace kimberlite::tables
