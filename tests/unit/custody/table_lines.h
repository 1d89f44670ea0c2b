// Queries the tables as a node does, for the tests of `trace`, `shares` and `mining_trace`.
#pragma once

#include <absl/strings/str_join.h>

#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include "node/tables/row_filter.h"

namespace kimberlite::tables {

/// Returns the given columns of each row on the first page, separated by "|". Returns the error as the only line.
inline std::vector<std::string> table_lines(Database& database, const access::Reader& reader, const std::string& target,
                                            const std::vector<std::string>& columns) {
  auto rows = open_rows_as(database, reader, parse_query(target).value());
  const auto page = rows ? rows->page() : std::unexpected(rows.error());
  if (!page) return {page.error().to_string()};
  std::vector<std::string> lines;
  for (const auto& row : page->rows) {
    std::vector<std::string> cells;
    cells.reserve(columns.size());
    for (const std::string& column : columns)
      cells.push_back(row.at(std::ranges::find(page->columns, column) - page->columns.begin()).text);
    lines.push_back(absl::StrJoin(cells, "|"));
  }
  return lines;
}

/// Opens a connection with the row filter of `reader`.
inline Database open_as(const std::filesystem::path& file, const access::Reader& reader) {
  Database database = Database::open(file, Database::Mode::kRead).value();
  apply_row_filter(database, reader).value();
  return database;
}

}  // namespace kimberlite::tables
