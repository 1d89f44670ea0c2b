#include "node/tables/csv.h"

#include "node/tables/columns.h"
#include "proto/text/csv_writer.h"

namespace kimberlite::tables {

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
  std::string text;
  for (const auto& row : result.rows) {
    for (std::size_t column = 0; column < row.size(); ++column) {
      if (column > 0) text += ',';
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
