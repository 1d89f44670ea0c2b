#include "node/tables/stock/stock_conditions.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>

#include <boost/json.hpp>
#include <string>
#include <vector>

#include "node/tables/origins/origin_filters.h"

namespace kimberlite::tables {
namespace {

/// Returns the SQL for `text`. The parameter `list` is a JSON list of the part in capitals, followed by the codes.
std::string has_part_or_code(const std::string& list, bool has_codes) {
  const std::string part = absl::StrCat("nullif(", list, " ->> 0, '')");
  std::string sql = absl::StrCat("instr(upper(source), ", part, ") OR instr(upper(owner), ", part, ")");
  if (!has_codes) return absl::StrCat("(", sql, ")");
  const std::string codes = absl::StrCat("SELECT value FROM json_each(", list, ") WHERE key > 0");
  for (const char* column : {"owner", "partner", "origins"}) absl::StrAppend(&sql, " OR ", column, " IN (", codes, ")");
  // The last test parses the list again for each lot, so only mixed lots take it.
  return absl::StrCat("(", sql, " OR (instr(origins, ';') AND EXISTS (", codes, " AND ",
                      lists_origin("origins", "value"), ")))");
}

/// Returns the SQL condition that no origin of a lot is in the JSON list, or with `relation` "NOT IN", outside it. It
/// tests each set of origins once, however many lots have it.
std::string has_no_origin(const char* relation, const std::string& list) {
  return absl::StrCat(
      "origins IN (SELECT origins FROM (SELECT DISTINCT origins FROM main.stock_sums) "
      R"(WHERE NOT EXISTS (SELECT 1 FROM json_each('[' || replace(json_quote(origins), '; ', '","') || ']') )",
      "WHERE value ", relation, " (SELECT value FROM json_each(", list, "))))");
}

}  // namespace

bool is_stock_condition(const Query& query, const Condition& condition) {
  if (condition.kind != Condition::Kind::kEquals) return false;
  if (query.table == "stock_balances") return condition.column == "origins_within";
  return query.table == "stock" && (condition.column == "sources" || condition.column == "not_from" ||
                                    condition.column == "origins_within" || condition.column == "text");
}

Comparison compare_stock(const Condition& condition, std::size_t parameter) {
  const std::string value = absl::StrCat("?", parameter);
  std::vector<std::string> items = absl::StrSplit(condition.value, ',');
  const bool is_text = condition.column == "text";
  if (is_text) absl::AsciiStrToUpper(&items.front());
  const std::string list = boost::json::serialize(boost::json::array(items.begin(), items.end()));
  if (is_text) return {has_part_or_code(value, items.size() > 1), list};
  if (condition.column == "origins_within") return {has_no_origin("NOT IN", value), list};
  if (condition.column == "not_from") return {has_no_origin("IN", value), list};
  return {absl::StrCat("source IN (SELECT value FROM json_each(", value, "))"), list};
}

}  // namespace kimberlite::tables
