#include "node/tables/schema_objects.h"

#include <algorithm>
#include <utility>

#include "node/tables/schema_tables.h"
#include "node/tables/schema_views.h"
#include "node/tables/value_tables.h"
#include "node/tables/views.h"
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

std::string statements() {
  std::string all = std::string(kEvents) + ";";
  for (const RecordKind& kind : record_kinds())
    for (const MessageTable& table : record_tables(kind)) all += create_statement(table) + ";";
  for (const EventKind& kind : event_kinds())
    for (const MessageTable& table : event_tables(kind)) all += create_statement(table) + ";";
  all += value_tables_schema();
  all += schema_views();
  for (const std::string_view view : kViews) all += view;
  return all;
}

}  // namespace

// Running the SQL in an in-memory database splits it into statements, in exactly the form that a file stores.
const SchemaObjects& expected_schema() {
  static const SchemaObjects kObjects = [] {
    auto memory = Database::open(":memory:", Database::Mode::kWrite);
    KIMBERLITE_ASSERT(memory && memory->run(statements()), "the SQL for the tables and views is valid");
    auto objects = read_schema(*memory);
    KIMBERLITE_ASSERT(objects, "the schema of an in-memory database can be read");
    return *std::move(objects);
  }();
  return kObjects;
}

const std::string& schema_fingerprint() {
  constexpr std::size_t kDigits = 16;
  static const std::string kVersion = sha256(statements()).hex().substr(0, kDigits);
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
    if (std::ranges::find(wanted, object) == wanted.end())
      TRY(database.run("DROP " + object.kind + " IF EXISTS main.\"" + object.name + "\""));
  TRY_ASSIGN(const auto kept, read_schema(database));
  for (const SchemaObject& object : wanted)
    if (std::ranges::find(kept, object) == kept.end()) TRY(database.run(object.statement));
  return {};
}

}  // namespace kimberlite::tables
