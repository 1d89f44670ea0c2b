#include "node/tables/schema_objects.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <sqlite3.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "node/tables/schema_tables.h"
#include "node/tables/schema_views.h"
#include "node/tables/sql_shorthands.h"
#include "node/tables/value_tables.h"
#include "node/tables/views.h"
#include "node/tables/writing/running_totals.h"
#include "proto/base/assert.h"
#include "proto/crypto/digest.h"
#include "proto/messages/schema.h"

namespace kimberlite::tables {
namespace {

constexpr const char* kEvents =
    "CREATE TABLE events (log_index INTEGER, position INTEGER, height INTEGER, at TEXT, party TEXT, action TEXT, "
    "number TEXT, public_key TEXT, envelope_id TEXT, PRIMARY KEY (log_index, position)) WITHOUT ROWID;"
    "CREATE INDEX events_by_number ON events (number, log_index);"
    "CREATE TABLE recovery_signatures (epoch INTEGER, participant TEXT, public_key TEXT, height INTEGER, log_index "
    "INTEGER, at TEXT, block TEXT, PRIMARY KEY (epoch, participant)) WITHOUT ROWID;"
    "CREATE TABLE tables (version TEXT, chain_id TEXT, height INTEGER, log_size INTEGER, clock TEXT, clock_ms "
    "INTEGER, "
    "replay INTEGER)";

std::string build_schema_sql() {
  std::string all = std::string(kEvents) + ";";
  for (const RecordKind& kind : record_kinds())
    for (const MessageTable& table : record_tables(kind)) all += create_statement(table) + ";";
  for (const EventKind& kind : event_kinds())
    for (const MessageTable& table : event_tables(kind)) all += create_statement(table) + ";";
  all += value_tables_schema();
  all += schema_views();
  for (const std::string_view view : kViews) all += expand_shorthands(std::string(view));
  return all;
}

/// Removes the white space and the comment lines at the start of `sql`.
void skip_to_statement(std::string_view& sql) {
  while (sql.starts_with("--") || sql.starts_with(' ') || sql.starts_with('\n'))
    sql.remove_prefix(sql.starts_with("--") ? std::min(sql.find('\n'), sql.size()) : 1);
}

/// Removes the first statement from `sql`, and returns it without its semicolon. Earlier semicolons can be part of a
/// comment, a string or a trigger.
std::string take_statement(std::string_view& sql) {
  std::size_t end = sql.find(';');
  while (end != std::string_view::npos && sqlite3_complete(std::string(sql.substr(0, end + 1)).c_str()) == 0)
    end = sql.find(';', end + 1);
  KIMBERLITE_ASSERT(end != std::string_view::npos, "every statement of the schema ends with a semicolon");
  std::string statement(sql.substr(0, end));
  sql.remove_prefix(end + 1);
  return statement;
}

/// REQUIRES: `statement` starts with "CREATE KIND NAME". The name may be in double quotes.
SchemaObject object_created_by(std::string statement) {
  const std::size_t kind = statement.find(' ') + 1;
  const std::size_t kind_end = statement.find(' ', kind);
  const std::size_t name = statement.find_first_not_of(" \"", kind_end);
  const std::size_t name_end = statement.find_first_of(" \"(\n", name);
  return {absl::AsciiStrToLower(statement.substr(kind, kind_end - kind)), statement.substr(name, name_end - name),
          std::move(statement)};
}

void append_objects(std::string_view sql, SchemaObjects& objects) {
  for (skip_to_statement(sql); !sql.empty(); skip_to_statement(sql))
    objects.push_back(object_created_by(take_statement(sql)));
}

}  // namespace

// Running the SQL would split it too, but would take as long as creating the file. A test compares the two results.
const SchemaObjects& expected_schema() {
  static const SchemaObjects kObjects = [] {
    SchemaObjects objects;
    append_objects(build_schema_sql(), objects);
    append_objects(running_totals_sql(objects), objects);
    return objects;
  }();
  return kObjects;
}

const std::string& schema_fingerprint() {
  constexpr std::size_t kDigits = 16;
  const auto add = [](std::string* all, const SchemaObject& object) { all->append(object.statement); };
  static const std::string kVersion = sha256(absl::StrJoin(expected_schema(), ";", add)).hex().substr(0, kDigits);
  return kVersion;
}

Result<SchemaObjects> read_schema(Database& database) {
  TRY_ASSIGN(
      auto rows,
      database.prepare(
          "SELECT type, name, sql FROM main.sqlite_schema WHERE sql IS NOT NULL AND name NOT LIKE 'sqlite%' ORDER BY "
          "rowid"));
  SchemaObjects objects;
  auto more = rows.step();
  for (; more && *more; more = rows.step()) objects.push_back({rows.text(0), rows.text(1), rows.text(2)});
  return more ? Result<SchemaObjects>(std::move(objects)) : std::unexpected(more.error());
}

Result<void> apply_schema(Database& database, const SchemaObjects& wanted) {
  TRY_ASSIGN(const auto before, read_schema(database));
  // IF EXISTS is needed because dropping a table also drops its indexes and triggers.
  for (const SchemaObject& object : before)
    if (!std::ranges::contains(wanted, object))
      TRY(database.run("DROP " + object.kind + " IF EXISTS main.\"" + object.name + "\""));
  TRY_ASSIGN(const auto kept, read_schema(database));
  for (const SchemaObject& object : wanted)
    if (!std::ranges::contains(kept, object)) TRY(database.run(object.statement));
  return {};
}

}  // namespace kimberlite::tables
