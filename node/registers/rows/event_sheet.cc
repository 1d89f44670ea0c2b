#include "node/registers/rows/event_sheet.h"

#include <algorithm>
#include <utility>

#include "node/registers/mapping/columns.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/rows/company_cells.h"
#include "node/registers/rows/origin_cells.h"
#include "node/registers/rows/register_columns.h"
#include "node/registers/rows/row_marks.h"
#include "proto/base/utf8.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"
#include "proto/text/typed_value.h"

namespace kimberlite::registers {
namespace {

constexpr std::string_view kEventKey = "action";

ImportLine line_of_row(const std::vector<std::string>& keys, const RegisterColumns& columns, Row row,
                       const ParticipantNames& participants, CompanyCells& companies, SheetReading& reading) {
  ImportLine line;
  line.number = line.last = row.line;
  line.fault = check_row_width(row, keys.size());
  if (!line.fault) line.fault = mark_fault(row, columns);
  if (line.fault) return line;
  const auto event_column = std::ranges::find(keys, kEventKey);
  const EventKind* event = event_kind_named(cell_text(row, static_cast<std::size_t>(event_column - keys.begin())));
  for (std::size_t column = 0; column < keys.size(); ++column) {
    const std::string cell = columns.value(row, column);
    if (cell.empty() || keys[column].empty()) continue;
    if (event != nullptr && is_utf8(cell) && takes_origin_list(*event, keys[column], reading.rules_version)) {
      line.fault = read_origin_cell(cell, *event, participants, reading, line.fields);
      if (line.fault) return line;
      continue;
    }
    const auto text = companies.resolve(event == nullptr ? "" : event->name, keys[column], cell);
    if (!text) {
      line.fault = text.error();
      return line;
    }
    auto value = is_utf8(cell)
                     ? value_of_cell(event == nullptr ? nullptr : field_named(*event->type, keys[column]), *text)
                     : std::unexpected(not_utf8_error(keys[column]));
    if (!value) {
      line.fault = value.error();
      return line;
    }
    line.fields[keys[column]] = std::move(*value);
  }
  return line;
}

}  // namespace

Error not_utf8_error(const std::string& field) {
  return {Reason::NOT_UTF8, field,
          "the cell is not valid UTF-8. Save the file as \"CSV UTF-8\", or name its encoding, as in --encoding "
          "windows-1252."};
}

std::optional<Error> check_row_width(Row& row, std::size_t names) {
  while (row.cells.size() > names && trimmed(row.cells.back()).empty()) row.cells.pop_back();
  if (row.cells.size() == names) return std::nullopt;
  return Error{Reason::BAD_REQUEST, "row",
               "the row has " + std::to_string(row.cells.size()) + " cells, but there are " + std::to_string(names) +
                   " column headings" +
                   (row.cells.size() > names ? ". If a cell contains a comma, put the cell in quotation marks, or save "
                                               "the file with semicolons as separators."
                                             : ". Add the missing cells.")};
}

std::vector<ImportLine> read_event_sheet(Table table, const ReadingOptions& options, SheetReading& reading) {
  const std::vector<std::string> keys = event_columns(table.names, reading.rules_version).value();
  const RegisterColumns columns(table, reading);
  CompanyCells companies(options.companies, reading);
  std::vector<ImportLine> lines;
  for (Row& row : table.rows)
    if (is_cancelled_row(row, columns, reading))
      reading.skip(row.line, "cancelled");
    else
      lines.push_back(line_of_row(keys, columns, std::move(row), options.participants, companies, reading));
  return lines;
}

}  // namespace kimberlite::registers
