#include "node/tables/typical_figures.h"

#include <charconv>

namespace kimberlite::tables {

Query usual_query(const std::string& exporter) {
  return {.table = "usual", .conditions = {{"exporter", exporter}}, .order = {}, .limit = 1};
}

UsualFigures usual_figures(const QueryResult& result) {
  UsualFigures figures;
  if (result.rows.empty()) return figures;
  for (std::size_t column = 0; column < result.columns.size(); ++column) {
    const std::string& text = result.rows.front()[column].text;
    std::int64_t* figure = result.columns[column] == "carat_cents"          ? &figures.carat_cents
                           : result.columns[column] == "weight_centicarats" ? &figures.weight_centicarats
                                                                            : nullptr;
    if (figure != nullptr) std::from_chars(text.data(), text.data() + text.size(), *figure);
  }
  return figures;
}

}  // namespace kimberlite::tables
