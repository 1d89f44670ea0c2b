#include "node/tables/anomaly_figures.h"

#include <array>
#include <string_view>

#include "node/tables/named_cells.h"

namespace kimberlite::tables {

QueryResult without_anomaly_figures(QueryResult result) {
  constexpr std::array<std::string_view, 6> kFigures{"observed",       "baseline",     "sample_size",
                                                     "missing_carats", "first_number", "last_number"};
  if (!has_column(result, "indicator") || !has_column(result, "detail")) return result;
  for (const std::string_view figure : kFigures) remove_column(result, figure);
  return result;
}

}  // namespace kimberlite::tables
