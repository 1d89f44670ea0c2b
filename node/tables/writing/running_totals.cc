#include "node/tables/writing/running_totals.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "proto/base/assert.h"

namespace kimberlite::tables {
namespace {

struct RunningTotal {
  const char* table;
  const char* view;
  const char* values = "*";  ///< The table's columns in terms of the view's.
};

constexpr RunningTotal kRunningTotals[] = {
    {"sums", "counted",
     "what, participant, partner, period, kind, 1, centicarats, cents, cents IS NULL, coalesce(cents, 0)"},
    {"odd_arrivals", "odd_arrival"},
    {"odd_departures", "odd_departure"},
    {"odd_digits", "odd_digit"},
    {"odd_issues", "odd_issue"},
    {"odd_prices", "odd_price"},
    {"odd_sales", "odd_sale"},
    {"stock_sums", "stock_summands"},
    {"stock_totals", "stock_by_origin"},
};

struct SummedTable {
  const char* name;
  const char* alias;
  bool has_updates = true;
  bool has_deletions = true;
};

constexpr SummedTable kSummedTables[] = {{.name = "certificates", .alias = "c", .has_deletions = false},
                                         {.name = "certificates_hs", .alias = "h"},
                                         {.name = "stock_lots", .alias = "l", .has_updates = false}};

/// Returns the end of an object's statement, from the first `start`.
std::string statement_from(const SchemaObjects& schema, std::string_view name, std::string_view start) {
  const auto object = std::ranges::find(schema, name, &SchemaObject::name);
  KIMBERLITE_ASSERT(object != schema.end(), "a running total has a table and a view");
  return object->statement.substr(object->statement.find(start));
}

/// Rewrites SQL about all rows of `table` as SQL about a trigger's `row`, which is OLD or NEW.
std::string about_row(const std::string& sql, const SummedTable& table, const std::string& row) {
  const std::string listed = absl::StrCat(table.name, " ", table.alias);
  return absl::StrReplaceAll(sql, {{"FROM " + listed + ",", "FROM"},
                                   {"FROM " + listed, ""},
                                   {", " + listed, ""},
                                   {absl::StrCat(table.alias, "."), row + "."}});
}

/// Returns the condition that an update has changed what `branch` reads of `table`.
std::string has_changed(const std::string& branch, const SummedTable& table) {
  const std::string prefix = absl::StrCat(table.alias, ".");
  std::set<std::string> inputs;
  for (std::size_t at = branch.find(prefix); at != std::string::npos; at = branch.find(prefix, at + 1)) {
    const bool is_test = branch.substr(at - 1).starts_with("(" + prefix + "state ");
    const std::size_t end = branch.find_first_of(is_test ? ")" : " \n,)", at);
    inputs.insert(branch.substr(at, end - at));
  }
  const std::string all = "(" + absl::StrJoin(inputs, ", ") + ")";
  return about_row(all, table, "OLD") + " IS NOT " + about_row(all, table, "NEW");
}

class TotalSql {
 public:
  TotalSql(const RunningTotal& total, const SchemaObjects& schema) : total_(total) {
    const std::pair<std::string, std::string> parts =
        absl::StrSplit(statement_from(schema, total.table, "("), "PRIMARY KEY (");
    key_ = parts.second.substr(0, parts.second.find(')'));
    const std::vector<std::string> names_and_types =
        absl::StrSplit(parts.first, absl::ByAnyChar("(, \n"), absl::SkipEmpty());
    for (std::size_t at = 2 * (std::ranges::count(key_, ',') + 1); at < names_and_types.size(); at += 2)
      amounts_.push_back(names_and_types[at]);
  }

  /// Returns the recomputing view, and the index of the rows that no record adds to any more.
  [[nodiscard]] std::string objects() const {
    return absl::StrCat("CREATE VIEW ", total_.table, "_counted AS WITH summands(", key_, ", ",
                        absl::StrJoin(amounts_, ", "), ") AS (SELECT ", total_.values, " FROM ", total_.view,
                        ")\nSELECT ", key_, ", ",
                        for_each_amount("sum($) AS $", "iif(count($) = count(*), sum($), NULL) AS $"),
                        " FROM summands GROUP BY ", key_, ";\nCREATE INDEX ", total_.table, "_emptied ON ",
                        total_.table, " (", amounts_.front(), ") WHERE ", is_emptied(), ";\n");
  }
  /// Returns the statement that adds or subtracts `rows`.
  [[nodiscard]] std::string change(const std::string& sign, const std::string& rows) const {
    const std::string dollars =
        absl::StrCat("$ = iif(unknown_values ", sign, " excluded.unknown_values = 0, known_cents ", sign,
                     " excluded.known_cents, NULL)");
    return absl::StrCat("  INSERT INTO ", total_.table, " SELECT ", total_.values, " FROM (", rows,
                        ") WHERE true\n  ON CONFLICT (", key_, ") DO UPDATE SET ",
                        for_each_amount("$ = $ " + sign + " excluded.$", dollars), ";\n");
  }
  [[nodiscard]] std::string remove_emptied() const {
    return absl::StrCat("  DELETE FROM ", total_.table, " WHERE ", is_emptied(), ";\n");
  }

 private:
  /// Lists `sql` with each amount in place of $. The amount `cents` can be unknown, and uses `sql_for_dollars`.
  [[nodiscard]] std::string for_each_amount(const std::string& sql, const std::string& sql_for_dollars) const {
    return absl::StrJoin(amounts_, ", ", [&](std::string* list, const std::string& name) {
      list->append(absl::StrReplaceAll(name == "cents" ? sql_for_dollars : sql, {{"$", name}}));
    });
  }
  [[nodiscard]] std::string is_emptied() const { return absl::StrJoin(amounts_, " = 0 AND ") + " = 0"; }

  RunningTotal total_;
  std::string key_;
  std::vector<std::string> amounts_;
};

std::string total_triggers(const SchemaObjects& schema, const SummedTable& table) {
  const auto trigger = [&](const std::string& name, const char* change, const std::string& when,
                           const std::string& body) {
    return absl::StrCat("CREATE TRIGGER ", table.name, "_", name, " AFTER ", change, " ON ", table.name, when,
                        " BEGIN\n", body, "END;\n");
  };
  std::string additions;
  std::string subtractions;
  std::string updates;
  for (const RunningTotal& total : kRunningTotals) {
    const TotalSql sql(total, schema);
    const std::vector<std::string> branches =
        absl::StrSplit(statement_from(schema, total.view, "SELECT"), "\nUNION ALL\n");
    for (std::size_t at = 0; at < branches.size(); ++at) {
      if (!branches[at].contains(absl::StrCat(table.name, " ", table.alias))) continue;
      const std::string addition = sql.change("+", about_row(branches[at], table, "NEW"));
      const std::string subtraction = sql.change("-", about_row(branches[at], table, "OLD")) + sql.remove_emptied();
      additions += addition;
      subtractions += subtraction;
      updates += trigger(absl::StrCat(total.table, "_", at), "UPDATE", " WHEN " + has_changed(branches[at], table),
                         addition + subtraction);
    }
  }
  return trigger("added", "INSERT", "", additions) + (table.has_updates ? updates : "") +
         (table.has_deletions ? trigger("removed", "DELETE", "", subtractions) : "");
}

}  // namespace

std::string running_totals_sql(const SchemaObjects& schema) {
  std::string sql;
  for (const RunningTotal& total : kRunningTotals) sql += TotalSql(total, schema).objects();
  for (const SummedTable& table : kSummedTables) sql += total_triggers(schema, table);
  return sql;
}

}  // namespace kimberlite::tables
