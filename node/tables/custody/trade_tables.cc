#include "node/tables/custody/trade_tables.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <mutex>

#include "node/custody/shares.h"
#include "proto/base/formats.h"
#include "proto/base/text_normalization.h"

namespace kimberlite::tables {

std::vector<TableColumn> TradeTable::described_columns() const {
  std::vector<TableColumn> described;
  for (const Column& column : columns) {
    TableColumn& one = described.emplace_back(computed_column(column.name));
    if (std::string_view(column.type) == "INTEGER") one.value_kind = TableColumn::ValueKind::kNumbers;
    one.typed = true;
    one.is_stored = true;
    one.key_position = column.key_position;
  }
  return described;
}

std::string TradeTable::subquery() const {
  std::vector<std::string> cells;
  cells.reserve(columns.size());
  for (const Column& column : columns)
    cells.push_back(absl::StrCat("CAST(c", cells.size(), " AS ", column.type, ") AS ", column.name));
  return absl::StrCat("(SELECT ", absl::StrJoin(cells, ", "), " FROM ", kRowSourceName, "(?1))");
}

const TradeTable* find_trade_table(std::string_view name) {
  for (const TradeTable* table : {&origin_flows_table(), &holdings_table()})
    if (table->name == name) return table;
  return nullptr;
}

bool is_trade_argument(const Query& query, const Condition& condition) {
  const TradeTable* table = find_trade_table(query.table);
  return table != nullptr && std::ranges::count(table->arguments, condition.column) != 0;
}

Result<TradeRows> compute_trade_rows(Database& database, const TradeTable& table, const Query& query) {
  for (const Condition& condition : query.conditions)
    if (is_trade_argument(query, condition) && (condition.kind != Condition::Kind::kEquals || condition.value.empty()))
      return fail(Reason::BAD_REQUEST, condition.column, "must be one value, and cannot be empty or a range",
                  "Write " + condition.column + "=VALUE.");
  static std::mutex one_at_a_time;
  const std::lock_guard lock(one_at_a_time);
  return table.rows(database, query);
}

Result<std::string> parse_followed_origin(std::string_view text) {
  std::string code = to_upper_ascii(text);
  if (code == to_upper_ascii(custody::kUnknownShare)) return std::string(custody::kUnknownShare);
  if (is_participant_code(code)) return code;
  return fail(Reason::BAD_REQUEST, "origin", quoted_excerpt(text) + " is not an origin",
              "Give a code of two letters, such as ZW, or the word unknown.");
}

}  // namespace kimberlite::tables
