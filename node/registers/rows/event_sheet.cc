// Reads a sheet that names an event in each row. See row_readers.h.
#include <algorithm>
#include <ranges>
#include <set>
#include <utility>

#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/columns.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/rows/origin_cells.h"
#include "node/registers/rows/row_marks.h"
#include "node/registers/rows/row_readers.h"
#include "node/registers/stock/write_off_map.h"
#include "proto/base/utf8.h"
#include "proto/messages/schema.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {
namespace {

constexpr std::string_view kEventKey = "action";

class EventSheetReader : public RowReader {
 public:
  EventSheetReader(const Table& table, const ReadingOptions& options, SheetReading& reading)
      : RowReader(table, options, reading), keys_(event_columns(table, reading.rules_version).value()) {
    for (const Row& row : table.rows) {
      const EventKind* event = event_of(row);
      for (std::size_t at = 0; event != nullptr && at < keys_.size(); ++at)
        if (is_filled(row, at)) used_columns_.emplace(event->name, at);
    }
  }

  void read(Row row, std::vector<ImportLine>& lines) {
    if (const auto why = reason_to_skip(row, columns_, reading_); !why.empty()) return reading_.skip(row.line, why);
    ImportLine& line = lines.emplace_back(ImportLine{.number = row.line, .last = row.line});
    line.fault = row_fault(row, columns_);
    const EventKind* event = event_of(row);
    ValueMarks marks;
    // The meaning of an origin depends on the sources.
    for (const bool origins : {false, true})
      for (std::size_t at = 0; at < keys_.size() && !line.fault; ++at)
        if (!keys_[at].empty() && keys_[at].starts_with(kOriginKey) == origins)
          line.fault = read_cell(row, at, event, line, marks);
    for (const std::string_view side : {"exporter", "importer"})
      if (event != nullptr && !line.fault) line.fault = read_company(row, std::string(side), *event, line, marks);
    if (!line.fault) line.fault = companies_.name_in_causes(line.fields);
    field_sets_.record_marks(line, std::move(marks));
  }

 private:
  [[nodiscard]] std::string cell_of(const Row& row, std::string_view key) const {
    return columns_.value(row, index_of(keys_, key));
  }
  [[nodiscard]] const EventKind* event_of(const Row& row) const { return event_kind_named(cell_of(row, kEventKey)); }

  /// Returns false if an empty cell says nothing, because its column exists for the sake of other events.
  [[nodiscard]] bool is_left_empty(const EventKind& event, std::size_t column) const {
    if (event.name.starts_with("correct.")) return false;  // A correction states only what changes.
    return used_columns_.contains({event.name, column}) ||
           (keys_[column] == "carats" && std::ranges::count(used_columns_ | std::views::values, column) == 0);
  }

  std::optional<Error> read_cell(const Row& row, std::size_t column, const EventKind* event, ImportLine& line,
                                 ValueMarks& marks) {
    const std::string& key = keys_[column];
    const std::string cell = columns_.value(row, column);
    // A row with a time has that day, and assign_ids() rejects a write-off without a date.
    if (cell.empty() && event != nullptr && defaults_to_today(*event, key) && event->name != kWriteOffEvent &&
        cell_of(row, "t").empty() && !reading_.is_despite(kEmptyDate))
      return empty_date_fault({columns_[column].label, key}, row.line, reading_);
    if (cell.empty() && (event == nullptr || !is_left_empty(*event, column))) return std::nullopt;
    const auto* field = event == nullptr ? nullptr : field_named(*event->type, key);
    if (cell.empty()) {
      if (!is_measurement(field) || describe_default(*field).empty()) return std::nullopt;
      return empty_measurement_fault({columns_[column].label, key, field}, row.line, reading_);
    }
    if (!is_utf8(cell)) return not_utf8_error(key);
    if (const auto mark = columns_.mark_of(row, column)) marks.emplace(key, *mark);
    if (is_trader_key(key) || is_company_key(key)) return std::nullopt;
    if (event != nullptr && takes_origin_list(*event, key, reading_.rules_version)) {
      const std::string other = cell_of(row, key == kOriginKey ? "origins" : kOriginKey);
      return read_origin_cell(other.empty() ? cell : cell + ";" + other, *event, options_.participants, reading_,
                              line.fields, marks);
    }
    auto value = value_of_cell(field, cell);
    if (!value) return value.error();
    line.fields[key] = *std::move(value);
    return std::nullopt;
  }

  std::optional<Error> read_company(const Row& row, const std::string& side, const EventKind& event, ImportLine& line,
                                    ValueMarks& marks) {
    const std::string key = side + "_trader";
    CompanyCell cell{.key = key, .text = cell_of(row, key), .details = {.name = cell_of(row, side + "_name")}};
    if (cell.text.empty()) cell.text = trader_pseudonym(std::exchange(cell.details.name, {}));
    if (cell.text.empty()) return std::nullopt;
    auto fault = companies_.resolve(event, cell, text_at(line.fields, "importer"), line.fields, marks);
    field_sets_.record_foreign_party(line, cell.details);
    return fault;
  }

  std::vector<std::string> keys_;
  std::set<std::pair<std::string_view, std::size_t>> used_columns_;  ///< each event with the columns that it fills in
};

}  // namespace

std::vector<ImportLine> read_event_sheet(Table table, const ReadingOptions& options, SheetReading& reading) {
  EventSheetReader reader(table, options, reading);
  std::vector<ImportLine> lines;
  for (Row& row : table.rows) reader.read(std::move(row), lines);
  return lines;
}

}  // namespace kimberlite::registers
