#include "node/tables/columns.h"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <iterator>
#include <map>
#include <span>
#include <string_view>
#include <utility>

#include <absl/strings/str_join.h>

#include "node/tables/custody/trade_tables.h"
#include "node/tables/message_table.h"
#include "node/tables/schema_tables.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/base/whole_number.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite::tables {
namespace {

using google::protobuf::FieldDescriptor;
using ValueKind = TableColumn::ValueKind;

/// Column names that identify times, party codes and amounts. A column that a view computes has no schema field, so
/// only its name shows what kind of value it holds.
constexpr std::string_view kTimes[] = {"at", "due", "ended", "since", "until", "visited", "planned"};
constexpr std::string_view kParties[] = {"participant", "exporter", "importer", "partner"};
constexpr std::string_view kAmounts[] = {"centicarats", "cents"};

/// Computed columns with dates or times, besides those named *_date. Unlike kTimes, they may hold an empty text.
constexpr std::string_view kComputedTimes[] = {"added",         "awaited_since", "changed", "closes", "day",
                                               "ends",          "issued",        "lapses",  "opened", "removed",
                                               "recovery_from", "revoked",       "updated"};
constexpr std::string_view kPeriodColumns[] = {"year", "quarter", "month", "period"};

/// In the view `summary`, the row with the totals of all participants has this value in the column `participant`.
constexpr std::string_view kAll = "all";

bool is_listed(std::span<const std::string_view> names, std::string_view name) {
  return std::ranges::contains(names, name);
}

/// Returns the schema field behind `source`, which has the form "table.column", or null if there is none.
const FieldDescriptor* field_of(const std::string& source) {
  using Fields = std::map<std::string, const FieldDescriptor*, std::less<>>;
  static const Fields kFields = [] {
    Fields fields;
    const auto add = [&](const std::vector<MessageTable>& tables) {
      for (const MessageTable& table : tables)
        for (const Column& column : table.columns) fields[table.name + "." + column.name] = column.path.back();
    };
    for (const RecordKind& kind : record_kinds()) add(record_tables(kind));
    for (const EventKind& kind : event_kinds()) add(event_tables(kind));
    return fields;
  }();
  const auto found = kFields.find(source);
  return found == kFields.end() ? nullptr : found->second;
}

ValueKind value_kind_of(const std::string& name, const FieldDescriptor* field, std::string_view type) {
  if (field != nullptr && (shape_of(*field) == Shape::kDate || shape_of(*field) == Shape::kTime))
    return ValueKind::kTimes;
  if (is_listed(kTimes, name)) return ValueKind::kTimes;
  if (has_parties(name)) return ValueKind::kParties;
  const bool amount = std::ranges::any_of(kAmounts, [&](std::string_view unit) { return name.ends_with(unit); });
  return amount || type.starts_with("INT") ? ValueKind::kNumbers : ValueKind::kTexts;
}

/// SQLite reports no primary key for a view. The view `activity` has that of `events`, and needs it for paging.
int key_position_of(const std::string& table, const ColumnDefinition& column) {
  if (table != "activity") return column.key_position;
  return column.name == "log_index" ? 1 : column.name == "position" ? 2 : 0;
}

std::string listed(const auto& names) {
  return absl::StrJoin(names, ", ", absl::StreamFormatter());
}

Result<std::vector<std::string>> tables_of(Database& database, const Visibility& visibility) {
  TRY_ASSIGN(
      auto statement,
      database.prepare("SELECT name FROM sqlite_schema WHERE type IN ('table', 'view') AND name NOT LIKE 'sqlite%' "
                       "UNION SELECT name FROM sqlite_temp_schema ORDER BY name"));
  std::vector<std::string> names;
  auto more = statement.step();
  for (; more && *more; more = statement.step())
    if (visibility.has_table(statement.text(0))) names.push_back(statement.text(0));
  return more ? Result<std::vector<std::string>>(std::move(names)) : std::unexpected(more.error());
}

/// Returns the error for a table that does not exist or is not visible. It suggests visible tables with similar names.
std::unexpected<Error> unknown_table(Database& database, const std::string& table, const Visibility& visibility) {
  TRY_ASSIGN(const auto tables, tables_of(database, visibility));
  std::vector<std::string> alike;
  std::ranges::copy_if(tables, std::back_inserter(alike),
                       [&](const std::string& name) { return name.find(table) != std::string::npos; });
  return fail(Reason::NOT_FOUND, "table", "there is no table " + quoted_excerpt(table),
              "Use one of these tables: " + listed(table.empty() || alike.empty() ? tables : alike) + ".");
}

bool is_number(std::string_view text) {
  double number = 0;
  if (text.find_first_not_of("-.0123456789") != std::string_view::npos) return false;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && end == text.data() + text.size();
}

/// Validates a complete or partial time such as "2026-12-23". Returns it without a trailing "Z", so that it can be
/// matched against the start of stored times. Returns an empty string if the text is invalid.
std::string_view time_prefix(std::string_view text) {
  constexpr std::string_view kRest = "0000-01-01T00:00:00";
  constexpr std::size_t kLengths[] = {4, 7, 10, 13, 16, 19, 23};
  if (text.ends_with('Z')) text.remove_suffix(1);
  if (!std::ranges::contains(kLengths, text.size())) return {};
  std::string whole(text);
  if (text.size() < kRest.size()) whole += kRest.substr(text.size());
  return parse_time(whole + "Z") ? text : std::string_view();
}

std::unexpected<Error> impossible_value(const Condition& condition, const std::string& why, const Remedy& remedy = {}) {
  return fail(Reason::BAD_REQUEST, condition.column,
              quoted_excerpt(condition.value) + " is not a valid value, because " + why, remedy);
}

/// Returns true if the condition sets one end of a range of computed times. A few views use such a name for a number.
bool limits_computed_time(const TableColumn& column, const Condition& condition) {
  if (column.value_kind != ValueKind::kTexts || condition.kind == Condition::Kind::kEquals || condition.value.empty())
    return false;
  return column.name.ends_with("_date") ||
         (is_listed(kComputedTimes, column.name) && !parse_whole_number<std::int64_t>(condition.value));
}

/// Periods are compared as texts, so a range that begins at "1/2007" would otherwise select every row.
Result<void> check_period_condition(const TableColumn& column, const Condition& condition) {
  constexpr std::size_t kYearDigits = 4;
  constexpr std::string_view kParts[] = {"", "Q1", "Q2", "Q3", "Q4", "H1", "H2"};
  const std::string_view text = condition.value;
  if (column.value_kind != ValueKind::kTexts || !is_listed(kPeriodColumns, column.name) || text.empty()) return {};
  if (text.size() >= kYearDigits && parse_whole_number<std::int64_t>(text.substr(0, kYearDigits)) &&
      is_listed(kParts, text.substr(kYearDigits)))
    return {};
  if (column.name != "quarter" && !time_prefix(text).empty()) return {};
  const char* example = column.name == "year" ? "2007" : column.name == "month" ? "2007-01" : "2007Q1";
  return impossible_value(condition, "it is not a " + column.name, std::string("Write one like ") + example + ".");
}

}  // namespace

bool has_parties(std::string_view column) {
  return is_listed(kParties, column);
}

TableColumn computed_column(const std::string& name) {
  return {.name = name, .value_kind = value_kind_of(name, nullptr, "")};
}

Result<std::vector<TableColumn>> columns_of(Database& database, const std::string& table,
                                            const Visibility& visibility) {
  if (!visibility.has_table(table)) return unknown_table(database, table, visibility);
  if (const TradeTable* computed = find_trade_table(table)) return computed->described_columns();
  TRY_ASSIGN(const auto definitions, database.describe(table));
  if (definitions.empty()) return unknown_table(database, table, visibility);
  std::vector<TableColumn> columns;
  for (const ColumnDefinition& column : definitions) {
    if (visibility.column_access(table, column.name) == ColumnAccess::kAbsent) continue;
    const FieldDescriptor* field = field_of(column.source);
    columns.push_back(
        {.name = column.name,
         .value_kind = value_kind_of(column.name, field, column.type),
         .typed = !column.type.empty(),
         .key_position = key_position_of(table, column),
         .enum_type = field == nullptr ? nullptr : field->enum_type(),
         .is_stored = field != nullptr || (!column.source.empty() && column.source.starts_with(table + "."))});
  }
  return columns;
}

Result<const TableColumn*> column_named(const std::vector<TableColumn>& columns, const std::string& table,
                                        const std::string& name) {
  const auto found = std::ranges::find(columns, name, &TableColumn::name);
  if (found != columns.end()) return &*found;
  std::vector<std::string> names;
  for (const TableColumn& column : columns) names.push_back(column.name);
  return fail(Reason::BAD_REQUEST, "column", "the table " + table + " has no column " + quoted_excerpt(name),
              Remedy("Use one of these columns: " + listed(names) + ".", {}, name));
}

// A computed column has no declared type, so the SQL checks the type of each cell and compares numbers with numbers and
// text with text. To match all times that start with a partial time, "~" is appended as the upper bound. It sorts after
// every character of a time.
Result<Comparison> compare(const TableColumn& column, const Condition& condition, std::size_t parameter) {
  using Kind = Condition::Kind;
  const std::string name = "\"" + column.name + "\"";
  const std::string value = "?" + std::to_string(parameter);
  const std::string_view sign = condition.kind == Kind::kFrom ? " >= " : condition.kind == Kind::kTo ? " <= " : " = ";
  const std::string compared = name + std::string(sign);
  TRY(check_period_condition(column, condition));
  if (column.value_kind == ValueKind::kTimes || limits_computed_time(column, condition)) {
    const std::string_view begins = time_prefix(condition.value);
    if (begins.empty())
      return impossible_value(condition, "the column contains dates or times",
                              "Write a date like 2007-01-31, or a time like 2007-01-31T12:00:00Z.");
    std::string sql = compared + value;
    if (condition.kind == Kind::kTo) sql += " || '~'";
    if (condition.kind == Kind::kEquals) sql = name + " BETWEEN " + value + " AND " + value + " || '~'";
    return Comparison{std::move(sql), std::string(begins)};
  }
  if (column.value_kind == ValueKind::kNumbers && !parse_whole_number<std::int64_t>(condition.value))
    return impossible_value(condition, column.name + " contains whole numbers",
                            "Write amounts in hundredths, such as 1050 for 10.50 carats or US dollars.");
  if (column.enum_type != nullptr && condition.kind == Kind::kEquals) {
    const auto* word = enum_value_named(*column.enum_type, condition.value);
    if (word != nullptr && word->number() != 0) return Comparison{compared + value, value_name(*word)};
    std::vector<std::string> words;
    for (int index = 0; index < column.enum_type->value_count(); ++index)
      if (column.enum_type->value(index)->number() != 0) words.push_back(value_name(*column.enum_type->value(index)));
    return impossible_value(condition, column.name + " must be one of " + listed(words));
  }
  if (column.typed) return Comparison{compared + value, condition.value};
  const std::string numbers = is_number(condition.value) ? compared + "CAST(" + value + " AS NUMERIC)" : "0";
  return Comparison{"iif(typeof(" + name + ") = 'text', " + compared + value + ", " + numbers + ")", condition.value};
}

Result<void> explain_empty_result(Database& database, const std::string& table, const TableColumn& column,
                                  const Condition& condition) {
  const bool checks_membership = column.value_kind == ValueKind::kParties && condition.kind == Condition::Kind::kEquals;
  // Finding the column's type means fetching a row, which can require computing the whole view. It is therefore done
  // only for range conditions, and not for `period`, which is always text.
  const bool is_range = condition.kind != Condition::Kind::kEquals && column.name != "period";
  const bool checks_type =
      is_range && column.value_kind == ValueKind::kTexts && !column.typed && !is_number(condition.value);
  if ((!checks_membership && !checks_type) || condition.value == kAll) return {};
  TRY_ASSIGN(auto found, database.prepare(checks_membership ? "SELECT 1 FROM participants WHERE key = ?1 UNION ALL "
                                                              "SELECT 1 FROM observers WHERE key = ?1 UNION ALL "
                                                              "SELECT 1 FROM applications WHERE key = ?1"
                                                            : "SELECT 1 WHERE 'text' = coalesce((SELECT typeof(\"" +
                                                                  column.name + "\") FROM \"" + table + "\" WHERE \"" +
                                                                  column.name + "\" IS NOT NULL LIMIT 1), 'text')"));
  if (checks_membership) found.bind(0, std::string_view(condition.value));
  TRY_ASSIGN(const auto row, found.step());
  if (row) return {};
  if (!checks_membership) return impossible_value(condition, condition.column + " contains numbers");
  return impossible_value(condition, "no participant, observer or applicant has this code",
                          "Look up the code in the table participants.");
}

}  // namespace kimberlite::tables
