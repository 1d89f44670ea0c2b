#include "node/tables/stock/readable_stock.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <cstddef>
#include <string>
#include <vector>

#include "node/tables/named_cells.h"

namespace kimberlite::tables {
namespace {

/// A longer list of sources would make every row of a table too wide.
constexpr std::ptrdiff_t kListedSourcesMax = 3;

void reword_stock_row(const QueryResult& result, std::vector<QueryResult::Cell>& row) {
  const auto cell = [&](std::string_view name) { return find_cell(result, row, name); };
  if (auto* flag = cell("allocated")) *flag = {flag->text == "1" ? "allocated, not tracked" : "no"};
  for (const char* name : {"cancelled", "upper_bound"})
    if (auto* flag = cell(name)) *flag = {flag->text == "1" ? "yes" : "no"};
  if (auto* kind = cell("kind")) std::ranges::replace(kind->text, '_', ' ');
  if (auto* sources = cell("sources"))
    if (const auto count = std::ranges::count(sources->text, ';') + 1; count > kListedSourcesMax)
      sources->text = absl::StrCat(count, " lots (see write_offs_sources)");
  if (const auto* motion = cell("motion"); motion != nullptr && !motion->is_null)
    if (auto* voucher = cell("vouched_by")) voucher->text = "declared stock, added by motion";
}

}  // namespace

bool shows_remaining_stock(std::string_view table) {
  return table == "stock" || table == "stock_totals" || table == "stock_balances";
}

QueryResult with_readable_stock(std::string_view table, QueryResult result) {
  if (shows_remaining_stock(table) || table == "written_off" || table == "draws")
    for (auto& row : result.rows) reword_stock_row(result, row);
  return result;
}

}  // namespace kimberlite::tables
