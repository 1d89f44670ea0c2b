#include "node/api/openapi/table_schemas.h"

#include <absl/strings/str_split.h>

#include <algorithm>
#include <array>
#include <utility>

#include "node/tables/columns.h"
#include "node/tables/custody/trade_tables.h"
#include "node/tables/origins/origin_filters.h"
#include "node/tables/schema_objects.h"
#include "node/tables/table_policy.h"
#include "proto/base/assert.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite::api {
namespace {

namespace json = boost::json;
using tables::TableColumn;

/// A condition that names no column of its table.
struct ExtraCondition {
  std::string_view table;
  std::string_view name;
  bool is_the_only_one{};
};
constexpr std::array<ExtraCondition, 20> kExtraConditions{{{tables::kTrace, "number", true},
                                                           {tables::kShares, "number", true},
                                                           {tables::kMiningTrace, "number", true},
                                                           {tables::kCustodyLinks, "number", true},
                                                           {tables::kCustodyCorrections, "number", true},
                                                           {tables::kSearch, "text", true},
                                                           {"lookup", "text", true},
                                                           {"activity", "subject"},
                                                           {"anomalies", "overview"},
                                                           {"anomalies", "party"},
                                                           {"parcels", "text"},
                                                           {"parcels", "party"},
                                                           {"stock", "sources"},
                                                           {"stock", "origins_within"},
                                                           {"stock_balances", "origins_within"},
                                                           {"stock", "not_from"},
                                                           {"stock", "text"},
                                                           {"today", "office"},
                                                           {"work_queue", "office"},
                                                           {"work_queue", "text"}}};

json::object column_schema(const TableColumn& column) {
  if (column.enum_type != nullptr) {
    json::array names;
    for (int index = 0; index < column.enum_type->value_count(); ++index)
      names.emplace_back(value_name(*column.enum_type->value(index)));
    return {{"type", "string"}, {"enum", std::move(names)}};
  }
  json::object integer{{"type", "integer"}, {"format", "int64"}};
  json::object text{{"type", "string"}};
  if (column.value_kind == TableColumn::ValueKind::kNumbers) return integer;
  if (column.value_kind != TableColumn::ValueKind::kTexts || column.is_stored) return text;
  // SQLite does not declare the type of a column that a view computes.
  return {{"anyOf", json::array{text, integer}}};
}

/// Returns the columns of a table that is not in the tables' file, for which only the names are declared.
std::vector<TableColumn> declared_columns(const tables::TablePolicy& policy) {
  const std::vector<std::string> names =
      absl::StrSplit(std::string(policy.columns).append(" ").append(policy.dollar_columns), ' ', absl::SkipEmpty());
  std::vector<TableColumn> columns;
  columns.reserve(names.size());
  for (const std::string& name : names) columns.push_back(tables::computed_column(name));
  return columns;
}

TableSchema schema_of_table(tables::Database& database, const tables::TablePolicy& policy,
                            const tables::Visibility& visibility) {
  TableSchema table{std::string(policy.name), {}, {}, false};
  for (const ExtraCondition& extra : kExtraConditions) {
    if (extra.table != policy.name) continue;
    table.conditions[extra.name] = json::object{{"type", "string"}};
    table.is_computed = extra.is_the_only_one;
  }
  if (tables::has_mined_in(policy.name)) table.conditions[tables::kMinedIn] = json::object{{"type", "string"}};
  if (const tables::TradeTable* computed = tables::find_trade_table(policy.name))
    for (const std::string_view name : computed->arguments) table.conditions[name] = json::object{{"type", "string"}};
  for (const TableColumn& column :
       tables::columns_of(database, table.name, visibility).value_or(declared_columns(policy))) {
    const json::object schema = column_schema(column);
    table.columns[column.name] = schema;
    if (table.is_computed) continue;
    table.conditions[column.name] = schema;
    const bool is_period = column.name == "year" || column.name == "quarter";
    if (is_period || schema.contains("anyOf") || column.value_kind == TableColumn::ValueKind::kNumbers ||
        column.value_kind == TableColumn::ValueKind::kTimes)
      for (const char* end : {".from", ".to"}) table.conditions[column.name + end] = schema;
  }
  return table;
}

}  // namespace

std::vector<TableSchema> table_schemas() {
  auto database = tables::Database::open(":memory:", tables::Database::Mode::kWriteAllowEmpty);
  KIMBERLITE_ASSERT(database && tables::apply_schema(*database, tables::expected_schema()),
                    "this release's schema can be created in memory");
  const tables::Visibility visibility(access::AccessScope::kEverything);
  std::vector<TableSchema> all;
  for (const auto policies : {tables::record_table_policies(), tables::event_table_policies(), tables::view_policies()})
    for (const tables::TablePolicy& policy : policies)
      if (visibility.has_table(policy.name)) all.push_back(schema_of_table(*database, policy, visibility));
  std::ranges::sort(all, {}, &TableSchema::name);
  return all;
}

}  // namespace kimberlite::api
