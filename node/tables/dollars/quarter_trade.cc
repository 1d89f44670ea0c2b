#include "node/tables/dollars/quarter_trade.h"

#include <cstdint>

#include "node/tables/named_cells.h"
#include "proto/base/decimal.h"
#include "proto/base/whole_number.h"

namespace kimberlite::tables {

Query quarter_trade_query(const std::string& participant, const std::string& quarter) {
  return {.table = "flows",
          .conditions = {{"participant", participant}, {"quarter", quarter}},
          .order = {},
          .limit = kRowsMax};
}

v1::TradeFigures quarter_figures(const QueryResult& result, std::string_view flow) {
  v1::TradeFigures figures;
  for (const auto& row : result.rows) {
    if (cell_text(result, row, "flow") != flow) continue;
    const auto certificates = parse_whole_number<std::uint32_t>(cell_text(result, row, "certificates")).value_or(0);
    const auto centicarats = parse_whole_number<std::int64_t>(cell_text(result, row, "centicarats")).value_or(0);
    figures.set_certificates(figures.certificates() + certificates);
    // The rules refuse a weight that is large enough to overflow.
    figures.set_weight_centicarats(checked_add(figures.weight_centicarats(), centicarats).value_or(centicarats));
  }
  return figures;
}

Query filed_report_query(const std::string& participant, const std::string& quarter) {
  return {.table = "reported", .conditions = {{"participant", participant}, {"period", quarter}}, .order = {}};
}

std::set<v1::TradeFlow> outdated_flows(const QueryResult& result) {
  std::set<v1::TradeFlow> flows;
  for (const auto& row : result.rows) {
    const QueryResult::Cell* outdated = find_cell(result, row, "outdated");
    const std::string what = cell_text(result, row, "what");
    if (outdated != nullptr && !outdated->is_null && !what.ends_with("_usd"))
      flows.insert(what.starts_with("export_") ? v1::TRADE_FLOW_EXPORT : v1::TRADE_FLOW_IMPORT);
  }
  return flows;
}

}  // namespace kimberlite::tables
