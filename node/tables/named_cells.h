// Finds the columns and cells of a query's result by name. A column can be missing because of the query, the reader's
// rights or the node's release. Thread-safe: the functions use only their arguments.
#pragma once

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "node/tables/query_result.h"

namespace kimberlite::tables {

/// Returns the number of columns if there is none with this name.
inline std::size_t column_index(const QueryResult& result, std::string_view name) {
  return static_cast<std::size_t>(std::ranges::find(result.columns, name) - result.columns.begin());
}

inline bool has_column(const QueryResult& result, std::string_view name) {
  return column_index(result, name) < result.columns.size();
}

/// Returns a cell in one of the result's rows, or null if the column is missing. The cell is const if the row is.
auto* find_cell(const QueryResult& result, auto& row, std::string_view name) {
  const std::size_t column = column_index(result, name);
  return column < row.size() ? &row[column] : nullptr;
}

/// Returns "" for NULL and for a missing column.
inline std::string cell_text(const QueryResult& result, const std::vector<QueryResult::Cell>& row,
                             std::string_view name) {
  const QueryResult::Cell* cell = find_cell(result, row, name);
  return cell == nullptr ? "" : cell->text;
}

/// Does nothing if the column is missing.
inline void remove_column(QueryResult& result, std::string_view name) {
  if (!has_column(result, name)) return;
  const auto column = static_cast<std::ptrdiff_t>(column_index(result, name));
  result.columns.erase(result.columns.begin() + column);
  for (auto& row : result.rows) row.erase(row.begin() + column);
}

}  // namespace kimberlite::tables
