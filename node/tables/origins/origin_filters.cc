#include "node/tables/origins/origin_filters.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <iterator>

#include "node/tables/custody/trade_tables.h"
#include "proto/base/formats.h"

namespace kimberlite::tables {
namespace {

constexpr std::string_view kTablesWithMinedIn[] = {
    "certificates", "exports", "imports", "lots", "parcels", "stock", "stock_balances", "work_queue", "written_off"};
/// The other tables in which one cell states all origins of some goods.
constexpr std::string_view kOtherTablesOfGoods[] = {"corrections", "event_cert_issue", "event_correct_certificate",
                                                    "event_participant_admit_stock"};
constexpr std::string_view kColumnsOfOrigins[] = {"origin",       "origins",       "before_origin", "before_origins",
                                                  "after_origin", "after_origins", "mined_origin"};
/// These tables have a row for each declared origin, in the column `value` or `origin`.
constexpr std::string_view kTablesByOrigin[] = {"certificates_origins",
                                                "event_cert_issue_origins",
                                                "event_participant_admit_stock_origins",
                                                "lots_origins",
                                                "stock_totals",
                                                "closed_stock",
                                                "write_offs_origins"};

bool names_one_of(const auto& names, std::string_view name) {
  return std::ranges::contains(names, name);
}

/// Returns the SQL for a row's origins. Tables of records lack the column `origins` that views have.
std::string declared_origins_sql(const std::string& table) {
  if (table != "certificates" && table != "lots") return "origins";
  return absl::StrCat("coalesce(origin, (SELECT group_concat(value, '; ') FROM ", table,
                      "_origins o WHERE o.key = ", table, ".key) || iif(unknown_origin, '; unknown', ''), 'unknown')");
}

}  // namespace

bool has_mined_in(std::string_view table) {
  return names_one_of(kTablesWithMinedIn, table);
}

bool selects_mined_in(const Query& query, const Condition& condition) {
  return condition.column == kMinedIn && condition.kind == Condition::Kind::kEquals && has_mined_in(query.table);
}

Result<Comparison> compare_mined_in(const Query& query, const Condition& condition, std::size_t parameter) {
  const Result<std::string> origin = parse_followed_origin(condition.value);
  if (!origin) return fail(origin.error().reason, condition.column, origin.error().message);
  return Comparison{lists_origin(declared_origins_sql(query.table), absl::StrCat("?", parameter)), *origin};
}

std::string lists_origin(const std::string& origins, const std::string& code) {
  return absl::StrCat("instr('; ' || ", origins, " || ';', '; ' || ", code, " || ';')");
}

std::optional<OmittedGoods> omitted_goods(const Query& query) {
  const bool lists_goods = has_mined_in(query.table) || names_one_of(kOtherTablesOfGoods, query.table);
  std::optional<OmittedGoods> omitted;
  for (const Condition& condition : query.conditions) {
    const std::string origin = parse_followed_origin(condition.value).value_or("CODE");
    if (lists_goods && names_one_of(kColumnsOfOrigins, condition.column))
      return OmittedGoods{
          "mixed", absl::StrCat("The condition on ", condition.column,
                                " omits goods that are mixed with other origins. To include them, use mined_in=",
                                origin, has_mined_in(query.table) ? "." : " with the table certificates or lots.")};
    const bool selects_entry =
        names_one_of(kTablesByOrigin, query.table) && (condition.column == "value" || condition.column == "origin");
    if (is_participant_code(origin) && (selects_entry || selects_mined_in(query, condition)))
      omitted = OmittedGoods{
          "undeclared",
          absl::StrCat("This result omits goods that hold stones from ", origin,
                       " without declaring them, such as mixed goods of rules "
                       "versions 1 to 3. Authorities and observers can find them in the table holdings, with origin=",
                       origin, ".")};
  }
  return omitted;
}

}  // namespace kimberlite::tables
