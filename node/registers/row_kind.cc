#include "node/registers/row_kind.h"

#include <algorithm>

#include "node/registers/cell_values.h"
#include "node/registers/headings.h"

namespace kimberlite::registers {
namespace {

bool is_heading(const Row& row, const std::vector<std::string>& names) {
  std::size_t equal = 0;
  std::size_t running = 0;
  std::size_t filled = 0;
  for (std::size_t at = 0; at < row.cells.size(); ++at) {
    const std::string cell = cell_text(row, at);
    if (cell.empty()) continue;
    ++filled;
    equal += at < names.size() && cell == names[at] ? 1 : 0;
    running += cell == std::to_string(filled) || cell == std::to_string(at + 1) ? 1 : 0;
  }
  return filled > 1 && (equal == filled || running == filled);
}

/// `read` is the number of columns mapped to a field, excluding the certificate number. `full` is how many of those are
/// non-empty in a row.
struct Filled {
  std::size_t read{};
  std::size_t full{};
};

Filled filled(const Row& row, const RegisterColumns& columns) {
  Filled count;
  for (std::size_t at = 0; at < columns.all().size(); ++at) {
    const std::string& key = columns.all()[at].key;
    if (at == columns.number() || key.empty() || key == kCancelledKey || key == kUndecidedKey) continue;
    ++count.read;
    count.full += cell_text(row, at).empty() ? 0 : 1;
  }
  return count;
}

}  // namespace

RowKind kind_of_row(const Row& row, const RegisterColumns& columns, const std::vector<std::string>& names) {
  for (std::size_t at = 0; at < columns.all().size(); ++at)
    if (columns.all()[at].key == kCancelledKey && is_cancelled_label(cell_text(row, at))) return RowKind::kCancelled;
  const std::string number = cell_text(row, columns.number());
  const auto [read, full] = filled(row, columns);
  if (!number_in_cell(number).empty()) return full > 0 ? RowKind::kCertificate : RowKind::kNumberOnly;
  if (is_heading(row, names)) return RowKind::kHeading;
  if (std::ranges::any_of(row.cells, is_total_label)) return RowKind::kTotal;
  // A mostly empty row with words in the number column is a note, such as a signer's name or the name of a month.
  const bool has_digits = number.find_first_of("0123456789") != std::string::npos;
  if (full == 0 || (!number.empty() && !has_digits && 2 * full < read)) return RowKind::kNote;
  return number.empty() ? RowKind::kContinued : RowKind::kCertificate;
}

bool has_only_sums(const Row& row, const RegisterColumns& columns) {
  for (std::size_t at = 0; at < columns.all().size(); ++at) {
    const auto& [label, key, field] = columns.all()[at];
    const bool is_sum = field != nullptr && RegisterSums::can_sum(*field);
    if (!is_sum && !key.empty() && !cell_text(row, at).empty()) return false;
  }
  return true;
}

}  // namespace kimberlite::registers
