#include "node/tables/row_filter.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/tables/audiences.h"
#include "node/tables/fact_columns.h"
#include "node/tables/schema_objects.h"
#include "node/tables/table_policy.h"

namespace kimberlite::tables {
namespace {

using access::AccessScope;
using access::Reader;

/// Returns true for traders and observers, whose views are computed from filtered tables. Other limited
/// readers can query only a few tables, so their connections do not need the other tables filtered.
bool has_derived_views(AccessScope scope) {
  return scope == AccessScope::kOwnParcels || scope == AccessScope::kWithoutDollars;
}

/// Returns the row rule for `table`, which denies access if the table is not declared.
RowRule row_rule(std::string_view table, AccessScope scope) {
  const TablePolicy* policy = find_table_policy(table);
  return policy == nullptr ? RowRule{} : policy->audience.rule_for(scope);
}

/// Turns a CREATE VIEW statement into one for a temporary view, which reads the filtered tables. Removes index hints,
/// because a filtered table is a view and has no indexes.
std::string as_temporary_view(std::string statement) {
  constexpr std::string_view kCreate = "CREATE VIEW";
  constexpr std::string_view kHint = " INDEXED BY ";
  statement.replace(0, kCreate.size(), "CREATE TEMP VIEW");
  for (std::size_t at = statement.find(kHint); at != std::string::npos; at = statement.find(kHint, at))
    statement.erase(at, statement.find_first_of(" ,\n", at + kHint.size()) - at);
  return statement + ";";
}

/// The columns of a table as one reader sees them.
struct Projection {
  std::string select_list = "*";
  bool replaces_column = false;
  bool hides_key = false;  ///< A hidden column is part of the primary key.
};

/// Returns the expression for a dollar column of the table with the alias `shown`. Where the amount is unknown and the
/// row belongs to the trader, it is taken from the attached database `opened`.
std::string with_own_price(const std::string& table, const std::string& column, const std::vector<std::string>& keys,
                           std::string_view own_rows) {
  std::string same_row;
  for (const std::string& key : keys) absl::StrAppend(&same_row, key, " = shown.", key, " AND ");
  return absl::StrCat("coalesce(\"", column, "\", (SELECT \"", column, "\" FROM opened.\"", table, "\" WHERE ",
                      same_row, std::string(own_rows), "))");
}

/// Returns a select list for `table` in which the hidden columns are NULL. A column is hidden if the reader may not see
/// it, or if the access policy does not list it. Fact columns stay, because the views need them.
Result<Projection> projection_of(Database& database, const std::string& table, AccessScope scope,
                                 bool adds_own_prices) {
  TRY_ASSIGN(auto statement, database.prepare("SELECT name, pk FROM pragma_table_xinfo(?, 'main')"));
  std::vector<std::string> names;
  std::vector<std::string> keys;
  auto more = statement.bind(0, std::string_view(table)).step();
  for (; more && *more; more = statement.step()) {
    names.push_back(statement.text(0));
    if (statement.number(1) > 0) keys.push_back(names.back());
  }
  TRY(more);

  const RowRule own_rows = row_rule(table, AccessScope::kOwnParcels);
  const bool has_own_rows = adds_own_prices && own_rows.kind == RowRule::Kind::kWhere;
  Projection projection;
  std::vector<std::string> columns;
  for (const std::string& name : names) {
    std::string replacement;
    if (Visibility(scope).column_access(table, name) != ColumnAccess::kVisible && !is_fact_column(table, name)) {
      replacement = "NULL";
      if (std::ranges::contains(keys, name)) projection.hides_key = true;
    } else if (has_own_rows && is_dollar_column(table, name)) {
      replacement = with_own_price(table, name, keys, own_rows.sql);
    }
    if (!replacement.empty()) projection.replaces_column = true;
    columns.push_back(absl::StrCat(replacement, replacement.empty() ? "\"" : " AS \"", name, "\""));
  }
  if (projection.replaces_column) projection.select_list = absl::StrJoin(columns, ", ");
  return projection;
}

/// Returns the statement that creates a temporary view in place of a table or view. SQLite resolves a name among the
/// temporary views first. Returns an empty string if the reader may use the original.
Result<std::string> filter_statement(Database& database, const SchemaObject& object, AccessScope scope,
                                     bool adds_own_prices) {
  using Kind = RowRule::Kind;
  const RowRule rule = row_rule(object.name, scope);
  const bool is_view = object.kind == "view";
  if (!has_derived_views(scope) && !adds_own_prices && (rule.kind == Kind::kDenied || rule.kind == Kind::kUnfiltered))
    return "";
  // A reader with full access is filtered only if it is a trader on a public log, whose views must show its prices.
  if (is_view && (rule.kind == Kind::kDerived || rule.kind == Kind::kDenied || scope == AccessScope::kEverything))
    return as_temporary_view(object.statement);
  const std::string create = absl::StrCat("CREATE TEMP VIEW \"", object.name, "\" AS SELECT ");
  if (rule.kind == Kind::kSubstitute) return absl::StrCat(create, "* FROM ", std::string(rule.sql), ";");

  Projection projection;
  if (!is_view) {
    TRY_ASSIGN(auto of_table, projection_of(database, object.name, scope, adds_own_prices));
    projection = std::move(of_table);
  }
  const std::string select = absl::StrCat(create, projection.select_list, " FROM main.\"", object.name, "\" AS shown");
  // Return no rows if a hidden column is part of the primary key, because the number and order of the rows would
  // disclose its values.
  if (projection.hides_key || (rule.kind != Kind::kUnfiltered && rule.kind != Kind::kWhere))
    return select + " WHERE 0;";
  if (rule.kind == Kind::kWhere) return absl::StrCat(select, " WHERE ", std::string(rule.sql), ";");
  return projection.replaces_column ? select + ";" : "";
}

/// Attaches the tables with decrypted values as `opened`. Returns false, and attaches nothing, while the main tables
/// have another release's schema: SQLite would look up a name that they lack in the attached file.
Result<bool> attach_opened_tables(Database& database, const std::filesystem::path& opened) {
  {
    TRY_ASSIGN(auto current, database.prepare("SELECT 1 FROM main.tables WHERE version = ?"));
    TRY_ASSIGN(const bool is_current, current.bind(0, schema_fingerprint()).step());
    if (!is_current) return false;
  }
  TRY(database.attach(opened, "opened"));
  return true;
}

/// Creates the temporary table `reader`, through which the row conditions refer to the reader's identity.
Result<void> create_reader_table(Database& database, const Reader& reader) {
  TRY(database.run("CREATE TEMP TABLE reader (participant TEXT, trader TEXT)"));
  TRY_ASSIGN(auto insert, database.prepare("INSERT INTO reader VALUES (?, ?)"));
  insert.bind(0, std::string_view(reader.participant)).bind(1, std::string_view(reader.trader));
  return insert.run();
}

}  // namespace

Result<void> may_query(const Reader& reader, const Query& query) {
  if (query.table.empty()) return {};
  if (Visibility(reader.scope).has_table(query.table)) {
    if (row_rule(query.table, reader.scope).kind != RowRule::Kind::kDenied) return {};
  } else if (reader.scope == AccessScope::kEverything || has_derived_views(reader.scope)) {
    // The table does not exist for this reader. Let the query proceed, so that it fails with NOT_FOUND and suggests
    // similar names. That helps more than an access error.
    return {};
  }
  return access_denied(reader, "table",
                       reader.scope == AccessScope::kOwnParcels
                           ? "a participant or observer"
                           : "a participant, an observer or a trader named on the certificates");
}

Result<void> apply_row_filter(Database& database, const Reader& reader, const std::filesystem::path& opened) {
  const Result<bool> adds_own_prices =
      reader.is_local_trader && !opened.empty() ? attach_opened_tables(database, opened) : false;
  TRY(adds_own_prices);
  if (!*adds_own_prices && reader.scope == AccessScope::kEverything) return {};
  TRY(create_reader_table(database, reader));
  TRY_ASSIGN(const auto objects, read_schema(database));
  std::string statements = "BEGIN;" + std::string(audiences::kHelperViews);
  for (const SchemaObject& object : objects) {
    if (object.kind != "table" && object.kind != "view") continue;
    TRY_ASSIGN(const auto statement, filter_statement(database, object, reader.scope, *adds_own_prices));
    statements += statement;
  }
  return database.run(statements + "COMMIT");
}

Result<Rows> open_rows_as(Database& database, const Reader& reader, const Query& query, const NameMatches& names) {
  TRY(may_query(reader, query));
  return Rows::open(database, query, Visibility(reader.scope), names);
}

}  // namespace kimberlite::tables
