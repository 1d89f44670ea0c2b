#include "node/registers/sheet/heading_rows.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <string>
#include <utility>

#include "node/registers/mapping/columns.h"
#include "node/registers/mapping/compound_headings.h"
#include "node/registers/mapping/headings.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/sheet/row_content.h"
#include "proto/base/text_normalization.h"
#include "proto/base/utf8.h"

namespace kimberlite::registers {
namespace {

/// The maximum number of rows that make up one header.
constexpr std::size_t kHeaderRowsMax = 3;

/// Returns the distinct texts in a row that could be part of a header. The result is empty if the row holds data.
std::set<std::string> heading_texts(const Row& row) {
  std::set<std::string> texts;
  for (std::size_t at = 0; at < row.cells.size(); ++at) {
    std::string text = cell_text(row, at);
    if (!is_utf8(text) || (is_figure(text) && rough_code_in(text).empty())) return {};
    if (!text.empty()) texts.insert(std::move(text));
  }
  return has_certificate(row) || is_total_row(row) ? std::set<std::string>() : texts;
}

/// Returns true if the row below the header holds subheadings or units. A single other text is a note.
bool continues_header(const Row& row, const Table& table) {
  const auto texts = heading_texts(row);
  if (texts.empty() || row.line != table.header.back().line + 1 || order_of_headings(row, table)) return false;
  const auto is_unit = [](const std::string& text) { return is_ledger_unit(text) || !other_unit_in(text).empty(); };
  const bool is_under_amount = filled_cells(row) == 1 && !is_filled(row, 0);
  if (texts.size() == 1) return is_under_amount && is_unit(*texts.begin());
  return std::ranges::any_of(texts, is_unit) || known_headings_in(row) > 0 || std::ranges::count(table.names, "") > 0 ||
         std::ranges::adjacent_find(table.names) != table.names.end();
}

/// Returns true if the row above the header is needed to tell its columns apart.
bool begins_header(const Row& row, const Table& table) {
  if (heading_texts(row).size() < 2 || row.line + 1 != table.header.front().line) return false;
  for (std::size_t at = 0; at < table.names.size(); ++at) {
    const std::string& name = table.names[at];
    if (name.empty() ? is_known_heading(cell_text(row, at)) : std::ranges::count(table.names, name) > 1) return true;
  }
  return false;
}

/// Returns true if the lower heading only translates the upper one, or repeats its unit.
bool means_the_same(const std::string& upper, const std::string& lower) {
  const HeadingMeaning above = meaning_of_heading(upper);
  const HeadingMeaning below = meaning_of_heading(lower);
  const bool has_unit = without_ledger_units(upper) != normalized_words(upper);
  const bool adds_unit = below.other_unit != above.other_unit || (is_ledger_unit(lower) && !has_unit);
  return !adds_unit && std::ranges::find_first_of(above.keys, below.keys) != above.keys.end();
}

std::vector<std::string> joined_headings(const Row& upper, const Row& lower) {
  std::vector<std::string> names;
  std::string group;
  for (std::size_t at = 0; at < std::max(upper.cells.size(), lower.cells.size()); ++at) {
    const std::string below = cell_text(lower, at);
    // A heading that spans several columns is saved only in the first of them.
    if (std::string above = cell_text(upper, at); !above.empty() || below.empty()) group = std::move(above);
    if (below.empty() || below == group || means_the_same(group, below))
      names.push_back(group);
    else
      names.push_back(group.empty() ? below : std::string(group).append(" ").append(below));
    if (below.empty()) group.clear();
  }
  return names;
}

template <typename Cells>
void reorder(Cells& cells, const ColumnOrder& order) {
  if (cells.empty()) return;
  cells.resize(std::max(cells.size(), order.size()));
  Cells before = cells;
  for (std::size_t at = 0; at < order.size(); ++at) cells[at] = std::move(before[order[at]]);
}

}  // namespace

void join_heading_rows(Table& table) {
  if (has_event_column(table.names)) return;
  if (!table.titles.empty() && begins_header(table.titles.back(), table)) {
    table.names = joined_headings(table.titles.back(), {.cells = table.names});
    table.header.insert(table.header.begin(), std::move(table.titles.back()));
    table.titles.pop_back();
  }
  while (table.header.size() < kHeaderRowsMax && !table.rows.empty() && continues_header(table.rows.front(), table)) {
    table.names = joined_headings({.cells = table.names}, table.rows.front());
    table.header.push_back(std::move(table.rows.front()));
    table.rows.erase(table.rows.begin());
  }
  table.label_columns();
}

std::optional<ColumnOrder> order_of_headings(const Row& row, const Table& table) {
  const auto heading = [&](std::size_t at) { return to_upper_ascii(cell_text(row, at)); };
  ColumnOrder order(table.names.size());
  std::iota(order.begin(), order.end(), 0);
  const auto repeats = [&](const Row& header) {
    for (std::size_t at = 0; at < row.cells.size(); ++at)
      if (!heading(at).empty() && heading(at) != to_upper_ascii(cell_text(header, at))) return false;
    return true;
  };
  if (filled_cells(row) < 2) return std::nullopt;
  if (std::ranges::any_of(table.header, repeats)) return order;
  if (row.cells.size() > order.size() && filled_cells(row) > order.size()) return std::nullopt;
  std::multimap<std::string, std::size_t> places;
  for (std::size_t at = 0; at < order.size(); ++at) places.emplace(heading(at), at);
  for (std::size_t at = 0; at < order.size(); ++at) {
    const std::string name = to_upper_ascii(table.names[at]);
    const auto place = places.lower_bound(name);
    if (place == places.end() || place->first != name) return std::nullopt;
    order[at] = place->second;
    places.erase(place);
  }
  return order;
}

void reorder_cells(Row& row, const ColumnOrder& order) {
  if (row.cells.size() < order.size() || std::ranges::is_sorted(order)) return;
  reorder(row.cells, order);
  reorder(row.exact, order);
  reorder(row.merged, order);
}

}  // namespace kimberlite::registers
