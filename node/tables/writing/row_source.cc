#include "node/tables/writing/row_source.h"

#include <absl/strings/str_cat.h>
#include <sqlite3.h>

#include <span>

namespace kimberlite::tables {
namespace {

/// The callbacks of SQLite's virtual table interface. The source arrives in a hidden column after the visible ones.
struct RowSourceModule {
  struct Cursor : sqlite3_vtab_cursor {
    const RowSource* source{};
    std::size_t row{};
  };
  static Cursor& of(sqlite3_vtab_cursor* cursor) { return *static_cast<Cursor*>(cursor); }

  static int connect(sqlite3* database, void* /*data*/, int /*count*/, const char* const* /*arguments*/,
                     sqlite3_vtab** table, char** /*error*/) {
    const std::string layout = "CREATE TABLE x(" + RowSource::column_names(kRowSourceColumnsMax) + ", source HIDDEN)";
    const int declared = sqlite3_declare_vtab(database, layout.c_str());
    if (declared == SQLITE_OK) *table = new sqlite3_vtab{};
    return declared;
  }
  static int disconnect(sqlite3_vtab* table) {
    delete table;
    return SQLITE_OK;
  }
  static int plan(sqlite3_vtab* /*table*/, sqlite3_index_info* query) {
    const std::span constraints(query->aConstraint, static_cast<std::size_t>(query->nConstraint));
    for (std::size_t index = 0; index < constraints.size(); ++index) {
      if (constraints[index].iColumn != static_cast<int>(kRowSourceColumnsMax) || constraints[index].usable == 0)
        continue;
      query->aConstraintUsage[index] = {.argvIndex = 1, .omit = 1};
      query->estimatedCost = 1;
      return SQLITE_OK;
    }
    return SQLITE_CONSTRAINT;
  }
  static int open(sqlite3_vtab* /*table*/, sqlite3_vtab_cursor** cursor) {
    *cursor = new Cursor{};
    return SQLITE_OK;
  }
  static int close(sqlite3_vtab_cursor* cursor) {
    delete &of(cursor);
    return SQLITE_OK;
  }
  static int rewind(sqlite3_vtab_cursor* cursor, int /*plan*/, const char* /*name*/, int /*count*/,
                    sqlite3_value** arguments) {
    of(cursor).source = static_cast<const RowSource*>(sqlite3_value_pointer(arguments[0], kRowSourceName));
    of(cursor).row = 0;
    return SQLITE_OK;
  }
  static int next(sqlite3_vtab_cursor* cursor) {
    ++of(cursor).row;
    return SQLITE_OK;
  }
  static int is_at_end(sqlite3_vtab_cursor* cursor) {
    return of(cursor).source == nullptr || of(cursor).row >= of(cursor).source->rows() ? 1 : 0;
  }
  static int column(sqlite3_vtab_cursor* cursor, sqlite3_context* result, int index) {
    const RowSource::Value value = of(cursor).source->value(of(cursor).row, static_cast<std::size_t>(index));
    if (const auto* number = std::get_if<std::int64_t>(&value)) sqlite3_result_int64(result, *number);
    if (const auto* text = std::get_if<std::string_view>(&value))
      sqlite3_result_text(result, text->data(), static_cast<int>(text->size()), SQLITE_STATIC);
    return SQLITE_OK;
  }
  static int row_id(sqlite3_vtab_cursor* cursor, sqlite3_int64* id) {
    *id = static_cast<sqlite3_int64>(of(cursor).row);
    return SQLITE_OK;
  }

  static sqlite3_module callbacks() {
    sqlite3_module all{};
    all.xConnect = connect;
    all.xDisconnect = disconnect;
    all.xBestIndex = plan;
    all.xOpen = open;
    all.xClose = close;
    all.xFilter = rewind;
    all.xNext = next;
    all.xEof = is_at_end;
    all.xColumn = column;
    all.xRowid = row_id;
    return all;
  }
};

}  // namespace

Result<void> RowSource::enable(Database& database) {
  static const sqlite3_module kCallbacks = RowSourceModule::callbacks();
  if (database.prepare(absl::StrCat("SELECT 1 FROM ", kRowSourceName, "(?)"))) return {};
  return database.add_module(kRowSourceName, kCallbacks);
}

void RowSource::bind(Statement& statement, int parameter, std::unique_ptr<RowSource> source) {
  statement.bind_pointer(parameter, source.release(), kRowSourceName,
                         [](void* owned) { delete static_cast<RowSource*>(owned); });
}

std::string RowSource::column_names(std::size_t count) {
  std::string names;
  for (std::size_t column = 0; column < count; ++column) absl::StrAppend(&names, column == 0 ? "c" : ", c", column);
  return names;
}

}  // namespace kimberlite::tables
