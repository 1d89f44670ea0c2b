// The result of a table query, and its formatting as JSON and as text for people. Thread-safe: plain values.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/tables/origins/flow_summary.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

/// The HTTP header in which a node explains why a result may be stale.
inline constexpr std::string_view kStaleHeader = "Kimberlite-Doubt";
/// The HTTP header in which a client lets a query wait, for a number of milliseconds, until the tables include the
/// node's newest final block.
inline constexpr std::string_view kWaitHeader = "Kimberlite-Wait-Ms";

struct QueryResult {
  std::vector<std::string> columns;
  struct Cell {
    std::string text;
    bool is_null{};
    bool is_number{};
  };
  std::vector<std::vector<Cell>> rows;
  bool more{};                    ///< True if more rows follow this page.
  std::string next = {};          ///< The query for the next page, or empty if there is none.
  std::uint64_t height = 0;       ///< The block height that the result reflects, or 0 if unknown.
  std::string time = {};          ///< The ledger time at that height.
  std::string stale_reason = {};  ///< Why the node may be missing final blocks. Empty if it seems up to date.
  std::string omits = {};         ///< The code of omitted_goods(), if any. It is not parsed from JSON.
  /// Only for `origin_flows`. A node of release 0.5.0 sends none.
  std::optional<FlowSummary> summary = {};
};

/// Returns the result as a JSON object: {"columns": ["number", ...], "rows": [{"number": "BW-0000001", ...}], "more":
/// true, "next": "certificates?...", "height": 12, "time": "2007-01-31T12:00:00Z"}. Rows omit NULL cells.
std::string to_json(const QueryResult& result);
/// Returns one JSON object for each row.
std::vector<std::string> to_json_lines(const QueryResult& result);
/// Parses the output of to_json(). Fails with BAD_REQUEST if `json` has another shape.
Result<QueryResult> query_result_from_json(std::string_view json);
/// Returns true if any cell of the column is a number. Such columns are aligned to the right.
bool has_numbers(const QueryResult& result, std::size_t column);
/// Returns a column's heading for people: "weight ct" for "weight_centicarats", "value USD" for "value_cents".
std::string readable_name(std::string_view column);
/// Formats centicarats and cents as a decimal such as "1234.56". Returns other cells unchanged.
std::string decimal_cell(std::string_view column, const QueryResult::Cell& cell);
/// Like decimal_cell(), but with thousands separators: "1,234.56".
std::string readable_cell(const QueryResult& result, std::size_t row, std::size_t column);

}  // namespace kimberlite::tables
