// Words the tables `origin_flows` and `holdings` for people. JSON and CSV keep all columns. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "node/tables/query.h"
#include "node/tables/query_result.h"

namespace kimberlite::tables {

/// Removes the columns of those tables that add nothing to this result, and returns the footnotes that explain the
/// others. Leaves the results of other tables unchanged.
std::vector<std::string_view> make_origins_readable(std::string_view table, QueryResult& result);

/// Returns a line with the least and the most carats in the flows of one origin. Returns "" for other queries, and if
/// no carats are in groups.
std::string origin_range_line(const Query& query, const QueryResult& result);

/// Returns sentences on the goods of unknown origin, and on any numbers that were presented twice. Returns none if the
/// result has no summary, or if nothing was shipped.
std::vector<std::string> flow_summary_lines(const QueryResult& result);

}  // namespace kimberlite::tables
