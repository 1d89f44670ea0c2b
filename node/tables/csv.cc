#include "node/tables/csv.h"

#include <algorithm>
#include <cstddef>
#include <vector>

#include "node/tables/columns.h"
#include "proto/text/csv_writer.h"

namespace kimberlite::tables {
namespace {

/// Returns, for each column, the index of the column with the time at which its figure was measured, or else its own
/// index. Until that time the tables store 0, which people would read as a total loss.
std::vector<std::size_t> measured_at_columns(const std::vector<std::string>& columns) {
  std::vector<std::size_t> times;
  for (const std::string& column : columns) {
    const std::string_view time = column.starts_with("received_")          ? "received"
                                  : column.starts_with("acknowledgement_") ? "acknowledgement_at"
                                                                           : "";
    const auto found = std::ranges::find(columns, time);
    times.push_back(found == columns.end() ? times.size() : static_cast<std::size_t>(found - columns.begin()));
  }
  return times;
}

}  // namespace

std::string Csv::header(const QueryResult& result) const {
  std::string text(for_people_ ? kCsvByteOrderMark : "");
  for (std::size_t column = 0; column < result.columns.size(); ++column) {
    if (column > 0) text += ',';
    append_csv_cell(text, for_people_ ? readable_name(result.columns[column]) : result.columns[column]);
  }
  return text + "\r\n";
}

void Csv::add_cell(std::string& text, std::string_view column, const QueryResult::Cell& cell) const {
  if (cell.is_number) {
    text += for_people_ ? decimal_cell(column, cell) : cell.text;
    return;
  }
  const bool has_codes = for_people_ && (has_parties(column) || column == "origin");
  const auto name = has_codes ? names_.find(cell.text) : names_.end();
  append_csv_cell(text, name == names_.end() ? cell.text : name->second);
}

std::string Csv::rows(const QueryResult& result) const {
  const std::vector<std::size_t> measured_at = measured_at_columns(result.columns);
  std::string text;
  for (const auto& row : result.rows) {
    for (std::size_t column = 0; column < row.size(); ++column) {
      if (column > 0) text += ',';
      if (for_people_ && row[column].text == "0" && row[measured_at[column]].is_null) continue;
      add_cell(text, result.columns[column], row[column]);
    }
    text += "\r\n";
  }
  return text;
}

std::string to_csv(const QueryResult& result) {
  const Csv csv;
  return csv.header(result) + csv.rows(result);
}

}  // namespace kimberlite::tables
