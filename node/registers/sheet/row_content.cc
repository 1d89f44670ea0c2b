#include "node/registers/sheet/row_content.h"

#include <algorithm>

#include "node/registers/mapping/columns.h"
#include "node/registers/mapping/headings.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/rows/dates_and_amounts.h"
#include "proto/base/digits.h"
#include "proto/text/typed_value.h"

namespace kimberlite::registers {
namespace {

/// A longer cell is neither a heading nor the label of a total.
constexpr std::size_t kLabelBytesMax = 200;

/// Returns true for a text such as "US$ 000" or "x1000", which says that amounts are in thousands.
bool is_scale(std::string_view cell) {
  const std::string words = without_ledger_units(cell);
  return words == "000" || words == "000s" || words == "x1000" || words == "x 1000";
}

template <typename Test>
std::size_t count_cells(const Row& row, Test test) {
  return static_cast<std::size_t>(std::ranges::count_if(
      row.cells, [&](const std::string& cell) { return !trimmed(cell).empty() && test(trimmed(cell)); }));
}

}  // namespace

std::size_t filled_cells(const Row& row) {
  return count_cells(row, [](std::string_view /*cell*/) { return true; });
}

bool has_certificate(const Row& row) {
  for (std::size_t at = 0; at < row.cells.size(); ++at)
    if (!number_in_cell(cell_text(row, at)).empty()) return true;
  return false;
}

std::size_t known_headings_in(const Row& row) {
  return count_cells(row,
                     [](std::string_view cell) { return cell.size() <= kLabelBytesMax && is_known_heading(cell); });
}

bool is_figure(std::string_view cell) {
  if (std::ranges::none_of(cell, is_decimal_digit)) return false;
  if (cell.contains("000") && is_scale(cell)) return false;
  if (only_digits(cell)) return true;
  if (may_be_date(cell)) return false;
  return std::ranges::all_of(split_words(std::string(cell)), [](const std::string& word) {
    return std::ranges::any_of(word, is_decimal_digit) || is_ledger_unit(word) || !other_unit_in(word).empty();
  });
}

std::size_t figures_in(const Row& row) {
  return count_cells(row, is_figure);
}

bool is_total_row(const Row& row) {
  const auto is_label = [](const std::string& cell) {
    return cell.size() <= kLabelBytesMax && begins_with_word(Word::kTotal, cell);
  };
  return !has_certificate(row) && std::ranges::any_of(row.cells, is_label);
}

bool is_column_numbers(const Row& row) {
  std::size_t filled = 0;
  for (std::size_t at = 0; at < row.cells.size(); ++at) {
    const std::string_view cell = trimmed(row.cells[at]);
    if (cell.empty()) continue;
    if (cell != std::to_string(++filled) && cell != std::to_string(at + 1)) return false;
  }
  return filled > 1;
}

bool looks_like_headings(const Row& row) {
  const std::size_t filled = filled_cells(row);
  // Test for figures first, because that is much faster than looking up headings.
  if (4 * figures_in(row) > filled || has_certificate(row)) return false;
  const std::size_t known = known_headings_in(row);
  return known > 1 && 2 * known >= filled && has_several_texts(row) && count_cells(row, is_ledger_unit) < filled;
}

bool has_several_texts(const Row& row) {
  std::string_view first;
  for (const std::string& cell : row.cells) {
    if (first.empty()) first = trimmed(cell);
    if (!trimmed(cell).empty() && trimmed(cell) != first) return true;
  }
  return false;
}

std::string text_of_row(const Row& row) {
  std::string text;
  for (std::size_t at = 0; at < row.cells.size(); ++at) {
    const std::string_view cell = trimmed(row.cells[at]);
    if (cell.empty() || (at > 0 && row.cells[at] == row.cells[at - 1])) continue;
    text.append(text.empty() ? "" : " ").append(cell);
  }
  return text;
}

}  // namespace kimberlite::registers
