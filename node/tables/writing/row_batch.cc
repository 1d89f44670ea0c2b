#include "node/tables/writing/row_batch.h"

#include <absl/strings/str_cat.h>
#include <sqlite3.h>

#include <span>

#include "proto/base/assert.h"

namespace kimberlite::tables {
namespace {

/// The name of the table-valued function, and the type of the pointer that it takes.
constexpr const char* kRowBatchName = "row_batch";

/// Returns "c0, c1, ..." with `count` names.
std::string batch_columns(std::size_t count) {
  std::string names;
  for (std::size_t column = 0; column < count; ++column) absl::StrAppend(&names, column == 0 ? "c" : ", c", column);
  return names;
}

}  // namespace

/// The callbacks of SQLite's virtual table interface. The batch arrives in a hidden column after the visible ones.
struct RowBatchModule {
  struct Cursor : sqlite3_vtab_cursor {
    const RowBatch* batch{};
    std::size_t row{};
  };
  static Cursor& of(sqlite3_vtab_cursor* cursor) { return *static_cast<Cursor*>(cursor); }

  static int connect(sqlite3* database, void* /*data*/, int /*count*/, const char* const* /*arguments*/,
                     sqlite3_vtab** table, char** /*error*/) {
    const std::string layout = "CREATE TABLE x(" + batch_columns(kBatchColumnsMax) + ", batch HIDDEN)";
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
      if (constraints[index].iColumn != static_cast<int>(kBatchColumnsMax) || constraints[index].usable == 0) continue;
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
    of(cursor).batch = static_cast<const RowBatch*>(sqlite3_value_pointer(arguments[0], kRowBatchName));
    of(cursor).row = 0;
    return SQLITE_OK;
  }
  static int next(sqlite3_vtab_cursor* cursor) {
    ++of(cursor).row;
    return SQLITE_OK;
  }
  static int is_at_end(sqlite3_vtab_cursor* cursor) {
    return of(cursor).batch == nullptr || of(cursor).row >= of(cursor).batch->rows() ? 1 : 0;
  }
  static int column(sqlite3_vtab_cursor* cursor, sqlite3_context* result, int index) {
    const RowBatch& batch = *of(cursor).batch;
    if (static_cast<std::size_t>(index) >= batch.columns_) return SQLITE_OK;
    const RowBatch::Cell& cell = batch.cells_[of(cursor).row * batch.columns_ + static_cast<std::size_t>(index)];
    if (cell.kind == RowBatch::Cell::Kind::kNumber) sqlite3_result_int64(result, cell.value);
    if (cell.kind == RowBatch::Cell::Kind::kText)
      sqlite3_result_text(result, batch.texts_.data() + cell.value, static_cast<int>(cell.text_bytes), SQLITE_STATIC);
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

RowBatch::RowBatch(std::size_t columns) : columns_(columns) {
  KIMBERLITE_ASSERT(columns > 0 && columns <= kBatchColumnsMax, "a table's columns fit into a batch");
}

Result<void> RowBatch::enable(Database& database) {
  static const sqlite3_module kCallbacks = RowBatchModule::callbacks();
  return database.add_module(kRowBatchName, kCallbacks);
}

std::string RowBatch::select() const {
  return "SELECT " + batch_columns(columns_) + " FROM " + kRowBatchName + "(?) WHERE true";
}

RowBatch& RowBatch::add(std::int64_t number) {
  cells_.push_back({.kind = Cell::Kind::kNumber, .value = number});
  return *this;
}

RowBatch& RowBatch::add(std::string_view text) {
  cells_.push_back(
      {Cell::Kind::kText, static_cast<std::uint32_t>(text.size()), static_cast<std::int64_t>(texts_.size())});
  texts_.append(text);
  return *this;
}

RowBatch& RowBatch::add_null() {
  cells_.emplace_back();
  return *this;
}

Result<void> RowBatch::run(Statement& statement) {
  KIMBERLITE_ASSERT(cells_.size() % columns_ == 0, "the last row of a batch is complete");
  Result<void> done = statement.bind_pointer(0, this, kRowBatchName).run();
  clear();
  return done;
}

void RowBatch::clear() {
  cells_ = std::vector<Cell>();
  std::string().swap(texts_);
}

}  // namespace kimberlite::tables
