// Tests what a search text finds, in which order, and for which reader.
#include "node/tables/search.h"

#include <absl/strings/str_cat.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "node/tables/row_filter.h"
#include "proto/base/text_normalization.h"
#include "tests/unit/tables/handmade_tables.h"

namespace kimberlite::tables {
namespace {

class SearchTest : public HandmadeTablesTest {
 protected:
  SearchTest() : HandmadeTablesTest("2008-07-01T00:00:00Z") {
    run("INSERT INTO participants (key, name) VALUES ('BW', 'Botswana'), ('IN', 'India'), ('CI', 'Cote d''Ivoire'),"
        "  ('EC', 'European Community');"
        "INSERT INTO prefixes (key) VALUES ('BW'), ('EC'), ('CI');"
        "INSERT INTO certificates (key, number, state, exporter, importer, exporter_trader, importer_trader, issued) "
        "VALUES ('BW-0000356', 'BW-0000356', 'held', 'BW', 'EC', 'BW-TRADER-12', 'EC-TRADER-01', '2008-01-01'),"
        "  ('BW-0000002', 'BW-0000002', 'shipped', 'BW', 'IN', 'BW-TRADER-01', 'IN-TRADER-12', '2008-02-01'),"
        "  ('CI-0000003', 'CI-0000003', 'confirmed_short', 'CI', 'EC', 'BW-TRADER-01', 'EC-TRADER-02', '2008-03-01');"
        "INSERT INTO certificates_seals VALUES ('BW-0000356', 0, 'S394067'), ('BW-0000356', 1, '#'),"
        "  ('BW-0000002', 0, 'ПЛОМБА-77'), ('CI-0000003', 0, 'X-3560'), ('CI-0000003', 1, 'X-3561')");
  }

  /// Returns the first two cells of each row, or the error.
  Lines found(const std::string& target, const NameMatches& names = {},
              const access::Reader& reader = {.scope = access::AccessScope::kEverything}) {
    Database database = Database::open(folder_.path() / "tables.sqlite", Database::Mode::kRead).value();
    EXPECT_TRUE(apply_row_filter(database, reader));
    auto rows = open_rows_as(database, reader, parse_query(target).value(), names);
    if (!rows) return {rows.error().to_string()};
    const QueryResult result = rows->page().value();
    Lines lines;
    for (const auto& row : result.rows) lines.push_back(absl::StrCat(row.at(0).text, " ", row.at(1).text));
    return lines;
  }
};

TEST(SearchKey, IgnoresCaseAccentsWidthAndTheScriptOfDigits) {
  EXPECT_EQ(search_key("Société Générale, S.A."), "societegeneralesa");
  EXPECT_EQ(search_key("STRASSE"), search_key("Straße"));
  EXPECT_EQ(search_key("ΟΔΟΣ"), search_key("οδός"));
  EXPECT_EQ(search_key("Ｓ３９ ٤٠ ۶७ 𝟗"), "s3940679");
  EXPECT_EQ(search_key("İzmir Işık Søn Łódź"), "izmirisiksonlodz");
  EXPECT_EQ(search_key("شركة الأَلْمــاس"), search_key("شركه الالماس"));
  EXPECT_EQ(search_key("钻石 公司"), "钻石公司");
  EXPECT_EQ(search_key("a\xff"), "");
}

TEST_F(SearchTest, FindsPartsOfSeals) {
  for (const char* text : {"394067", "s394067", "S 394-067", "٣٩٤٠٦٧", "３９４０", "%23"})
    EXPECT_EQ(found(absl::StrCat("search?text=", text)), Lines{"seal BW-0000356"}) << text;
  EXPECT_EQ(found("search?text=пломба"), Lines{"seal BW-0000002"});
  for (const char* text : {"39", "", "%25", "___", "%ff%00", "'"})
    EXPECT_EQ(found(absl::StrCat("search?text=", text)), Lines{}) << text;
}

TEST_F(SearchTest, ListsExactMatchesFirstAndEachCertificateOnce) {
  // 356 is also India's numeric code.
  for (const char* text : {"356", "٣٥٦"})
    EXPECT_EQ(found(absl::StrCat("search?text=", text)), (Lines{"number BW-0000356", "seal CI-0000003"})) << text;
}

TEST_F(SearchTest, FindsPartsOfPseudonymsOnBothSides) {
  EXPECT_EQ(found("search?text=trader-12"), (Lines{"trader BW-0000002", "trader BW-0000356"}));
  EXPECT_EQ(found("search?text=ec+trader+02"), Lines{"trader CI-0000003"});
}

TEST_F(SearchTest, FindsCountriesAndStates) {
  for (const char* text : {"India", "INDI", "in", "индия", "印度"})
    EXPECT_EQ(found(absl::StrCat("search?text=", text)), Lines{"country BW-0000002"}) << text;
  EXPECT_EQ(found("search?text=Côte"), Lines{"country CI-0000003"});
  EXPECT_EQ(found("search?text=Belgium"), (Lines{"country CI-0000003", "country BW-0000356"}));
  EXPECT_EQ(found("search?text=HELD"), Lines{"state BW-0000356"});
  EXPECT_EQ(found("search?text=confirmed"), Lines{"state CI-0000003"});
  for (const char* target : {"search?state=held", "search?text=a&text=b", "search?text=a&order=state"})
    EXPECT_THAT(found(target), testing::ElementsAre(testing::HasSubstr("BAD_REQUEST"))) << target;
}

TEST_F(SearchTest, AppliesCompanyNamesOnlyToTheParticipantsOwnSide) {
  EXPECT_EQ(found("search?text=gems", {.participant = "BW", .traders = {"BW-TRADER-01"}}), Lines{"company BW-0000002"});
  NameMatches parties{.participant = "BW", .numbers = {"BW-0000356", "BW-0000002"}};
  EXPECT_EQ(found("search?text=gems", parties), (Lines{"foreign_party BW-0000002", "foreign_party BW-0000356"}));
  parties.only_trader = "BW-TRADER-12";
  EXPECT_EQ(found("search?text=gems", parties), Lines{"foreign_party BW-0000356"});
}

TEST_F(SearchTest, ShowsATraderOnlyItsOwnCertificates) {
  const access::Reader trader{access::AccessScope::kOwnParcels, "EC", "EC-TRADER-02"};
  EXPECT_EQ(found("search?text=trader", {}, trader), Lines{"trader CI-0000003"});
  for (const char* text : {"394067", "trader-12", "India", "held", "BW-2"})
    EXPECT_EQ(found(absl::StrCat("search?text=", text), {}, trader), Lines{}) << text;
}

TEST_F(SearchTest, CombinesWithTheConditionsOfParcels) {
  EXPECT_EQ(found("parcels?text=trader-12&order=issued"), (Lines{"BW-0000356 held", "BW-0000002 shipped"}));
  EXPECT_EQ(found("parcels?state=held&text=trader-12"), Lines{"BW-0000356 held"});
  EXPECT_EQ(found("parcels?text=trader&party=EC&sums=importer"), Lines{"EC 2"});
  EXPECT_EQ(found("parcels?party=CI"), Lines{"CI-0000003 confirmed_short"});
  EXPECT_EQ(found("parcels?text=nothing&party=IN"), Lines{});
  EXPECT_THAT(found("parcels?party=XX"), testing::ElementsAre(testing::HasSubstr("no participant")));
}

TEST_F(SearchTest, KeepsTheNewestOfTooManyMatches) {
  run(absl::StrCat("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i <= ", kSearchResultsMax,
                   ") INSERT INTO certificates (key, number, state, exporter, importer, issued)"
                   "  SELECT printf('EC-%07d', i),"
                   "  printf('EC-%07d', i), 'lost', 'EC', 'BW', date('2008-01-01', -i || ' days') FROM n"));
  const Lines lost = found("search?text=lost");
  ASSERT_EQ(lost.size(), kSearchResultsMax);
  EXPECT_EQ(lost.front(), "state EC-0000001");
  EXPECT_EQ(lost.back(), "state EC-0000500");
}

}  // namespace
}  // namespace kimberlite::tables
