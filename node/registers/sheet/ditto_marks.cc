#include "node/registers/sheet/ditto_marks.h"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "node/registers/mapping/headings.h"
#include "proto/base/digits.h"
#include "proto/text/typed_value.h"

namespace kimberlite::registers {

bool is_ditto_mark(std::string_view cell) {
  constexpr std::size_t kBytesMax = 16;
  constexpr std::array<std::string_view, 8> kSigns{"\"", "''", "-\"-", ",,", "\u201C", "\u201D", "\u00BB", "\u3003"};
  // In capitals, "DO" and "ID" are countries' codes.
  if (cell.empty() || cell.size() > kBytesMax || cell == "DO" || cell == "ID" ||
      std::ranges::any_of(cell, is_decimal_digit))
    return false;
  return std::ranges::count(kSigns, trimmed(cell)) > 0 || is_word(Word::kDitto, cell);
}

void resolve_ditto_marks(Table& table, const SheetReading& reading) {
  for (std::size_t column = 0; column < table.labels.size(); ++column) {
    const std::string key = reading.key_of_column(table.labels[column]);
    if (key.empty() || is_amount_key(key) || key.ends_with("parcels")) continue;
    const Row* above = nullptr;
    for (Row& row : table.rows) {
      if (column >= row.cells.size() || row.cells[column].empty()) continue;
      if (above != nullptr && row.cells[column] != above->cells[column] && is_ditto_mark(row.cells[column])) {
        row.cells[column] = above->cells[column];
        row.exact.resize(row.cells.size());
        row.exact[column] = above->is_exact(column);
        table.completed[{row.line, column}] = ValueMark::kAbove;
      }
      above = &row;
    }
  }
}

}  // namespace kimberlite::registers
