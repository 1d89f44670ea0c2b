#include "node/registers/rows/row_kind.h"

#include <algorithm>

#include "node/registers/mapping/column_fields.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/sheet/row_content.h"

namespace kimberlite::registers {
namespace {

/// Returns true if the row has an HS code, and only a trader's name begins with a word for "total".
bool has_only_trader_named_total(Row row, const RegisterColumns& columns) {
  for (std::size_t at = 0; at < std::min(row.cells.size(), columns.all().size()); ++at)
    if (is_trader_key(columns.all()[at].key) || is_company_key(columns.all()[at].key)) row.cells[at].clear();
  return !columns.value(row, "hs").empty() && !is_total_row(row);
}

}  // namespace

RowKind kind_of_row(const Row& row, const RegisterColumns& columns) {
  std::size_t read = 0;
  std::size_t full = 0;
  bool has_own_cells = false;
  bool has_own_columns = false;
  for (std::size_t at = 0; at < columns.all().size(); ++at) {
    if (at == columns.number() || !is_value_key(columns.all()[at].key)) continue;
    ++read;
    full += cell_text(row, at).empty() ? 0 : 1;
    if (columns.all()[at].is_detail) continue;
    has_own_columns = true;
    has_own_cells = has_own_cells || !cell_text(row, at).empty();
  }
  const std::string number = cell_text(row, columns.number());
  // A register of exports that is read as shipments also lists the certificates that have not left yet.
  if (!number_in_cell(number).empty())
    return (has_own_columns ? has_own_cells : full > 0) ? RowKind::kCertificate : RowKind::kNumberOnly;
  if (is_total_row(row) && !has_only_trader_named_total(row, columns)) return RowKind::kTotal;
  // A mostly empty row with words in the number column is a note, such as the name of a month beside its sum.
  const bool has_digits = number.find_first_of("0123456789") != std::string::npos;
  if (full == 0 || (!number.empty() && !has_digits && 2 * full < read)) return RowKind::kNote;
  if (!number.empty()) return RowKind::kCertificate;
  for (std::size_t at = 0; at < columns.all().size(); ++at)
    if (holds_goods(columns.all()[at].field) && is_figure(cell_text(row, at))) return RowKind::kContinued;
  return RowKind::kNote;
}

bool has_only_sums(const Row& row, const RegisterColumns& columns) {
  for (std::size_t at = 0; at < columns.all().size(); ++at) {
    const auto& [label, key, field, is_detail] = columns.all()[at];
    if (!can_sum(field) && is_value_key(key) && !cell_text(row, at).empty()) return false;
  }
  return true;
}

bool has_own_details(const Row& row, const RegisterColumns& columns) {
  for (std::size_t at = 0; at < columns.all().size(); ++at) {
    const ReadColumn& column = columns.all()[at];
    if (is_value_key(column.key) && !holds_goods(column.field) && column.key != "origin" && !row.is_merged(at) &&
        !cell_text(row, at).empty())
      return true;
  }
  return false;
}

}  // namespace kimberlite::registers
