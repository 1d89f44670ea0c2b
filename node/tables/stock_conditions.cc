#include "node/tables/stock_conditions.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>

#include <boost/json.hpp>
#include <string>
#include <vector>

namespace kimberlite::tables {
namespace {

/// Returns the SQL condition that the expression `code` is one of a lot's origins.
std::string has_origin(const std::string& code) {
  return absl::StrCat("instr('; ' || origins || ';', '; ' || ", code, " || ';')");
}

/// Returns the SQL for `text`. The parameter `list` is a JSON list of the part in capitals, followed by the codes.
std::string has_part_or_code(const std::string& list, bool has_codes) {
  const std::string part = absl::StrCat("nullif(", list, " ->> 0, '')");
  std::string sql = absl::StrCat("instr(upper(source), ", part, ") OR instr(upper(owner), ", part, ")");
  if (!has_codes) return absl::StrCat("(", sql, ")");
  const std::string codes = absl::StrCat("SELECT value FROM json_each(", list, ") WHERE key > 0");
  for (const char* column : {"owner", "partner", "origins"}) absl::StrAppend(&sql, " OR ", column, " IN (", codes, ")");
  // The last test parses the list again for each lot, so only mixed lots take it.
  return absl::StrCat("(", sql, " OR (instr(origins, ';') AND EXISTS (", codes, " AND ", has_origin("value"), ")))");
}

}  // namespace

bool is_stock_condition(const Query& query, const Condition& condition) {
  return query.table == "stock" && condition.kind == Condition::Kind::kEquals &&
         (condition.column == "sources" || condition.column == "mined_in" || condition.column == "text");
}

Comparison compare_stock(const Condition& condition, std::size_t parameter) {
  const std::string value = absl::StrCat("?", parameter);
  if (condition.column == "mined_in") return {has_origin(value), condition.value};
  std::vector<std::string> items = absl::StrSplit(condition.value, ',');
  const bool is_text = condition.column == "text";
  if (is_text) absl::AsciiStrToUpper(&items.front());
  return {is_text ? has_part_or_code(value, items.size() > 1)
                  : absl::StrCat("source IN (SELECT value FROM json_each(", value, "))"),
          boost::json::serialize(boost::json::array(items.begin(), items.end()))};
}

}  // namespace kimberlite::tables
