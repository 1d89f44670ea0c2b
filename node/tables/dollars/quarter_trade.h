// Reads a participant's certificates and carats in one quarter from the view `flows`, for the draft of its report.
// Thread-safe: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "kimberlite/v1/reports.pb.h"
#include "node/tables/query.h"
#include "node/tables/query_result.h"

namespace kimberlite::tables {

/// Returns the query for the trade with each partner.
Query quarter_trade_query(const std::string& participant, const std::string& quarter);
/// Adds up the rows of quarter_trade_query() for `flow`, which is "export" or "import". The dollars stay 0.
v1::TradeFigures quarter_figures(const QueryResult& result, std::string_view flow);

}  // namespace kimberlite::tables
