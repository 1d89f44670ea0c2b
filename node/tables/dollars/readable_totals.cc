#include "node/tables/dollars/readable_totals.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>

#include <cstdint>
#include <vector>

#include "node/tables/named_cells.h"
#include "proto/base/decimal.h"

namespace kimberlite::tables {
namespace {

/// The table `reported` has hundredths of the quantity that the column `what` names, even if that is a count.
void scale_reported_figures(const QueryResult& result, std::vector<QueryResult::Cell>& row) {
  const QueryResult::Cell* what = find_cell(result, row, "what");
  for (const std::string_view column : {"reported", "ledger"}) {
    QueryResult::Cell* cell = find_cell(result, row, column);
    std::int64_t hundredths = 0;
    if (cell == nullptr || !cell->is_number || !absl::SimpleAtoi(cell->text, &hundredths)) continue;
    cell->text = format_hundredths_grouped(hundredths);
    if (what != nullptr && what->text.ends_with("_certs")) cell->text.erase(cell->text.rfind('.'));
  }
}

}  // namespace

std::string proven_status(std::size_t unchecked_entries) {
  if (unchecked_entries == 0) return "proven";
  return absl::StrCat("exact sum, ", unchecked_entries, unchecked_entries == 1 ? " value" : " values", " unchecked");
}

bool make_totals_readable(std::string_view table, QueryResult& result) {
  bool has_unchecked = false;
  for (auto& row : result.rows) {
    if (table == "reported") scale_reported_figures(result, row);
    for (std::size_t column = 0; column < row.size(); ++column) {
      const std::string& name = result.columns[column];
      if (!name.ends_with(kUncheckedEntries)) continue;
      std::size_t count = 0;
      // Only the last quarter of a span has the span's total and its count.
      const bool has_count = absl::SimpleAtoi(row[column].text, &count);
      QueryResult::Cell* status =
          find_cell(result, row, name.substr(0, name.size() - kUncheckedEntries.size()) + "status");
      if (status != nullptr && status->text == "proven") status->text = has_count ? proven_status(count) : "in span";
      if (count == 0) row[column] = {"", true, false};
      has_unchecked = has_unchecked || count != 0;
    }
  }
  return has_unchecked;
}

}  // namespace kimberlite::tables
