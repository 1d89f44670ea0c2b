#include "tests/unit/oracle/custody_comparisons.h"

#include <absl/strings/str_cat.h>

#include <cmath>
#include <map>
#include <utility>
#include <vector>

#include "node/tables/custody/custody_tables.h"
#include "node/tables/custody/trade_tables.h"
#include "node/tables/query.h"
#include "node/tables/writing/row_source.h"
#include "tests/world/must.h"

namespace kimberlite::oracle {
namespace {

using NamedCells = std::map<std::string, std::string>;

std::vector<NamedCells> named_rows(tables::Statement statement) {
  std::vector<NamedCells> rows;
  while (*test::must(statement.step())) {
    NamedCells& row = rows.emplace_back();
    for (int column = 0; column < statement.columns(); ++column) row[statement.name(column)] = statement.text(column);
  }
  return rows;
}

/// The tables round each certificate's shares, so they may differ by less than a centicarat for each certificate.
void compare_blend(const std::string& comparison, const std::string& subject, Blend found, const Blend& expected,
                   double tolerance, Report& report) {
  if (!expected.empty()) report.reached.insert(comparison);
  for (const auto& [origins, weight] : expected) found[origins] -= weight;
  for (const auto& [origins, surplus] : found)
    if (std::abs(surplus) >= tolerance)
      report.disagree(comparison, absl::StrCat(subject, " has ", surplus, " centicarats too many of ", origins));
}

void compare_mined_part(tables::Database& database, const std::string& id, const MinedPart& part, Report& report) {
  Rows found;
  for (const NamedCells& link : named_rows(*test::must(tables::custody_link_rows(database, id)))) {
    const std::string weight =
        absl::StrCat(link.at("drawn_centicarats"), link.at("allocated") == "1" ? " allocated" : "");
    if (link.at("kind") == "mined_part" && link.at("record") == id)
      found.push_back(
          absl::StrCat(link.at("linked_record"), " mined ", weight, " in ", link.at("origins"), " ", link.at("zone")));
    if (link.at("linked_kind") == "mined_part" && link.at("linked_record") == id)
      found.push_back(absl::StrCat(id, " noted ", weight, " from ", link.at("record")));
  }
  Rows expected{absl::StrCat(id, " mined ", part.weight, " in ", part.origin, " ", part.zone)};
  for (const auto& [note, weight] : part.notes) expected.push_back(absl::StrCat(id, " noted ", weight, " from ", note));
  report.compare("mined parts against the model", found, expected);
}

}  // namespace

void compare_mixed_chains(tables::Database& database, const CaratModel& model, const std::set<std::string>& ids,
                          Report& report) {
  for (const auto& [id, part] : model.mined_parts())
    if (ids.contains(id)) compare_mined_part(database, id, part, report);
  for (const auto& [id, blend] : model.mixed_blends()) {
    if (!ids.contains(id)) continue;
    Blend found;
    for (const NamedCells& share : named_rows(*test::must(tables::share_rows(database, id))))
      if (share.at("kind") == "origin") found[share.at("name")] = std::stod(share.at("centicarats"));
    compare_blend("shares against the model", id, found, blend, 1, report);
  }
}

void compare_origin_flows(tables::Database& database, const CaratModel& model, Report& report) {
  const tables::TradeTable& table = tables::origin_flows_table();
  tables::Query query;
  query.table = table.name;
  auto rows = test::must(tables::compute_trade_rows(database, table, query));
  test::must(tables::RowSource::enable(database));
  auto statement = test::must(database.prepare("SELECT * FROM " + table.subquery()));
  tables::RowSource::bind(*statement, 0, std::move(rows->source));
  std::map<std::string, Blend> found;
  for (const NamedCells& row : named_rows(*std::move(statement)))
    found[absl::StrCat(row.at("quarter"), " ", row.at("exporter"), " ", row.at("importer"))][row.at("origin")] =
        std::stod(row.at("centicarats"));
  std::map<std::string, Blend> expected = model.shipped_blends();
  for (const auto& [route, blend] : found) expected.try_emplace(route);
  // No route has more certificates whose shares are rounded.
  constexpr double kRoundedCertificatesMax = 5;
  for (const auto& [route, blend] : expected)
    compare_blend("origin_flows against the model", route, found[route], blend, kRoundedCertificatesMax, report);
}

}  // namespace kimberlite::oracle
