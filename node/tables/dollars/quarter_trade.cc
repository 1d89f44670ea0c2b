#include "node/tables/dollars/quarter_trade.h"

#include <charconv>
#include <cstdint>

#include "proto/base/decimal.h"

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
    std::uint32_t certificates = 0;
    std::int64_t centicarats = 0;
    bool has_flow = false;
    for (std::size_t column = 0; column < result.columns.size(); ++column) {
      const std::string& text = row[column].text;
      if (result.columns[column] == "flow") has_flow = text == flow;
      if (result.columns[column] == "certificates")
        std::from_chars(text.data(), text.data() + text.size(), certificates);
      if (result.columns[column] == "centicarats") std::from_chars(text.data(), text.data() + text.size(), centicarats);
    }
    if (!has_flow) continue;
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
    bool is_outdated = false;
    std::string_view what;
    for (std::size_t column = 0; column < result.columns.size(); ++column) {
      if (result.columns[column] == "outdated") is_outdated = !row[column].is_null;
      if (result.columns[column] == "what") what = row[column].text;
    }
    if (is_outdated && !what.ends_with("_usd"))
      flows.insert(what.starts_with("export_") ? v1::TRADE_FLOW_EXPORT : v1::TRADE_FLOW_IMPORT);
  }
  return flows;
}

}  // namespace kimberlite::tables
