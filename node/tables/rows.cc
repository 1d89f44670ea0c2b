#include "node/tables/rows.h"

#include <absl/base/config.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <boost/json.hpp>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "node/tables/anomaly_overview.h"
#include "node/tables/columns.h"
#include "node/tables/custody/custody_tables.h"
#include "node/tables/custody/trade_tables.h"
#include "node/tables/dollars/readable_totals.h"
#include "node/tables/explorer/subjects.h"
#include "node/tables/origins/origin_filters.h"
#include "node/tables/stock/stock_conditions.h"
#include "node/tables/value_tables.h"
#include "proto/base/formats.h"
#include "proto/base/text_normalization.h"

namespace kimberlite::tables {
namespace {

/// The processor time for one page, or for one chunk of a streamed result. A sanitizer slows SQLite down so much that
/// ordinary queries would exceed the usual limit.
#if defined(ABSL_HAVE_ADDRESS_SANITIZER) || defined(ABSL_HAVE_THREAD_SANITIZER)
constexpr std::chrono::seconds kQueryTimeout{300};
#else
constexpr std::chrono::seconds kQueryTimeout{10};
#endif
/// The suffix of the names of columns that hold dollar amounts.
constexpr std::string_view kCents = "cents";
/// The suffix of the names of columns that label totals as partial. A sum is partial if one of its rows is.
constexpr std::string_view kCoverage = "coverage";

/// Checks a number or an id. For a number that only importers have recorded, the row describes the first valid record.
/// The column `genuine` is "unknown" if the exporter has not attested that record, or is not connected.
Result<Statement> check(Database& database, const std::string& typed) {
  TRY_ASSIGN(const std::string number, stored_number(database, typed));
  if (number.empty()) return fail(Reason::MALFORMED_NUMBER, "number", invalid_number_message(typed));
  // Reading from `main` bypasses the row filter, because every reader may check any certificate.
  TRY_ASSIGN(auto prepared,
             database.prepare(
                 "SELECT iif(?2 <> '', ?2, ?1) AS number, CASE WHEN c.vouched_by = 'importer_only' THEN 'unknown'"
                 "  WHEN c.key IS NOT NULL THEN 'yes'"
                 "  WHEN EXISTS (SELECT 1 FROM main.prefixes_holders h JOIN main.participants p ON p.key = participant"
                 "    WHERE h.key = substr(?1, 1, 2) AND h.\"to\" IS NULL AND unconnected) THEN 'unknown'"
                 "  ELSE 'no' END AS genuine, c.state, c.issued,"
                 "  (SELECT max(at) FROM main.certificates_history h WHERE h.key = c.key) AS changed, clock AS as_of "
                 "FROM main.tables LEFT JOIN main.certificates c ON c.key = coalesce("
                 "  (SELECT key FROM main.certificates WHERE key = ?1),"
                 "  (SELECT key FROM main.certificates WHERE printed_number = ?1 AND state <> 'voided'"
                 "    ORDER BY issued, key LIMIT 1))"));
  prepared.bind(0, std::string_view(number)).bind(1, std::string_view(parse_typed_id(typed).number));
  return prepared;
}

/// Returns a statement with one row for each visible table or view: its name, its kind and its visible columns.
Result<Statement> all_tables(Database& database, const Visibility& visibility) {
  TRY_ASSIGN(auto tables, database.prepare("SELECT name, type FROM sqlite_schema WHERE type IN ('table', 'view') "
                                           "AND name NOT LIKE 'sqlite%' ORDER BY name"));
  // A reader's filtered views have the same columns, but compiling them all takes several times as long.
  TRY_ASSIGN(auto columns, database.prepare("SELECT name FROM pragma_table_info(?, 'main')"));
  std::vector<std::string> cells;
  std::string rows = "SELECT NULL AS \"table\", NULL AS kind, NULL AS columns WHERE 0";
  auto more = tables.step();
  for (; more && *more; more = tables.step()) {
    const std::string table = tables.text(0);
    if (!visibility.has_table(table)) continue;
    std::vector<std::string> names;
    auto column = columns.bind(0, std::string_view(table)).step();
    for (; column && *column; column = columns.step())
      if (visibility.column_access(table, columns.text(0)) != ColumnAccess::kAbsent) names.push_back(columns.text(0));
    TRY(column);
    columns.reset();
    rows += cells.empty() ? " UNION ALL VALUES (?, ?, ?)" : ", (?, ?, ?)";
    cells.insert(cells.end(), {table, tables.text(1), absl::StrJoin(names, " ")});
  }
  TRY(more);
  TRY_ASSIGN(auto list, database.prepare(rows));
  int parameter = 0;
  for (const std::string& cell : cells) list.bind(parameter++, std::string_view(cell));
  return list;
}

/// Returns, for each result column of `statement`, whether the reader sees it, sees it as NULL, or does not get it at
/// all.
std::vector<ColumnAccess> result_access(const Statement& statement, const Query& query, bool is_virtual,
                                        const Visibility& visibility) {
  std::vector<ColumnAccess> all;
  for (int column = 0; column < statement.columns(); ++column) {
    const ColumnAccess declared = visibility.column_access(query.table, statement.name(column));
    // Hide a column that the access policy does not list only for a `VirtualTable`, whose fixed SQL could select stored
    // data. In any other statement such a column is computed, like the row count of a sum, and is safe to show.
    all.push_back(declared == ColumnAccess::kAbsent && !is_virtual ? ColumnAccess::kVisible : declared);
  }
  return all;
}

/// A virtual table about one certificate: a fixed statement that computes rows from the condition `number`.
struct VirtualTable {
  std::string_view name;
  Result<Statement> (*rows)(Database& database, const std::string& number);
};
constexpr VirtualTable kVirtualTables[] = {
    {kTrace, trace_rows},
    {kShares, share_rows},
    {kMiningTrace, mining_rows},
    {kCustodyLinks, custody_link_rows},
    {kCustodyCorrections, custody_correction_rows},
    {kCheck, check},
};

/// Returns true if a total of this column is meaningful. Weights, values and counts add up, but prices per carat do
/// not, and a total of `known_cents` would pass for the whole.
bool adds_up(const std::string& column) {
  const bool amount = column.ends_with("centicarats") || column.ends_with(kCents) || column == "certificates" ||
                      column == "lots" || column.ends_with(kUncheckedEntries);
  return amount && !column.ends_with("price_cents") && column != "carat_cents" && column != "known_cents";
}

/// The state that is collected while a query is translated into SQL.
struct SqlBuilder {
  const Query& query;
  std::vector<TableColumn> columns;
  bool has_confidential_values{};
  std::string numbers_found;  ///< The certificates that the condition `text` finds, as a JSON list.
  std::vector<std::variant<std::string, std::int64_t>> values = {};  ///< The values to bind to the parameters.
  std::vector<std::size_t> cursor_columns = {};  ///< The columns that identify a row's position for paging.

  [[nodiscard]] std::string name(std::size_t column) const { return "\"" + columns[column].name + "\""; }
};

/// Returns the SQL condition under which the total of `column` is unknown. If values are confidential, one unknown
/// price is enough, because the sum of the others would pass for the whole. A row without the corresponding weight,
/// such as a certificate that has not been received, has no price to be unknown.
std::string unknown_total_condition(const SqlBuilder& builder, const std::string& column) {
  std::string none_known = absl::StrCat("count(*) > 0 AND count(\"", column, "\") = 0");
  if (!builder.has_confidential_values || !column.ends_with(kCents)) return none_known;
  std::string_view stem = std::string_view(column).substr(0, column.size() - kCents.size());
  if (constexpr std::string_view kValue = "value_"; stem.ends_with(kValue)) stem.remove_suffix(kValue.size());
  const auto weight = std::ranges::find_if(builder.columns, [&](const TableColumn& other) {
    return other.name == std::string(stem).append("centicarats") ||
           other.name == std::string(stem).append("weight_centicarats");
  });
  const std::string has_goods = weight == builder.columns.end() ? "" : absl::StrCat(" AND \"", weight->name, "\" <> 0");
  return absl::StrCat(none_known, " OR max(\"", column, "\" IS NULL", has_goods, ")");
}

/// Returns a statement that counts the rows and totals their amounts. The argument `from` holds the FROM and WHERE
/// clauses. The statement uses SQLite's total(), which unlike sum() cannot overflow. The total of no rows
/// is 0, but the total of only unknown amounts is NULL.
Result<std::string> sums_of(SqlBuilder& builder, const std::string& from) {
  std::string groups;
  std::vector<TableColumn> shown;
  for (std::string_view rest = *builder.query.sums; !rest.empty();) {
    const std::string name(rest.substr(0, rest.find(',')));
    rest.remove_prefix(std::min(rest.size(), name.size() + 1));
    TRY_ASSIGN(const auto column, column_named(builder.columns, builder.query.table, name));
    groups += (groups.empty() ? "\"" : ", \"") + name + "\"";
    shown.push_back(*column);
  }
  std::string text = "SELECT " + groups + (groups.empty() ? "" : ", ") + "count(*) AS \"rows\"";
  shown.push_back({.name = "rows"});
  for (const TableColumn& column : builder.columns) {
    if (column.name.ends_with(kCoverage) && std::ranges::count(shown, column.name, &TableColumn::name) == 0) {
      absl::StrAppend(&text, ", max(\"", column.name, "\") AS \"", column.name, "\"");
      shown.push_back({.name = column.name});
    }
    if (!adds_up(column.name)) continue;
    absl::StrAppend(&text, ", iif(", unknown_total_condition(builder, column.name), ", NULL, CAST(total(\"",
                    column.name, "\") AS INTEGER)) AS \"", column.name, "\"");
    shown.push_back({.name = column.name});
  }
  builder.columns = std::move(shown);
  return text + from + (groups.empty() ? "" : " GROUP BY " + groups);
}

/// Returns the ORDER BY clause. It sorts by the requested column and then by the primary key, which gives each row a
/// unique position for paging.
Result<std::string> order_of(SqlBuilder& builder) {
  const std::string& order = builder.query.order;
  const bool descending = order.starts_with('-');
  const std::string_view direction = descending ? " DESC" : "";
  const bool is_in_order = order.empty() && find_trade_table(builder.query.table) != nullptr;
  std::string text;
  if (!order.empty()) {
    TRY_ASSIGN(const auto column, column_named(builder.columns, builder.query.table, order.substr(descending ? 1 : 0)));
    builder.cursor_columns.push_back(column - builder.columns.data());
    text = " ORDER BY " + builder.name(builder.cursor_columns.back()) + std::string(direction) + " NULLS LAST";
  } else if (!builder.query.conditions.empty() && !is_in_order) {
    return text;  // Leave the order to SQLite, so that it can use the best index.
  }
  std::vector<std::size_t> keys;
  for (std::size_t column = 0; column < builder.columns.size(); ++column)
    if (builder.columns[column].key_position > 0) keys.push_back(column);
  if (keys.empty()) builder.cursor_columns.clear();
  std::ranges::sort(keys, {}, [&](std::size_t column) { return builder.columns[column].key_position; });
  for (const std::size_t key : keys) {
    // With a column named twice, SQLite would not see that an index has this order, and would read past the page's end.
    if (std::ranges::count(builder.cursor_columns, key) == 0)
      text.append(text.empty() ? " ORDER BY " : ", ").append(builder.name(key)).append(direction);
    builder.cursor_columns.push_back(key);
  }
  return is_in_order ? "" : text;
}

/// Returns the SQL condition that selects the rows after the paging cursor in `Query::after`. A unary plus before each
/// column stops SQLite from choosing an index for this condition. With such an index, it would have to sort rows that
/// are otherwise read in order.
Result<std::string> after_cursor_condition(SqlBuilder& builder) {
  boost::system::error_code error;
  const boost::json::value after = boost::json::parse(builder.query.after, error);
  if (error || !after.is_array() || after.as_array().size() != builder.cursor_columns.size() ||
      builder.cursor_columns.empty())
    return fail(Reason::BAD_REQUEST, "after", "the paging cursor is not valid for this query",
                "Use the link `next` from the previous response, without changing it, to get the next page.");
  const std::string sign = builder.query.order.starts_with('-') ? " < " : " > ";
  std::string text;
  for (std::size_t at = builder.cursor_columns.size(); at-- > 0;) {
    const boost::json::value& value = after.as_array()[at];
    const std::string name = "+" + builder.name(builder.cursor_columns[at]);
    const std::string deeper = text.empty() ? "0" : text;
    if (value.is_null()) {  // NULLs sort last.
      text = absl::StrCat("(", name, " IS NULL AND ", deeper, ")");
      continue;
    }
    if (value.is_int64())
      builder.values.emplace_back(value.as_int64());
    else
      builder.values.emplace_back(value.is_string() ? std::string(value.as_string()) : "");
    const std::string parameter = "?" + std::to_string(builder.values.size());
    const bool is_key = builder.columns[builder.cursor_columns[at]].key_position > 0;
    const std::string or_none = is_key ? "" : absl::StrCat(" OR ", name, " IS NULL");
    text = absl::StrCat("(", name, sign, parameter, or_none, " OR (", name, " = ", parameter, " AND ", deeper, "))");
    // A primary key column is never NULL, so a plain range condition can be added. It lets SQLite skip the earlier
    // rows.
    if (at == 0 && is_key) absl::StrAppend(&text, " AND ", name.substr(1), sign.substr(0, 2), "= ", parameter);
  }
  return text;
}

/// Returns true for the condition that limits `today` or `work_queue` to the work of one office. It names none of their
/// columns, because several offices can share a duty.
bool selects_office(const Query& query, const Condition& condition) {
  return (query.table == "today" || query.table == "work_queue") && condition.column == "office" &&
         condition.kind == Condition::Kind::kEquals;
}

/// Fails with BAD_REQUEST if the reader sees no such office. An empty list would wrongly suggest that it has no work.
Result<void> check_office(Database& database, const Query& query, const std::string& office) {
  const auto party = std::ranges::find_if(query.conditions, [](const Condition& condition) {
    return condition.column == "participant" && condition.kind == Condition::Kind::kEquals;
  });
  const std::string code = party == query.conditions.end() ? "" : party->value;
  TRY_ASSIGN(auto offices, database.prepare("SELECT 1 FROM current_offices WHERE office = ? AND ? IN ('', party)"));
  TRY_ASSIGN(const auto found, offices.bind(0, std::string_view(office)).bind(1, std::string_view(code)).step());
  if (found) return {};
  return fail(Reason::BAD_REQUEST, "office",
              absl::StrCat(quoted_excerpt(office), " is not an office with a valid key", code.empty() ? "" : " of ",
                           code, ", or you may not read the keys of offices"),
              "Look up the office in the table keys.");
}

/// Returns true for the condition that limits `parcels` to a participant's exports and imports.
bool selects_party(const Query& query, const Condition& condition) {
  return query.table == "parcels" && condition.column == "party" && condition.kind == Condition::Kind::kEquals;
}

/// Returns true for the condition that limits `anomalies` to those that concern a participant.
bool selects_concerned(const Query& query, const Condition& condition) {
  return query.table == "anomalies" && condition.column == "party" && condition.kind == Condition::Kind::kEquals;
}

/// Matches the subjects that contain the participant's code, and the certificates that it imports: either side can
/// correct a certificate, but the number names only the exporter.
///
/// The first of the two tests follows from the second. It has no subquery, so SQLite applies it inside each indicator,
/// which then skips the other participants.
Comparison compare_concerned(const Condition& condition, std::size_t parameter) {
  const auto is_named = absl::StrCat("instr('-' || replace(subject, '/', '-') || '-', '-' || ?", parameter, " || '-')");
  return {absl::StrCat("(", is_named, " OR instr(subject, '-')) AND (", is_named,
                       " OR (SELECT importer FROM certificates WHERE key = anomalies.subject) = ?", parameter, ")"),
          condition.value};
}

/// Returns true for a condition `indicator=A01,A17` of `anomalies`.
bool selects_indicators(const Query& query, const Condition& condition) {
  return query.table == "anomalies" && condition.column == "indicator" && condition.value.contains(',') &&
         condition.kind == Condition::Kind::kEquals;
}

/// Has no subquery, so that SQLite skips the other indicators.
Result<Comparison> compare_indicators(const Condition& condition, std::size_t parameter) {
  const std::vector<std::string> names = absl::StrSplit(condition.value, ',');
  for (const std::string& name : names)
    if (name.size() != 3 || name.front() != 'A' || name.find_first_not_of("0123456789", 1) != std::string::npos)
      return fail(Reason::BAD_REQUEST, "indicator", quoted_excerpt(name) + " is not the code of an indicator",
                  "Separate the codes with commas, such as A01,A17.");
  return Comparison{absl::StrCat("instr(?", parameter, ", indicator)"), condition.value};
}

/// Returns true for the condition that limits `parcels` to the certificates that a search finds.
bool selects_found(const Query& query, const Condition& condition) {
  return search_text(query) == &condition.value;
}

/// Returns true for a condition `text=PART,CODE,...` of `work_queue`.
bool filters_tasks(const Query& query, const Condition& condition) {
  return query.table == "work_queue" && condition.column == "text" && condition.kind == Condition::Kind::kEquals;
}

/// The parameter is a JSON list of the part's search key, followed by the codes.
Comparison compare_tasks(const Condition& condition, std::size_t parameter) {
  std::vector<std::string> items = absl::StrSplit(condition.value, ',');
  items.front() = search_key(items.front());
  std::vector<std::string> tests;
  for (const char* column : {"about", "exporter_trader", "importer_trader", "seals", "remarks"})
    tests.push_back(absl::StrCat("instr(search_key(", column, "), ?", parameter, " ->> 0)"));
  for (const char* column : {"duty_id", "partner", "exporter_trader", "importer_trader"})
    tests.push_back(absl::StrCat(column, " IN (SELECT value FROM json_each(?", parameter, ") WHERE key > 0)"));
  return {absl::StrCat("(", absl::StrJoin(tests, " OR "), ")"),
          boost::json::serialize(boost::json::array(items.begin(), items.end()))};
}

/// Translates one of the query's conditions into SQL with the next free parameter.
Result<Comparison> comparison_of(const SqlBuilder& builder, const Condition& condition) {
  const std::size_t parameter = builder.values.size() + 1;
  if (selects_office(builder.query, condition)) return compare({.name = "office", .typed = true}, condition, parameter);
  if (is_stock_condition(builder.query, condition)) return compare_stock(condition, parameter);
  if (selects_mined_in(builder.query, condition)) return compare_mined_in(builder.query, condition, parameter);
  if (is_subject_condition(builder.query, condition)) return compare_subject(condition, parameter);
  if (filters_tasks(builder.query, condition)) return compare_tasks(condition, parameter);
  if (selects_concerned(builder.query, condition)) return compare_concerned(condition, parameter);
  if (selects_indicators(builder.query, condition)) return compare_indicators(condition, parameter);
  if (selects_party(builder.query, condition))
    return Comparison{absl::StrCat("(exporter = ?", parameter, " OR importer = ?", parameter, ")"), condition.value};
  if (selects_found(builder.query, condition))
    return Comparison{absl::StrCat("number IN (SELECT value FROM json_each(?", parameter, "))"), builder.numbers_found};
  TRY_ASSIGN(const auto column, column_named(builder.columns, builder.query.table, condition.column));
  return compare(*column, condition, parameter);
}

/// Fails with BAD_REQUEST if the query has no rows because a condition has an impossible value.
Result<void> check_empty_result(Database& database, const Query& query, const std::vector<TableColumn>& columns) {
  for (const Condition& condition : query.conditions) {
    if (selects_found(query, condition) || is_stock_condition(query, condition) || filters_tasks(query, condition))
      continue;
    if (selects_mined_in(query, condition)) continue;
    if (is_subject_condition(query, condition)) continue;
    if (is_trade_argument(query, condition)) continue;
    if (selects_overview(query, condition)) continue;
    if (selects_concerned(query, condition)) {
      if (is_party_code(condition.value)) continue;
      return fail(Reason::BAD_REQUEST, "party", "must be a participant's code in capital letters, such as BW",
                  Remedy::none());
    }
    if (selects_office(query, condition)) {
      TRY(check_office(database, query, condition.value));
      continue;
    }
    const std::string name = selects_party(query, condition) ? "exporter" : condition.column;
    TRY(explain_empty_result(database, query.table, **column_named(columns, query.table, name), condition));
  }
  return {};
}

Result<std::string> statement_of(SqlBuilder& builder) {
  const auto is_office = [&](const Condition& condition) { return selects_office(builder.query, condition); };
  // The table and column names are safe to embed in SQL, because they are checked against the schema.
  const char* prefix = std::ranges::any_of(builder.query.conditions, is_office) ? "office_" : "";
  std::string from = absl::StrCat(" FROM \"", prefix, builder.query.table, "\"");
  if (const TradeTable* computed = find_trade_table(builder.query.table)) {
    builder.values.emplace_back();  // Reserves the first parameter for the rows.
    from = " FROM " + computed->subquery();
  }
  const auto is_overview = [&](const Condition& condition) { return selects_overview(builder.query, condition); };
  std::string_view separator = " WHERE ";
  for (const Condition& condition : builder.query.conditions) {
    if (is_trade_argument(builder.query, condition) || is_overview(condition)) continue;
    TRY_ASSIGN(auto comparison, comparison_of(builder, condition));
    builder.values.emplace_back(std::move(comparison.value));
    from.append(separator).append(comparison.sql);
    separator = " AND ";
  }
  if (std::ranges::any_of(builder.query.conditions, is_overview)) return overview_statement(builder.query, from);
  if (builder.query.sums) {
    const auto sums = sums_of(builder, from);
    if (!sums) return sums;
    const auto order = order_of(builder);
    builder.cursor_columns.clear();
    return order ? Result<std::string>(*sums + *order) : order;
  }
  const auto order = order_of(builder);
  if (!order) return order;
  if (!builder.query.after.empty()) {
    const auto rest = after_cursor_condition(builder);
    if (!rest) return rest;
    from.append(separator).append(*rest);
  }
  std::vector<std::string> selected;
  selected.reserve(builder.columns.size());
  for (std::size_t column = 0; column < builder.columns.size(); ++column) selected.push_back(builder.name(column));
  return "SELECT " + absl::StrJoin(selected, ", ") + from + *order;
}

}  // namespace

Result<Rows> Rows::open(Database& database, Query query, const Visibility& visibility, const NameMatches& names) {
  database.cancel_after(kQueryTimeout);
  // Stepping this statement starts a read transaction, so all later reads see the same snapshot.
  TRY_ASSIGN(auto as_of, database.prepare("SELECT height, clock FROM main.tables"));
  TRY_ASSIGN(const auto made, as_of.step());
  if (!made) return fail(Reason::STORE_IO, "tables", "the tables are still being built", "Try again in a minute.");
  const auto* list = std::ranges::find(kVirtualTables, query.table, &VirtualTable::name);
  const bool is_virtual = list != std::end(kVirtualTables) || query.table == kSearch || query.table == kLookup;
  const auto rows = [&](Result<Statement> statement, std::vector<std::size_t> cursor_columns = {}) -> Result<Rows> {
    TRY(statement);
    Rows all(database, std::move(query), std::move(as_of), *std::move(statement), std::move(cursor_columns));
    all.access_ = result_access(all.statement_, all.query_, is_virtual, visibility);
    TRY_ASSIGN(all.has_pending_row_, all.statement_.step());
    // The fixed statement of a virtual table has no OFFSET clause.
    for (std::size_t skipped = 0; is_virtual && all.has_pending_row_ && skipped < all.query_.offset; ++skipped) {
      TRY_ASSIGN(const bool more, all.statement_.step());
      all.has_pending_row_ = more;
    }
    return all;
  };
  if ((is_virtual || query.table.empty()) && query.limit != kAllRows) query.limit = kRowsMax;
  if (query.table.empty()) return rows(all_tables(database, visibility));
  if (query.table == kSearch) return rows(search_rows(database, query, names));
  if (query.table == kLookup) return rows(lookup_rows(database, query));
  if (is_virtual) {
    if (query.conditions.size() != 1 || query.conditions[0].column != "number" ||
        query.conditions[0].kind != Condition::Kind::kEquals || !query.order.empty())
      return fail(Reason::BAD_REQUEST, "number",
                  "the table " + query.table + " requires exactly one condition and cannot be sorted",
                  "Remove any sorting and any other conditions. Set number to a certificate number.");
    const std::string value = query.conditions[0].value;
    return rows(list->rows(database, value));
  }
  TRY_ASSIGN(auto columns, columns_of(database, query.table, visibility));
  TRY_ASSIGN(const bool is_confidential, query.sums ? has_confidential_values(database) : false);
  const std::string* sought = search_text(query);
  TRY_ASSIGN(auto found, sought == nullptr ? std::string() : numbers_found(database, *sought, names));
  SqlBuilder builder{query, columns, is_confidential, std::move(found)};
  TRY_ASSIGN(const auto text, statement_of(builder));
  const TradeTable* computed = find_trade_table(query.table);
  if (computed != nullptr) TRY(RowSource::enable(database));
  auto statement = database.prepare_cached(text + " LIMIT ? OFFSET ?");
  TRY(statement);
  int next = 0;
  for (const auto& value : builder.values) {
    const std::int64_t* number = std::get_if<std::int64_t>(&value);
    number != nullptr ? statement->bind(next++, *number)
                      : statement->bind(next++, std::string_view(std::get<std::string>(value)));
  }
  TradeRows trade;
  if (computed != nullptr) {
    TRY_ASSIGN(trade, compute_trade_rows(database, *computed, query));
    RowSource::bind(*statement, 0, std::move(trade.source));
    database.cancel_after(kQueryTimeout);  // The calculation has its own limits.
  }
  // Fetch one extra row to detect whether another page follows.
  statement->bind(next, query.limit == kAllRows ? -1 : static_cast<std::int64_t>(query.limit) + 1);
  statement->bind(next + 1, static_cast<std::int64_t>(query.offset));
  auto all = rows(std::move(statement), std::move(builder.cursor_columns));
  if (all) all->summary_ = std::move(trade.summary);
  if (!all || all->has_pending_row_ || all->query_.offset > 0 || !all->query_.after.empty()) return all;
  TRY(check_empty_result(database, all->query_, columns));
  return all;
}

Result<QueryResult> Rows::next(std::size_t count) {
  database_->cancel_after(kQueryTimeout);
  QueryResult result;
  result.height = static_cast<std::uint64_t>(as_of_.number(0));
  result.time = as_of_.text(1);
  if (const auto omitted = omitted_goods(query_)) result.omits = omitted->code;
  result.summary = summary_;
  const int columns = statement_.columns();
  for (int column = 0; column < columns; ++column)
    if (access_[column] != ColumnAccess::kAbsent) result.columns.push_back(statement_.name(column));
  while (has_pending_row_ && result.rows.size() < count) {
    std::vector<QueryResult::Cell>& row = result.rows.emplace_back();
    row.reserve(columns);
    for (int column = 0; column < columns; ++column) {
      if (access_[column] == ColumnAccess::kAbsent) continue;
      // Force the columns that this reader may not see to NULL. They are already NULL in the filtered tables, but their
      // total is 0, which would look like a real amount.
      if (access_[column] == ColumnAccess::kMasked || statement_.is_null(column))
        row.push_back({"", true, false});
      else
        row.push_back({statement_.text(column), false, statement_.is_number(column)});
    }
    TRY_ASSIGN(has_pending_row_, statement_.step());
  }
  result.more = has_pending_row_;
  return result;
}

// Prefers a cursor to an offset, because rows that are inserted between two requests would shift an offset.
Query Rows::next_page_query(const QueryResult& result) const {
  Query query = query_;
  query.wait_for = 0;
  if (cursor_columns_.empty()) {
    query.offset += query.limit;
    return query;
  }
  boost::json::array cursor;
  for (const std::size_t column : cursor_columns_) {
    const QueryResult::Cell& cell = result.rows.back()[column];
    std::int64_t number = 0;
    std::from_chars(cell.text.data(), cell.text.data() + cell.text.size(), number);
    cursor.push_back(cell.is_null     ? boost::json::value()
                     : cell.is_number ? boost::json::value(number)
                                      : boost::json::value(cell.text));
  }
  query.offset = 0;
  query.after = boost::json::serialize(cursor);
  return query;
}

Result<QueryResult> Rows::page() {
  auto result = next(std::min(query_.limit, kRowsMax));
  if (result && result->more && query_.limit > 0) result->next = to_target(next_page_query(*result));
  return result;
}

Result<QueryResult> run_query(Database& database, const Query& query) {
  auto rows = Rows::open(database, query);
  return rows ? rows->page() : std::unexpected(rows.error());
}

}  // namespace kimberlite::tables
