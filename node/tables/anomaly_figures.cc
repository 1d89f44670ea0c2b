#include "node/tables/anomaly_figures.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace kimberlite::tables {

QueryResult without_anomaly_figures(QueryResult result) {
  constexpr std::array<std::string_view, 6> kFigures{"observed",       "baseline",     "sample_size",
                                                     "missing_carats", "first_number", "last_number"};
  auto& columns = result.columns;
  if (std::ranges::count(columns, "indicator") == 0 || std::ranges::count(columns, "detail") == 0) return result;
  for (const std::string_view figure : kFigures) {
    const auto column = std::ranges::find(columns, figure);
    if (column == columns.end()) continue;
    for (auto& row : result.rows) row.erase(row.begin() + (column - columns.begin()));
    columns.erase(column);
  }
  return result;
}

}  // namespace kimberlite::tables
