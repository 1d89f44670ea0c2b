#include "node/tables/typical_figures.h"

#include "node/tables/named_cells.h"
#include "proto/base/whole_number.h"

namespace kimberlite::tables {

Query usual_query(const std::string& exporter) {
  return {.table = "usual", .conditions = {{"exporter", exporter}}, .order = {}, .limit = 1};
}

UsualFigures usual_figures(const QueryResult& result) {
  UsualFigures figures;
  if (result.rows.empty()) return figures;
  const auto& row = result.rows.front();
  figures.carat_cents = parse_whole_number<std::int64_t>(cell_text(result, row, "carat_cents")).value_or(0);
  figures.weight_centicarats =
      parse_whole_number<std::int64_t>(cell_text(result, row, "weight_centicarats")).value_or(0);
  return figures;
}

}  // namespace kimberlite::tables
