// Reads a sheet of write-offs. See row_readers.h.
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "kimberlite/v1/stock.pb.h"
#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/headings.h"
#include "node/registers/mapping/register_map.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/rows/origin_cells.h"
#include "node/registers/rows/register_sums.h"
#include "node/registers/rows/row_marks.h"
#include "node/registers/rows/row_readers.h"
#include "node/registers/sheet/row_content.h"
#include "node/registers/sheet/side_text.h"
#include "node/registers/stock/allocated_rows.h"
#include "node/registers/stock/write_off_map.h"
#include "proto/base/utf8.h"
#include "proto/messages/schema.h"

namespace kimberlite::registers {
namespace {

Error unknown_write_off_kind(const std::string& cell, SheetReading& reading) {
  std::vector<std::string> choices = choices_of(*v1::WriteOffKind_descriptor());
  choices.emplace_back(kSkip);
  return unknown_choice("kind", cell, std::move(choices), reading,
                        " Skip a domestic sale, because those goods stay in the country's stock.");
}

/// Returns the error for a row that lacks the value, or nullopt if the value is optional.
std::optional<Error> missing_write_off_value(std::string_view key) {
  if (key == "carats")
    return Error{Reason::BAD_AMOUNT, key, "the row has no rough weight, and a polished weight never replaces it",
                 "Enter the weight before polishing in a column \"Rough carats\"."};
  if (key == kWriteOffDateKey)
    return Error{Reason::BAD_DATES, key, "the row has no date",
                 "Enter a day, or a month such as March 2027, in a column \"Date\"."};
  if (key != "kind") return std::nullopt;
  return Error{Reason::BAD_REQUEST, key, "the row has no reason",
               "Enter one, such as polished, in a column \"Reason\"."};
}

class WriteOffReader : public RowReader {
 public:
  using RowReader::RowReader;

  void read(Row row, std::vector<ImportLine>& lines) {
    if (is_total(row)) {
      sums_.compare(row, reading_);
      return side_text_.review_total(row);
    }
    const std::size_t weight = columns_.find("carats");
    if (weight < columns_.size() && is_nil_return(cell_text(row, weight))) row.cells[weight].assign(1, '0');
    std::string_view skipped = reason_to_skip(row, columns_, reading_);
    if (skipped.empty() && columns_.value_or_above(row, columns_.find("kind")) == kSkip) {
      skipped = "no_write_off";
      // The next row may repeat this one's company or date.
      for (const std::string_view key : kWriteOffKeys) columns_.value_or_above(row, columns_.find(key));
    }
    sums_.add(row, skipped.empty());
    if (skipped == "cancelled" || skipped == kHiddenRows) keep_withdrawn(row);
    if (!skipped.empty()) return reading_.skip(row.line, skipped);
    ImportLine line = line_of(row);
    if (weight < columns_.size() && row.cells.size() == columns_.size() &&
        columns_.amount(row, weight).value_or(1) == 0) {
      if (line.event) reading_.withdrawn.push_back(std::move(line));
      return reading_.skip(row.line, "no_figures");
    }
    if (row.is_merged(weight)) {
      const Error fault{Reason::BAD_AMOUNT, "carats", "one cell is merged across several rows",
                        "Unmerge it and enter each row's own weight."};
      reject_line(line, fault);
      if (!lines.empty()) reject_line(lines.back(), fault);
    }
    lines.push_back(std::move(line));
  }

  /// Parses the cancelled and hidden rows. Call it last. These rows raise no question and no notice.
  void read_withdrawn() {
    SheetReading result = reading_;
    for (Row& row : withdrawn_)
      if (ImportLine line = line_of(row); line.event) result.withdrawn.push_back(std::move(line));
    reading_ = std::move(result);
  }

 private:
  /// Keeps the row with the values that it repeats. Its remark is no part of its id, and may mention the cancellation.
  void keep_withdrawn(const Row& row) {
    std::vector<std::string>& cells = withdrawn_.emplace_back(row).cells;
    for (std::size_t at = 0; at < cells.size(); ++at)
      if (at == columns_.find("cause"))
        cells[at].clear();
      else if (!is_filled(row, at))
        cells[at] = columns_.value_or_above(row, at);
  }

  [[nodiscard]] std::string cell_of(const Row& row, std::string_view key) const {
    const std::size_t column = columns_.find(key);
    return columns_.mark_of(row, column) == ValueMark::kDefault ? std::string() : columns_.value(row, column);
  }

  /// A company's name or a remark may begin with "total", and a total may have no label.
  [[nodiscard]] bool is_total(const Row& row) const {
    const std::string trader = cell_of(row, "trader");
    const std::string kind = cell_of(row, "kind");
    const std::string date = cell_of(row, kWriteOffDateKey);
    if (!is_total_row(row))
      return trader.empty() && kind.empty() && date.empty() && !cell_of(row, "carats").empty() &&
             cell_of(row, kOriginKey).empty() && cell_of(row, kSourcesKey).empty();
    Row rest = row;
    for (const char* key : {"trader", "cause"})
      if (const std::size_t at = columns_.find(key); at < rest.cells.size() && !is_word(Word::kTotal, rest.cells[at]))
        rest.cells[at].clear();
    return is_total_row(rest) || trader.empty() || (reading_.map.has_key("kind") ? kind : date).empty();
  }

  ImportLine line_of(Row& row) {
    ImportLine line{.number = row.line, .last = row.line, .action = std::string(kWriteOffEvent)};
    line.fields["action"] = kWriteOffEvent;
    line.fault = row_fault(row, columns_);
    ValueMarks marks;
    for (const std::string_view key : kWriteOffKeys)
      line.keep_first(read_cell(key, value_of(row, key, marks), line, marks));
    line.keep_first(companies_.name_in_causes(line.fields));
    if (!line.fault) parse_line_event(line, columns_.notations(), field_sets_);
    if (line.event) field_sets_.record_marks(line, std::move(marks));
    return line;
  }

  /// Returns the row's cell, the cell above it or the default.
  std::string value_of(const Row& row, std::string_view key, ValueMarks& marks) {
    const std::size_t column = columns_.find(key);
    std::string cell = columns_.value_or_above(row, column);
    for (std::size_t at = column + 1; at < columns_.size(); ++at)
      if (columns_[at].key == key && is_filled(row, at)) cell.append("\n").append(columns_.value(row, at));
    if (const auto mark = columns_.mark_of(row, column)) marks.emplace(key, *mark);
    if (!cell.empty()) return cell == "-" ? std::string() : cell;
    if (column < columns_.size() && (key == "trader" || key == "kind" || key == kWriteOffDateKey))
      columns_.ask_about_empty_cells(column, key == "trader");
    marks.emplace(key, ValueMark::kDefault);
    return std::string(answer_in(reading_.map.defaults, key));
  }

  std::optional<Error> read_cell(std::string_view key, std::string cell, ImportLine& line, ValueMarks& marks) {
    if (key == kSourcesKey && cell.empty()) {
      line.fields[kAllocatedKey] = true;
      marks.emplace(kAllocatedKey, ValueMark::kDerived);
    }
    if (cell.empty() || key == "year") return missing_write_off_value(key);
    if (!is_utf8(cell)) return not_utf8_error(key);
    if (key == kOriginKey) return read_origin_cell(cell, event_, options_.participants, reading_, line.fields, marks);
    if (key == kReferenceKey) {
      // A spreadsheet drops the leading zeros of a number, and some programs add a decimal.
      if (cell.ends_with(".0")) cell.erase(cell.rfind('.'));
      line.reference = std::make_shared<const std::string>(cell.erase(0, cell.find_first_not_of('0')));
      return std::nullopt;
    }
    if (key == "trader") {
      CompanyCell company{.key = std::string(key), .text = std::move(cell)};
      return companies_.resolve(event_, company, {}, line.fields, marks);
    }
    if (key == "kind") {
      if (write_off_kind_of(cell).empty()) return unknown_write_off_kind(cell, reading_);
      cell = write_off_kind_of(cell);
    }
    if (key == "cause" && mentions_cancellation(cell))
      return Error{Reason::BAD_REQUEST, key, "the remark mentions a cancellation",
                   "Remove the row, or reword the remark."};
    return store_cell(column_field(event_, key), cell, key, line.fields);
  }

  const EventKind& event_ = *event_kind_named(kWriteOffEvent);
  std::vector<Row> withdrawn_;
};

}  // namespace

std::vector<ImportLine> read_write_off_rows(Table table, const ReadingOptions& options, SheetReading& reading) {
  if (!reading.map.supplies("kind") && !reading.map.has_key(kUndecidedKey))
    reading.ask_nonblocking(
        "default", "kind", "missing_field", {{"field", "kind"}},
        "No column says what happened to the goods. Add a column \"Reason\", or give the reason for all rows.",
        choices_of(*v1::WriteOffKind_descriptor()));
  WriteOffReader reader(table, options, reading);
  std::vector<ImportLine> lines;
  for (Row& row : table.rows) reader.read(std::move(row), lines);
  reader.read_withdrawn();
  for (const ImportLine& line : lines) add_to_totals(line, reading.totals);
  return lines;
}

}  // namespace kimberlite::registers
