// Tests that a filter by origin includes mixed goods, or names what it omits.
#include "node/tables/origins/origin_filters.h"

#include <absl/strings/str_cat.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <string>

#include "tests/unit/custody/custody_ledger.h"

namespace kimberlite::tables {
namespace {

using OriginFilterTest = CustodyLedgerTest;

TEST_F(OriginFilterTest, MinedInIncludesMixedGoods) {
  using testing::ElementsAre;
  mix();
  for (const std::string table : {"parcels", "certificates"}) {
    const std::string all = table + "?order=number&";
    EXPECT_THAT(lines(all + "mined_in=bw", {"number"}), ElementsAre("BW-0000001", "EC-0000001", "IN-0000001"));
    EXPECT_THAT(lines(all + "mined_in=NA&mined_in=unknown", {"number"}), ElementsAre("EC-0000001", "IN-0000001"));
    EXPECT_THAT(lines(all + "origin=BW", {"number"}), ElementsAre("BW-0000001"));
    EXPECT_THAT(lines(all + "mined_in=Botswana", {"number"}), ElementsAre(testing::HasSubstr("is not an origin")));
    EXPECT_THAT(lines(all + "mined_in=BW", {"number"}, {access::AccessScope::kOwnParcels, "AE", "AE-TRADER-01"}),
                ElementsAre("IN-0000001"));
  }
  EXPECT_THAT(lines("lots?order=lot&mined_in=ZA", {"lot"}), ElementsAre("OPEN-EC-MIXED", "OPEN-EC-ZA"));
  EXPECT_THAT(lines("lots?order=lot&holder=EC&mined_in=unknown", {"lot"}),
              ElementsAre("OPEN-EC-2007", "OPEN-EC-MIXED"));
  for (const std::string table : {"exports", "imports", "stock", "stock_balances"})
    EXPECT_THAT(lines(table + "?mined_in=NA&sums=", {"rows"}), ElementsAre("2")) << table;
}

TEST_F(OriginFilterTest, EveryColumnOfOriginsNamesWhatItOmits) {
  // Bans are not goods, and the other tables have a row for each origin.
  const std::set<std::string> exempt{"bans",
                                     "event_ban_amend",
                                     "event_ban_impose",
                                     "event_ban_lift",
                                     "stock_totals",
                                     "closed_stock",
                                     "event_participant_admit_stock_origins"};
  Database database = Database::open(ledger_.file(), Database::Mode::kRead).value();
  const auto omits = [&](const std::string& target) {
    const auto result = run_query(database, parse_query(target).value());
    return result ? result->omits : result.error().to_string();
  };
  const Visibility visibility(access::AccessScope::kEverything);
  for (const std::string& table : ledger_.rows("SELECT name FROM sqlite_schema WHERE type IN ('table', 'view')")) {
    if (!visibility.has_table(table) || exempt.contains(table)) continue;
    const auto columns = columns_of(database, table, visibility).value();
    for (const TableColumn& column : columns) {
      if (!column.name.contains("origin") || column.name.contains("unknown")) continue;
      EXPECT_EQ(omits(absl::StrCat(table, "?", column.name, "=ZW")), "mixed") << table << " " << column.name;
    }
    if (!has_mined_in(table)) continue;
    EXPECT_EQ(omits(table + "?mined_in=ZW"), "undeclared") << table;
  }
  for (const char* target : {"stock_totals?origin=ZW", "closed_stock?origin=ZW", "certificates_origins?value=ZW"})
    EXPECT_EQ(omits(target), "undeclared") << target;
  for (const char* target :
       {"stock_totals?origin=all", "parcels?sums=origins", "bans?origin=ZW", "origin_flows?origin=ZW"})
    EXPECT_EQ(omits(target), "") << target;
}

}  // namespace
}  // namespace kimberlite::tables
