// Reads a participant's certificates and carats in one quarter, and whether its report needs restating, for the draft
// of that report. Thread-safe: pure functions.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "kimberlite/v1/confidential.pb.h"
#include "kimberlite/v1/reports.pb.h"
#include "node/tables/query.h"
#include "node/tables/query_result.h"

namespace kimberlite::tables {

/// Returns the query for the trade with each partner.
Query quarter_trade_query(const std::string& participant, const std::string& quarter);
/// Adds up the rows of quarter_trade_query() for `flow`, which is "export" or "import". The dollars stay 0.
v1::TradeFigures quarter_figures(const QueryResult& result, std::string_view flow);

/// Returns the query that compares the quarter's report with the ledger.
Query filed_report_query(const std::string& participant, const std::string& quarter);
/// Returns the flows whose certificates or carats the rows of filed_report_query() mark as outdated.
std::set<v1::TradeFlow> outdated_flows(const QueryResult& result);

}  // namespace kimberlite::tables
