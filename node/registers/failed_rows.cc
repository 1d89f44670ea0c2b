#include "node/registers/failed_rows.h"

#include <algorithm>
#include <set>
#include <utility>

#include "node/registers/mapping/columns.h"
#include "node/registers/prepared_sheet.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/rows/register_columns.h"
#include "node/registers/sheet/file_text.h"
#include "node/registers/statistics/row_periods.h"
#include "node/registers/statistics/statistics_keys.h"
#include "node/registers/stock/write_off_map.h"
#include "proto/base/assert.h"
#include "proto/base/json_object.h"
#include "proto/text/csv_writer.h"

namespace kimberlite::registers {
namespace {

namespace json = boost::json;

/// Precedes a cell whose meaning is open, so that the row keeps failing until the user enters the right value.
constexpr std::string_view kOpenMark = "? ";

/// Writes the failed rows of a sheet. A cell's meaning can depend on other rows and on the workbook, which the new file
/// lacks. So each cell is written with the value that it stood for.
class FailedSheet {
 public:
  FailedSheet(PreparedSheet& sheet, const ImportFile& file, const Problems& problems)
      : table_(sheet.table),
        reading_(sheet.reading),
        columns_(sheet.table, sheet.reading),
        problems_(problems),
        incomplete_(file.reading->incomplete) {
    for (const auto& [first, further] : file.reading->joined)
      for (const std::uint64_t line : further) first_lines_[line] = first;
    for (const SkippedRow& row : file.reading->skipped)
      if (!file.reading->is_issued(row)) skipped_.insert(row.line);
  }

  std::string write() {
    for (std::size_t at = 0; at < table_.rows.size(); ++at) add_if_failed(at);
    if (reading_.kind == SheetKind::kStatistics) name_periods();
    for (std::size_t at = 0; at < columns_.size(); ++at) mark_ambiguous_cells(at);
    std::vector<std::string> names = table_.names;
    const std::size_t column = problem_column(names);
    if (column == names.size()) names.emplace_back(kProblemKey);
    std::string text = std::string(kCsvByteOrderMark) + csv_row(names, table_.separator);
    for (auto& [source, cells] : rows_) {
      // A row with too many cells keeps them all, after the problem.
      if (column == table_.names.size()) cells.insert(cells.begin() + static_cast<std::ptrdiff_t>(column), "");
      const auto problem = problems_.find(source->line);
      cells[column] = problem == problems_.end() ? std::string() : problem->second;
      text += csv_row(cells, table_.separator);
    }
    return text;
  }

 private:
  [[nodiscard]] std::uint64_t first_line_of(const Row& row) const {
    const auto first = first_lines_.find(row.line);
    return first == first_lines_.end() ? row.line : first->second;
  }

  /// Returns true if the row's cell is merged with the cell above it, which belongs to another event.
  [[nodiscard]] bool is_shared_with_above(std::size_t row, std::size_t column) const {
    return row > 0 && row < table_.rows.size() && table_.rows[row].is_merged(column) &&
           (reading_.kind == SheetKind::kStatistics ||
            first_line_of(table_.rows[row]) != first_line_of(table_.rows[row - 1]));
  }

  void add_if_failed(std::size_t index) {
    const Row& row = table_.rows[index];
    if (skipped_.contains(row.line)) return;
    const bool continues = reading_.kind == SheetKind::kRegister && first_line_of(row) != row.line;
    const bool has_failed = problems_.contains(first_line_of(row));
    std::vector<std::string> cells(has_failed ? std::max(row.cells.size(), table_.names.size()) : 0);
    for (std::size_t at = 0; at < std::max(cells.size(), columns_.size()); ++at) {
      const bool is_read = at < columns_.size() && (is_value_key(columns_[at].key) || columns_[at].field != nullptr);
      std::string cell = is_read ? columns_.value_or_above(row, at) : cell_text(row, at);
      if (!has_failed) continue;
      if (continues && (row.is_merged(at) || !is_filled(row, at)))
        cell.clear();
      else if (is_read && can_sum(columns_[at].field) &&
               (is_shared_with_above(index, at) || is_shared_with_above(index + 1, at)))
        cell.insert(0, kOpenMark);
      if (at == columns_.number() && incomplete_.contains(row.line))
        cell.insert(0, std::string(kOpenMark) + "incomplete ");
      cells[at] = std::move(cell);
    }
    if (has_failed) rows_.emplace_back(&row, std::move(cells));
  }

  /// Replaces the numbers of half-years and quarters with "H1" or "Q1". Their meaning depends on the other rows.
  void name_periods() {
    const RowPeriods periods(table_, columns_, reading_);
    const std::size_t column = columns_.find(reading_.map.has_key("quarter") ? "quarter" : "period");
    for (auto& [source, cells] : rows_) {
      const std::string_view flow = flow_of_row(*source, columns_, reading_.map);
      const auto period = periods.period_of(
          {.cells = cells}, flow.empty() ? reading_.map.event == kProductionEvent : flow == kProductionFlow);
      if (period && column < table_.names.size() && period->number != 0) cells[column] = period_name(*period);
    }
  }

  /// Marks the cells that were ambiguous in the original, if the other cells of the new file would resolve them.
  void mark_ambiguous_cells(std::size_t column) {
    const auto* field = columns_[column].field;
    if (field == nullptr || field->message_type() != nullptr) return;
    FileNotationLearner all;
    for (const auto& [source, cells] : rows_) all.add(*field, cells[column]);
    const Notation learned = all.learned()[field];
    if (learned.decimal_separator == '\0' && learned.date_order == '\0') return;
    for (auto& [source, cells] : rows_) {
      FileNotationLearner one;
      one.add(*field, cells[column]);
      if (!one.first_ambiguous(*field).empty()) cells[column].insert(0, kOpenMark);
    }
  }

  const Table& table_;
  SheetReading& reading_;
  RegisterColumns columns_;
  const Problems& problems_;
  const std::set<std::uint64_t>& incomplete_;
  std::map<std::uint64_t, std::uint64_t> first_lines_;  ///< for each further row of an event, the event's first line
  std::set<std::uint64_t> skipped_;

  std::vector<std::pair<const Row*, std::vector<std::string>>> rows_;
};

std::string failed_objects(std::string_view text, const Problems& problems) {
  std::string rows;
  std::uint64_t number = 0;
  while (!text.empty()) {
    const std::string_view row = take_line(text);
    const auto problem = problems.find(++number);
    if (problem == problems.end()) continue;
    auto object = parse_object(row, "json");
    if (object && !object->contains(kProblemKey)) {
      // Keep the original text, because serializing the object again would reformat its numbers.
      rows.append(row.substr(0, row.rfind('}'))).append(object->empty() ? "" : ",");
      rows += "\"" + std::string(kProblemKey) + "\":" + json::serialize(json::string(problem->second)) + "}\n";
    } else if (object) {
      (*object)[kProblemKey] = problem->second;
      rows += json::serialize(*object) + "\n";
    } else {
      rows.append(row).append("\n");  // the line is not a JSON object, so copy it without adding the error
    }
  }
  return rows;
}

}  // namespace

std::string failed_rows(std::string_view bytes, const ReadingOptions& options, const ImportFile& file,
                        Problems by_line) {
  // A write-off that is alone in a file would pass for a repeat or an edit of a similar one that was accepted.
  const auto is_failed_write_off = [&](const ImportLine& line) {
    return line.action == kWriteOffEvent && by_line.contains(line.number);
  };
  if (std::ranges::any_of(file.lines, is_failed_write_off))
    for (const ImportLine& line : file.lines)
      if (line.action == kWriteOffEvent) by_line.try_emplace(line.number);
  if (options.format == ImportFormat::kSheet) {
    // Use the map of the import itself, because the saved maps may have changed since.
    ReadingOptions same = options;
    same.event = file.reading->event_of_layout;
    same.saved = [&](const std::string& layout) {
      return layout == file.reading->layout ? SavedMaps{file.reading->map, {}} : SavedMaps();
    };
    auto sheet = prepare_sheet(bytes, same);
    KIMBERLITE_ASSERT(sheet.has_value(), "a sheet that was imported can be read again");
    return FailedSheet(*sheet, file, by_line).write();
  }
  const auto text = text_of_file(bytes, options.source.encoding, options.source.name);
  KIMBERLITE_ASSERT(text.has_value(), "a text file that was imported can be read again");
  return failed_objects(*text, by_line);
}

}  // namespace kimberlite::registers
