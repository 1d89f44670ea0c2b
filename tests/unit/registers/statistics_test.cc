// Tests tables of production and trade statistics. All figures are invented.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "node/registers/statistics/row_periods.h"
#include "tests/unit/registers/office.h"

namespace kimberlite::registers::test {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

/// The headings of the Kimberley Process's production table.
const std::string kPublished = "Country Name,Year,Quarter,Trade Type,Production Type,Carat,US Value\n";
const std::string kTrade = "Period,Flow,Partner,HS code,Certificates,Carats,Value (US$)\n";

TEST(Statistics, ThePublishedProductionTableLoadsAsItIs) {
  EXPECT_EQ(Office().read(kPublished + "Botswana,2011,1,Production,Production,1000.50,150000.25\n"
                                       "Botswana,2011,2,Production,Production,1200.75,180000.5000000001\n"
                                       "Botswana,2021,1,Production,LSM,100,5000\n"
                                       "Armenia,2003,1,No Production,,0,0\n"
                                       "\"Congo, Democratic Republic of\",2022,1,Production,LSM,7,9\n"
                                       "\"Congo, Democratic Republic of\",2022,1,Production,LSM,8,9\n"
                                       "Botswana,2021,1,Production,ASM,20,300\n"),
            "BW[stats.production 2011H1 1000.50 150000.25]\nBW[stats.production 2011H2 1200.75 180000.50]\n"
            "BW[stats.production 2021H1 120.00 5300.00]\nAM[stats.production 2003H1]\n"
            "+ 4 8\n- 6 other_party\n- 7 other_party\n");
}

TEST(Statistics, ARepeatedPeriodIsAskedAbout) {
  Office office;
  const std::string text = kPublished + "Botswana,2011,1,Production,LSM,1,2\nBotswana,2011,1,Production,LSM,3,4\n";
  EXPECT_EQ(office.read(text), "! 2 period\n? rows repeated periods: repeated_period\n+ 2 3\n");
  office.answer("rows", "repeated periods", "join");
  EXPECT_EQ(office.read(text), "BW[stats.production 2011H1 4.00 6.00]\n+ 2 3\n");
}

TEST(Statistics, TheFixedFormatNeedsNoReviewAndAccountsForEveryRow) {
  Office office;
  EXPECT_EQ(office.read("Year,ISO2,Name,Carats,US Value,Confidence,Source\n2019,bw,Botswana,100,5000,low,a\n"
                        "2020,BWA,Botswana,110,,high,b\n2020,WORLD,World,900,9000,low,b\n2021,Atlantis,,1,1,low,b\n"
                        "2022,,,1,1,low,b\n"),
            "BW[stats.production 2019 100.00 5000.00 a]\nBW[stats.production 2020 110.00 b]\n! 5 actor\n! 6 actor\n"
            "? values Atlantis: unknown_country\n? empty ISO2: empty_cells\n- 4 total\n");
  EXPECT_TRUE(office.file().reading->is_reviewed);
  EXPECT_THAT(Office().read("Year,ISO2,Carats,Proceeds\n2019,BW,100,5000\n"), HasSubstr("?? columns Proceeds"));
  EXPECT_EQ(Office().read("Year,ISO2,Carats,Dollars mined\n2019,BW,100,5000\n"),
            "BW[stats.production 2019 100.00 5000.00]\n");
  EXPECT_THAT(Office().read("Exports\nYear,ISO2,Carats,USD\n2019,BW,100,5000\n"),
              HasSubstr("?? notes Exports: note_flow"));
}

TEST(Statistics, NumbersOfPeriodsAreHalfYearsOrQuarters) {
  const std::string head = "Year,Quarter,Production (carats),Production value\n";
  const std::string two = head + "2011,1,1,10\n2011,2,2,20\n";
  Office office;
  EXPECT_THAT(office.read(two), HasSubstr("?? notation Quarter: halves_or_quarters"));
  office.answer("notation", "Quarter", "half_years");
  EXPECT_EQ(office.read(two), "[stats.production 2011H1 1.00 10.00]\n[stats.production 2011H2 2.00 20.00]\n");
  EXPECT_EQ(office.read(two + "2011,3,4,40\n"), "[stats.production 2011H1 3.00 30.00]\n! 4 period\n+ 2 3\n");
  EXPECT_EQ(office.read(office.failed({2})), "[stats.production 2011H1 3.00 30.00]\n! 4 period\n+ 2 3\n");
  office.read(two + "2011,3,4,40\n2011,4,8,80\n");
  EXPECT_EQ(office.read(office.failed({2})), "[stats.production 2011H1 3.00 30.00]\n+ 2 3\n")
      << "the failed rows are still quarters, although they lack the third and fourth";
}

TEST(Statistics, PeriodsAreWrittenInManyWays) {
  for (const auto& [text, name] : {std::pair{"2026", "2026"},
                                   {"2026.0", "2026"},
                                   {"2026Q3", "2026Q3"},
                                   {"Q1 2026", "2026Q1"},
                                   {"2026-H2", "2026H2"},
                                   {"1st half of 2026", "2026H1"},
                                   {"2e semestre 2026", "2026H2"},
                                   {"IV квартал 2026", "2026Q4"},
                                   {"2026年第2季度", "2026Q2"},
                                   {"Jul-Dec 2026", "2026H2"},
                                   {"April to June 2026", "2026Q2"}}) {
    const auto period = parse_written_period(text);
    EXPECT_EQ(period ? period_name(*period) : "", name) << text;
  }
  for (const std::string text : {"2026-01", "202601", "March 2026", "Feb-Apr 2026"})
    EXPECT_EQ(parse_written_period(text)->kind, WrittenPeriod::Kind::kMonth) << text;
  for (const std::string text : {"2025/2026", "Q5 2026", "soon"}) EXPECT_FALSE(parse_written_period(text)) << text;
}

TEST(Statistics, TradeHasARowForEachPartner) {
  const std::string rows =
      "2026Q1,Export,India,7102.31,3,100.50,9000\n2026Q1,Export,Belgium,710231,1,10,500\n2026Q2,Import,Angola,710210,1,"
      "2,3\n"
      "2026Q1,Export,Germany,710231,2,20,700\n2026Q1,Import,Angola,710221,4,40,80\n";
  const std::string reports =
      "[stats.trade 2026Q1 [6 130.50 10200.00] [4 40.00 80.00] [EC 710231 3 30.00 1200.00][IN 710231 3 100.50 9000.00] "
      "[AO 710221 4 40.00 80.00]]\n[stats.trade 2026Q2 [] [1 2.00 3.00] [AO 710210 1 2.00 3.00]]\n";
  EXPECT_EQ(Office().read(kTrade + rows), reports + "+ 2 3 5 6\n");
  EXPECT_EQ(Office().read(kTrade + rows + "2026Q1,Export,World,,6,130.50,10200\n"), reports + "+ 2 3 5 6 7\n");
  EXPECT_THAT(Office().read(kTrade + rows + "2026Q1,Export,Total,,6,230.50,10200\n"), HasSubstr("?? totals 230.50"));
  Office office;
  EXPECT_THAT(office.read(kTrade + rows + "2026Q1,Import,India,710239,1,1,1\n"), HasSubstr("! 2 hs\n"))
      << "an error fails the whole report";
  EXPECT_THAT(office.failed(), AllOf(HasSubstr("Germany"), HasSubstr("710239"), testing::Not(HasSubstr("2026Q2"))));
}

TEST(Statistics, ExportsAndImportsMayStandSideBySide) {
  EXPECT_EQ(Office().read("Year,Quarter,Exports,,,Imports,,\n,,Certificates,Carats,US$,Certificates,Carats,US$\n"
                          "2026,3,2,10,500,1,5,60\n"),
            "[stats.trade 2026Q3 [2 10.00 500.00] [1 5.00 60.00]]\n");
  Office office;
  const std::string both =
      "Country,Period,Production carats,Production value,Export carats,Export value\nBW,2024,1,2,3,4\n";
  EXPECT_THAT(office.read(both), HasSubstr("?? event : yearly_trade"));
  office.options.event = "stats.production";
  EXPECT_EQ(office.read(both), "BW[stats.production 2024 1.00 2.00]\n");
}

TEST(Statistics, WhatATableLacksIsAskedFor) {
  Office office;
  office.lists_missing_fields = true;
  const std::string text = "Period,Partner,Carats,Value\n2026Q1,India,10,500\n";
  EXPECT_THAT(office.read(text), AllOf(HasSubstr("?? default flow: no_flow"), HasSubstr("?? default certs: no_figure"),
                                       HasSubstr("?? default hs: missing_field")));
  for (const auto& [key, value] : {std::pair{"flow", "exports"}, {"certs", "0"}, {"hs", "710231"}})
    office.answer("default", key, value);
  EXPECT_THAT(office.read(text), HasSubstr("?? rows no imports: no_imports"));
  office.answer("rows", "no imports", "zero");
  EXPECT_EQ(office.read(text), "[stats.trade 2026Q1 [10.00 500.00] [] [IN 710231 10.00 500.00]]\n");
  EXPECT_THAT(office.read(text + "Imports,,,\n2026Q1,Angola,1,5\n"), HasSubstr("?? notes Imports: note_flow"));
  EXPECT_THAT(Office().read("Period,Flow,Country,Carats,Value\n2026Q1,Export,India,10,500\n"),
              HasSubstr("?? columns Country: reporter_or_partner"));
  EXPECT_THAT(Office().read("Period,Flow,Net weight,Value\n2026H1,Production,0.27,500\n"),
              HasSubstr("?? columns Net weight"))
      << "customs statistics give weights in kilograms";
}

TEST(Statistics, AUnitAloneIsAHeading) {
  EXPECT_EQ(Office().read("year,iso2,carats,usd,source\n2020,BW,100,2000,KP\n"),
            "BW[stats.production 2020 100.00 2000.00 KP]\n");
  EXPECT_EQ(Office().read("Period,Production (ct),Production (USD)\n2020H1,100,2000\n"),
            "[stats.production 2020H1 100.00 2000.00]\n");
}

TEST(Statistics, AScaleInAHeadingIsNamed) {
  EXPECT_THAT(Office().read("Period,Production ('000 carats),Value (US$ million)\n2025H1,100,20\n"),
              AllOf(HasSubstr("('000 carats): other_unit"), HasSubstr("(US$ million): other_unit")));
}

TEST(Statistics, TotalsAreNeverAddedToTheirParts) {
  const std::string mines =
      "Period,Mine,Production (carats),Value (USD)\n2025H1,North,100,2000\n2025H1,South,200,3000\n";
  const std::string report = "[stats.production 2025H1 300.00 5000.00]\n";
  EXPECT_EQ(Office().read(mines + "2025H1,All mines,300,5000\n"), report + "+ 2 3 4\n");
  EXPECT_EQ(Office().read(mines + "Total,,300,5000\n"), report + "+ 2 3\n- 4 total\n");
  EXPECT_THAT(Office().read(mines + "Total,,999,5000\n"), HasSubstr("?? totals 999"));
  Office office;
  EXPECT_EQ(office.read(mines + "2025H1,East,300,5000\n"),
            "! 2 carats\n? rows equal sums in 2025H1: row_is_sum\n+ 2 3 4\n");
  office.answer("rows", "equal sums in 2025H1", "join");
  EXPECT_THAT(office.read(mines + "2025H1,East,300,5000\n"), HasSubstr("600.00 10000.00"));
  EXPECT_THAT(Office().read("Period,Production (carats),Value (USD)\n2025Q1,1,2\n2025Q2,2,3\n2025H1,4,6\n"),
              HasSubstr("! 2 period"));
  EXPECT_THAT(Office().read(kTrade + "2026Q1,Export,European Union,710231,2,9,9\n2026Q1,Export,Belgium,710231,1,5,5\n"),
              HasSubstr("! 2 period"));
}

TEST(Statistics, AReportIsNotSentWithoutOneOfItsRows) {
  const std::string rows = kTrade + "2026Q1,Import,Angola,710210,1,2,3\n2026Q1,Export,India,710231,1,10,500\n";
  EXPECT_EQ(Office().read(rows + "2026Q1,Transit,Angola,710231,1,5,9\n"),
            "! 2 flow\n? values Transit: unknown_choice\n+ 2 3 4\n");
  Office office;
  EXPECT_EQ(office.read(rows + ",,Angola,710231,1,5,9\n"),
            "! 2 period\n? empty Period: empty_cells\n? empty Flow: empty_cells\n+ 2 3 4\n");
  office.answer("empty", "Period", "above");
  office.answer("empty", "Flow", "above");
  EXPECT_THAT(office.read(rows + ",,Angola,710231,1,5,9\n"), HasSubstr("2026Q1 [2 15.00 509.00]"));
}

TEST(Statistics, TextAroundTheTableMayChangeWhoseFiguresTheyAre) {
  const std::string table = "Period,Production (carats),Value (USD)\n2025H1,100,2000\n";
  EXPECT_EQ(Office().read("Botswana: rough diamond production\n" + table),
            "[stats.production 2025H1 100.00 2000.00]\n");
  EXPECT_THAT(Office().read("Namibia: rough diamond production\n" + table), HasSubstr(": note_country"));
  EXPECT_THAT(Office().read(table + "Exports,,\n2025H2,1,2\n"), HasSubstr("?? notes Exports: note_flow"));
  EXPECT_THAT(Office().read("Period,Production (carats),Value (USD)\n,'000,'000\n2025H1,100,2000\n"), HasSubstr("??"));
}

TEST(Statistics, ATableThatCannotBeLoadedIsRefusedWithItsCause) {
  EXPECT_THAT(Office().read("Year,ISO2,Trade Type,Carats,USD\n2018,BW,Export,900,45000\n"),
              HasSubstr("yearly trade (see the column \"Trade Type\")"));
  EXPECT_THAT(Office().read("Importers,Value in 2005,Value in 2006,Value in 2007\nIndia,1,2,3\n"),
              HasSubstr("a column for each year"));
  EXPECT_THAT(Office().read("Year,Month,Flow,Carats,Value\n2026,1,Export,1,2\n"), HasSubstr("by month"));
  EXPECT_THAT(Office().read("Country,Export carats,Export value\nBW,1,2\n"), HasSubstr("no column for the period"));
  EXPECT_EQ(Office()
                .read("Year,Country,Flow,Carats,Value,Certificates,Partner\n2018,BW,Production,1,2,,\n2018,BW,Export,3,"
                      "4,1,World\n")
                .substr(0, 47),
            "BW[stats.production 2018 1.00 2.00]\n! 3 period\n");
}

}  // namespace
}  // namespace kimberlite::registers::test
