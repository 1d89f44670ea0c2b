#include "node/registers/sheet/continued_cells.h"

#include <algorithm>

#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/columns.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/rows/register_columns.h"
#include "node/registers/rows/short_dates.h"
#include "node/registers/sheet/row_content.h"

namespace kimberlite::registers {

ContinuedCells::ContinuedCells(const Table& table, const SheetReading& reading) {
  const EventKind* event = event_kind_named(reading.map.event);
  for (const std::string& label : column_labels(table.names)) {
    const std::string key = reading.key_of_column(label);
    columns_.push_back({label, key, event == nullptr ? nullptr : column_field(*event, key)});
  }
  leading_ = index_of(columns_, event == nullptr ? "action" : kNumberKey, &ReadColumn::key);
}

std::string ContinuedCells::first_column(const Row& row) const {
  if (!cell_text(row, leading_).empty() || is_total_row(row)) return {};
  std::string first;
  for (std::size_t at = 0; at < columns_.size(); ++at) {
    const auto& [label, key, field, is_detail] = columns_[at];
    const std::string cell = cell_text(row, at);
    if (cell.empty() || (!is_value_key(key) && key != kCancelledKey)) continue;
    if (holds_goods(field) && is_figure(cell)) return {};
    // Words in a column of amounts or dates, such as the name of a month, are reviewed as notes.
    if (can_sum(field) || is_amount_key(key) ||
        (is_date_field(field) && !parse_typed_date(cell, {0, 'd'}) && !is_short_date(cell)))
      continue;
    if (first.empty()) first = label;
  }
  return first;
}

void ContinuedCells::join(const Row& row, Row& above, Table& table) const {
  for (std::size_t at = 0; at < std::min(columns_.size(), above.cells.size()); ++at) {
    const std::string& key = columns_[at].key;
    const std::string more = cell_text(row, at);
    std::string cell = cell_text(above, at);
    if (more.empty() || more == cell || key.empty()) continue;
    const bool is_list = is_repeatable_key(key) || key == "origins" || key == "seals" || key == kSourcesKey;
    above.cells[at] = cell.empty() ? more : cell.append(is_list ? "\n" : " ").append(more);
    table.completed[{above.line, at}] = ValueMark::kAnswer;
  }
}

}  // namespace kimberlite::registers
