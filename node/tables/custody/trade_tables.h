// The tables `origin_flows` and `holdings`, which each query computes from the whole trade. SQL then filters, sorts and
// sums their rows like those of any other table. Thread-safe, except for the database argument.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/tables/columns.h"
#include "node/tables/origins/flow_summary.h"
#include "node/tables/query.h"
#include "node/tables/sqlite.h"
#include "node/tables/writing/row_source.h"
#include "proto/base/error.h"

namespace kimberlite::tables {

struct TradeRows {
  std::unique_ptr<RowSource> source;
  std::optional<FlowSummary> summary = {};
};

struct TradeTable {
  struct Column {
    const char* name{};
    const char* type = "INTEGER";
    int key_position{};  ///< See TableColumn. The rows are computed in the order of the key.
  };

  [[nodiscard]] std::vector<TableColumn> described_columns() const;
  /// Returns a subquery for the rows that are bound to the first SQL parameter.
  [[nodiscard]] std::string subquery() const;

  std::string_view name;
  std::vector<Column> columns;
  std::vector<std::string_view> arguments;  ///< The conditions that `rows` applies, and that SQL must skip.
  Result<TradeRows> (*rows)(Database& database, const Query& query){};
};

/// The carats of each origin by quarter, exporter and importer.
const TradeTable& origin_flows_table();
/// The records that have stones of one origin, mining area or licence.
const TradeTable& holdings_table();

/// Returns null for the name of any other table.
const TradeTable* find_trade_table(std::string_view name);
/// Returns true if `condition` is among the arguments of the query's table.
bool is_trade_argument(const Query& query, const Condition& condition);

/// Computes the rows. It waits for other threads' calls, so that the memory limits hold for the whole process. Fails
/// with BAD_REQUEST or NOT_FOUND for a wrong argument, and like read_international_trade() and visit_mixtures().
Result<TradeRows> compute_trade_rows(Database& database, const TradeTable& table, const Query& query);

/// Returns a territory's code or "unknown", given in any letter case. Fails with BAD_REQUEST for any other text.
Result<std::string> parse_followed_origin(std::string_view text);

}  // namespace kimberlite::tables
