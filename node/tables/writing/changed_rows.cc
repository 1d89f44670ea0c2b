#include "node/tables/writing/changed_rows.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <cstddef>
#include <string_view>
#include <variant>

#include "node/tables/writing/row_source.h"

namespace kimberlite::tables {
namespace {

RowSource::Value stored_value(const Statement& row, int column) {
  if (row.is_null(column)) return {};
  if (row.is_number(column)) return row.number(column);
  return row.text_view(column);
}

}  // namespace

Result<bool> ChangedRows::add(Database& database, const RowBatch& rows) {
  if (!find_) {
    TRY_ASSIGN(auto compiled, database.prepare("SELECT * FROM \"" + table_ + "\" WHERE key = ?"));
    find_ = std::move(compiled);
  }
  const std::size_t row = rows.rows() - 1;
  Result<bool> exists = find_->bind(0, std::get<std::string_view>(rows.value(row, 0))).step();
  Change change{exists.value_or(false), {0}};
  for (int column = 1, end = find_->columns(); column < end; ++column)
    if (rows.value(row, column) != (change.first ? stored_value(*find_, column) : RowSource::Value()))
      change.second.push_back(column);
  find_->reset();
  if (!exists || (*exists && change.second.size() == 1)) return exists;
  RowBatch& batch = batches_.try_emplace(change, change.second.size()).first->second;
  for (const int column : change.second) batch.add_value(rows.value(row, column));
  return exists;
}

std::string ChangedRows::statement_for(const Change& change, const std::string& select) const {
  const auto& [exists, columns] = change;
  std::vector<std::string> parts;
  for (std::size_t at = exists ? 1 : 0; at < columns.size(); ++at)
    parts.push_back(absl::StrCat("\"", find_->name(columns[at]), "\"", exists ? absl::StrCat(" = c", at) : ""));
  const std::string list = absl::StrJoin(parts, ", ");
  return exists ? absl::StrCat("UPDATE \"", table_, "\" SET ", list, " FROM (", select, ") WHERE key = c0")
                : absl::StrCat("INSERT INTO \"", table_, "\" (", list, ") ", select);
}

Result<void> ChangedRows::flush(Database& database) {
  for (auto& [change, batch] : std::exchange(batches_, {})) {
    TRY_ASSIGN(auto statement, database.prepare_cached(statement_for(change, batch.select())));
    TRY(batch.run(statement));
  }
  return {};
}

}  // namespace kimberlite::tables
