// Tests the tables `origin_flows` and `holdings` on cases that were worked out by hand. The tests in
// tests/unit/tables/origins/ compare them with an oracle.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>
#include <string>

#include "cli/run.h"
#include "node/tables/custody/whole_trade.h"
#include "node/tables/origins/flow_summary.h"
#include "tests/unit/custody/custody_ledger.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/unit/rules_5/stock_events.h"

namespace kimberlite::tables {
namespace {

using testing::ElementsAre;
using testing::FieldsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;

class FlowsTest : public CustodyLedgerTest {
 protected:
  FlowsTest() : CustodyLedgerTest(5) {}

  Lines flows(const std::string& conditions) {
    return lines("origin_flows?" + conditions, {"exporter", "importer", "origin", "centicarats"});
  }
  Lines holdings(const std::string& conditions) {
    return lines("holdings?" + conditions,
                 {"record", "centicarats", "passed_on_centicarats", "written_off_centicarats", "left_centicarats"});
  }
  /// Returns the summary as a client gets it.
  FlowSummary summary(const std::string& conditions) {
    Database database = open_as(ledger_.file(), {access::AccessScope::kEverything});
    const QueryResult result = run_query(database, parse_query("origin_flows?" + conditions).value()).value();
    return query_result_from_json(to_json(result)).value().summary.value();
  }
  std::string printed(const std::string& table, const std::string& condition) {
    std::ostringstream out;
    cli::run({"query", table, condition, "--tables", ledger_.file().string()}, out, out);
    return out.str();
  }
};

TEST_F(FlowsTest, SharesOutTheShipmentsThatTheStatisticsCount) {
  mix();
  EXPECT_THAT(flows("exporter=EC"),
              ElementsAre("EC|IN|AO or NA|30000", "EC|IN|BW|50000", "EC|IN|ZA or unknown|5000", "EC|IN|unknown|15000"));
  EXPECT_THAT(flows("exporter=IN"), IsEmpty());
  by("IN", test::ship("IN-0000001"));
  EXPECT_THAT(lines("origin_flows?origin=BW&exporter.from=EC&year=2007&quarter.to=2007Q2",
                    {"centicarats", "confirmed_centicarats"}),
              ElementsAre("50000|50000", "5000|0"));
  EXPECT_THAT(flows("quarter.from=2007Q2"), IsEmpty());
  EXPECT_EQ(lines("origin_flows?sums=exporter,quarter", {"exporter", "quarter", "centicarats", "coverage"}),
            lines("flows?flow=export&sums=participant,quarter", {"participant", "quarter", "centicarats", "coverage"}));
  by("IN", test::lost("IN-0000001"), test::replace(world_, "IN-0000002", "IN-0000001", "AE", 10'000));
  EXPECT_THAT(flows("exporter=IN&origin=BW"), ElementsAre("IN|AE|BW|5000"));
}

TEST_F(FlowsTest, AnOriginIncludesItsGroups) {
  mix();
  EXPECT_THAT(flows("origin=na&importer=IN"), ElementsAre("EC|IN|AO or NA|30000"));
  EXPECT_THAT(flows("origin=ZA%20or%20unknown"), ElementsAre("EC|IN|ZA or unknown|5000"));
  EXPECT_THAT(lines("origin_flows?origin=unknown&sums=", {"centicarats", "grouped_centicarats"}),
              ElementsAre("20000|5000"));
  EXPECT_THAT(printed("origin_flows", "origin=unknown"),
              HasSubstr("150.00 ct, and up to 50.00 ct more in undivided groups (at most 200.00 ct)"));
  EXPECT_THAT(printed("origin_flows", "importer=IN"), testing::Not(HasSubstr("at most")));
  EXPECT_THAT(lines("holdings?origin=unknown&participant=IN",
                    {"centicarats", "left_centicarats", "possible_centicarats", "possible_left_centicarats"}),
              ElementsAre("15000|13500|5000|4500"));
}

TEST_F(FlowsTest, FollowsACorrectedSourceAndADuplicateFromPaper) {
  mix();
  by("EC", test::amend_certificate(world_, "AO-0000123-EC", {{"origins", boost::json::array{"AO", "NA", "RU"}}}));
  EXPECT_THAT(flows("origin=RU&importer=IN"), ElementsAre("EC|IN|AO or NA or RU|30000"));
  by("AE", ledger::record_printed(world_, "AO-0000123", "AE", 700));
  EXPECT_THAT(flows("importer=AE"), ElementsAre("AO|AE|AO|700"));
  by("AE", ledger::void_record("AO-0000123-AE"));
  EXPECT_THAT(flows("importer=AE"), IsEmpty());
}

TEST_F(FlowsTest, StatesTheUnknownPartForEveryOriginAndPage) {
  mix();
  for (const std::string rest : {"", "&origin=BW", "&origin=ZW", "&limit=1&offset=1", "&sums="})
    EXPECT_THAT(summary("importer=IN" + rest), FieldsAre(100'000, 15'000, 1'500, 5'000, 0, 0, IsEmpty())) << rest;
  EXPECT_EQ(summary("exporter=BW").unknown_centicarats, 0);
  EXPECT_EQ(summary("quarter.from=2007Q2").all_centicarats, 0);
  EXPECT_THAT(printed("origin_flows", "importer=IN"),
              HasSubstr("150.00 ct (15.00% of all 1,000.00 ct), and up to 50.00 ct more"));
  EXPECT_FALSE(query_result_from_json(R"({"columns":[],"rows":[],"summary":{"all_centicarats":"1"}})"));
}

TEST_F(FlowsTest, NamesTheSelectedCertificatesThatWerePresentedTwice) {
  mix();
  for (int serial = 1; serial <= 6; ++serial)
    for (const char* importer : {"AE", "IN"})
      by(importer, ledger::record_printed(world_, "AO-000020" + std::to_string(serial), importer, 700));
  EXPECT_EQ(summary("origin=AO").presented_twice_centicarats, 8'400);
  EXPECT_EQ(summary("importer=AE").presented_twice_centicarats, 4'200);
  EXPECT_EQ(summary("origin=BW").presented_twice_certificates, 0);
  EXPECT_THAT(printed("origin_flows", "origin=AO"), HasSubstr("AO-0000205-AE, AO-0000205-IN and 2 more."));
  by("AE", ledger::void_record("AO-0000201-AE"));
  EXPECT_EQ(summary("origin=AO").presented_twice_centicarats, 7'000);
  EXPECT_EQ(summary("importer=IN").presented_twice_ids.at(0), "AO-0000202-IN");
}

TEST_F(FlowsTest, LeadsFromAnAreaOrLicenceToEveryStock) {
  mine();
  by("EC", test::polishing(world_, "EC-1", {{"BW-0000003", 4'000}}));
  const Lines tuli{"BW-0000003|20000|10000|2000|8000", "EC-0000001|10000|0|0|0", "P-2|90000|40000|0|50000",
                   "B-1|40000|20000|0|20000", "B-2|20000|20000|0|0"};
  for (const char* subject : {"area=BW-TULI", "area=Tuli", "area=BW-TULI&mined_in=BW", "licence=L-2"})
    EXPECT_EQ(holdings(subject), tuli) << subject;
  EXPECT_THAT(holdings("area=BW-TULI&mined_in=EC"), IsEmpty());
  EXPECT_THAT(holdings("area=BW-GABORONE"), IsEmpty()) << "a buyer mines nothing";
  EXPECT_THAT(holdings("licence=L-3&in_stock=1"),
              ElementsAre("BW-0000003|30000|15000|3000|12000", "B-1|60000|30000|0|30000"));
  by("EC", test::undo_write_off("EC-1"), R"({"action":"cert.void","number":"EC-0000001","cause":"TEST"})");
  EXPECT_THAT(holdings("area=BW-TULI&kind=certificate"), ElementsAre("BW-0000003|20000|0|0|20000"));
  EXPECT_THAT(lines("holdings?origin=BW&sums=participant", {"participant", "left_centicarats"}),
              ElementsAre("BW|140000", "EC|40000"));
  by("EC", test::polishing(world_, "EC-2", {{"BW-0000003", 40'000}}));
  EXPECT_THAT(holdings("area=BW-TULI&participant=EC"), ElementsAre("BW-0000003|20000|0|20000|0"));
}

TEST_F(FlowsTest, TheCertificatesZonePlacesGoodsOfALicenceWithoutAnArea) {
  mine();
  const auto from_tuli = [&](const char* number) {
    return test::with(test::production(world_, number, "IN", 5'000), {{"zone", "TULI"}});
  };
  by("BW", R"({"action":"licence.grant","id":"L-4","kind":"digger","holder":"D","until_date":"2007-12-31"})",
     R"({"action":"production.note","id":"P-4","licence":"L-4","carats":"900","mined_date":"2007-03-01"})",
     from_tuli("BW-0000004"), from_tuli("BW-0000005"), test::production(world_, "BW-0000006", "IN", 5'000),
     R"({"action":"export.note","number":"BW-0000004","sources":[{"note":"P-4","carats":"50"}]})",
     R"({"action":"export.note","number":"BW-0000005",
         "sources":[{"note":"P-4","carats":"20"},{"note":"B-1","carats":"30"}]})",
     R"({"action":"export.note","number":"BW-0000006","sources":[{"note":"P-4","carats":"50"}]})",
     test::ship("BW-0000005"), from_tuli("BW-0000007"), test::ship("BW-0000007"));
  for (const char* number : {"BW-0000005", "BW-0000007"}) receive(number, "IN", 5'000);
  by("IN", test::reexport(world_, "IN-0000001", "AE", {{"BW-0000005", 2'500}, {"BW-0000007", 5'000}}, "BW"));
  EXPECT_THAT(holdings("area=BW-TULI&exporter=BW&importer=IN"),
              ElementsAre("BW-0000004|5000|0|0|0", "BW-0000005|4000|2000|0|2000", "BW-0000007|5000|5000|0|0"));
  EXPECT_THAT(holdings("area=BW-TULI&exporter=IN"), ElementsAre("IN-0000001|7000|0|0|0"));
  EXPECT_THAT(shares("IN-0000001"), testing::Contains("zone|BW-TULI|6000")) << "both spellings form one share";
}

TEST_F(FlowsTest, MarksAllocations) {
  mine();
  v1::CertificateIssue issue = test::reexport(world_, "EC-0000002", "IN", {{"BW-0000003", 1'000}});
  issue.set_allocated(true);
  issue.add_origins("BW");
  issue.add_origins("RU");
  deliver(issue);
  deliver(test::reexport(world_, "EC-0000003", "IN", {{"BW-0000003", 1'000}}, "BW"));
  deliver(test::reexport(world_, "IN-0000001", "AE", {{"EC-0000002", 300}, {"EC-0000003", 100}}));
  EXPECT_THAT(lines("origin_flows?importer=AE", {"origin", "centicarats", "allocated_centicarats"}),
              ElementsAre("BW|100|0", "BW or RU|300|300"));
  const Lines columns{"centicarats", "allocated_centicarats", "possible_centicarats", "allocated"};
  EXPECT_THAT(lines("holdings?area=BW-TULI&importer=AE", columns), ElementsAre("200|150|0|1"));
  EXPECT_THAT(lines("holdings?origin=BW&importer=AE", columns), ElementsAre("100|0|300|1"));
  for (const std::string& text : {printed("holdings", "area=BW-TULI"), printed("origin_flows", "origin=BW")})
    EXPECT_THAT(text, HasSubstr("the areas and licences of its allocated lots"));
}

TEST_F(FlowsTest, ListsAnAllocationThatDoesNotDeclareTheStonesThatItDrew) {
  mix();
  by("EC", test::amend_certificate(world_, "AO-0000123-EC", {{"origins", boost::json::array{"AO", "NA", "RU"}}}));
  v1::CertificateIssue issue = test::reexport(world_, "IN-0000002", "AE", {{"EC-0000001", 1'000}});
  issue.set_allocated(true);
  for (const char* origin : {"AO", "BW", "NA", "ZA"}) issue.add_origins(origin);
  issue.set_unknown_origin(true);
  deliver(issue);
  EXPECT_THAT(lines("holdings?origin=RU&record=IN-0000002", {"centicarats", "possible_centicarats", "allocated"}),
              ElementsAre("0|0|1"));
  EXPECT_THAT(printed("holdings", "origin=RU"), HasSubstr("list it with 0.00 ct"));
  EXPECT_THAT(flows("origin=RU&exporter=IN"), IsEmpty());
  EXPECT_THAT(holdings("origin=ZW&record=IN-0000002"), IsEmpty());
}

TEST_F(FlowsTest, ListsAVoidedCertificateUntilItsNotesAreReleased) {
  mine();
  by("BW", test::production(world_, "BW-0000009", "EC", 6'000),
     R"({"action":"export.note","number":"BW-0000009","sources":[{"note":"P-2","carats":"60.00"}]})",
     R"({"action":"cert.void","number":"BW-0000009","cause":"TEST"})");
  const Lines subjects{"area=BW-TULI", "licence=L-2", "origin=BW"};
  for (const std::string& subject : subjects)
    EXPECT_THAT(holdings(subject + "&record=BW-0000009"), ElementsAre("BW-0000009|6000|0|0|0")) << subject;
  EXPECT_THAT(printed("holdings", "licence=L-2"), HasSubstr("export release"));
  by("BW", R"({"action":"export.release","number":"BW-0000009"})");
  for (const std::string& subject : subjects)
    EXPECT_THAT(holdings(subject + "&record=BW-0000009"), IsEmpty()) << subject;
}

TEST_F(FlowsTest, AHeavierReceiptAddsNothingToAMine) {
  mine();
  by("BW", test::production(world_, "BW-0000009", "EC", 40'000),
     R"({"action":"export.note","number":"BW-0000009","sources":[{"note":"P-2","carats":"400.00"}]})",
     test::ship("BW-0000009"));
  receive("BW-0000009", "EC", 40'001);
  EXPECT_THAT(holdings("licence=L-2&record=BW-0000009"), ElementsAre("BW-0000009|40000|0|0|40000"));
  EXPECT_THAT(holdings("origin=BW&record=BW-0000009"), ElementsAre("BW-0000009|40000|0|0|40001"));
}

TEST_F(FlowsTest, FollowsPurchasesToAnyDepth) {
  mine();
  boost::json::array sources{{{"note", "P-2"}, {"carats", "1.00"}}, {{"note", "P-1"}, {"carats", "1.00"}}};
  for (int step = 0; step < 25; ++step) {
    const std::string id = "X-" + std::to_string(step);
    by("BW", test::with(R"({"action":"purchase.note","licence":"L-3"})", {{"id", id}, {"sources", sources}}));
    sources = boost::json::array{boost::json::object{{"note", id}, {"carats", "2.00"}}};
  }
  by("BW", test::production(world_, "BW-0000009", "EC", 200),
     test::with(R"({"action":"export.note","number":"BW-0000009"})", {{"sources", sources}}));
  EXPECT_THAT(lines("diggings?number=BW-0000009&licence=L-2", {"depth", "note", "centicarats"}),
              ElementsAre("26|P-2|100"));
  EXPECT_THAT(lines("diggings?number=BW-0000009", {"depth", "note", "centicarats"}),
              testing::IsSubsetOf(lines("mining_trace?number=BW-0000009", {"depth", "record", "drawn_centicarats"})));
  EXPECT_THAT(holdings("licence=L-2&record=BW-0000009"), ElementsAre("BW-0000009|100|0|0|0"));
}

TEST_F(FlowsTest, PagesHaveEveryRowOnce) {
  mix();
  Database database = open_as(ledger_.file(), {access::AccessScope::kEverything});
  for (const std::string target : {"origin_flows?year=2007", "origin_flows?order=-centicarats",
                                   "holdings?origin=unknown", "holdings?origin=unknown&order=participant"}) {
    Lines paged;
    for (std::string next = target + "&limit=1"; !next.empty();) {
      const auto more = table_lines(database, {access::AccessScope::kEverything}, next, {"exporter", "centicarats"});
      paged.push_back(more.at(0));
      next = run_query(database, parse_query(next).value()).value().next;
    }
    EXPECT_GT(paged.size(), 3U);
    EXPECT_EQ(paged, lines(target, {"exporter", "centicarats"})) << target;
  }
}

TEST_F(FlowsTest, OnlyReadersOfAllRecordsGetFigures) {
  mine();
  for (const char* target : {"origin_flows", "holdings?area=BW-TULI", "holdings?licence=NONE"}) {
    EXPECT_EQ(lines(target, {"centicarats"}, {access::AccessScope::kWithoutDollars, "WDC"}),
              lines(target, {"centicarats"}));
    for (const access::Reader& reader : {access::Reader{},
                                         {access::AccessScope::kOwnApplication, "KE"},
                                         {access::AccessScope::kOwnParcels, "EC", test::default_trader("EC")}})
      EXPECT_THAT(lines(target, {}, reader), ElementsAre(HasSubstr("a participant"))) << target;
  }
  EXPECT_THAT(lines("packed_certificates", {}), ElementsAre(StartsWith("NOT_FOUND")));
}

TEST_F(FlowsTest, AMistakeIsAnErrorAndNoEmptyResult) {
  mine();
  for (const char* target : {"origin_flows?origin=Atlantis", "origin_flows?origin.from=BW", "origin_flows?importer=XX",
                             "holdings", "holdings?area=", "holdings?origin=BW&licence=L-1",
                             "holdings?origin=BW&mined_in=BW", "holdings?area=BW-TULI&mined_in=XX"})
    EXPECT_THAT(lines(target, {}), ElementsAre(StartsWith("BAD_REQUEST"))) << target;
  for (const char* subject : {"licence=L-9", "area=BW-TULLI"})
    EXPECT_THAT(holdings(subject), ElementsAre(StartsWith("NOT_FOUND")));
  Database database = Database::open(ledger_.file(), Database::Mode::kWrite).value();
  EXPECT_EQ(read_international_trade(database, {.graph_bytes = 100}).error().reason, Reason::OVERLOADED);
  ASSERT_TRUE(database.run("DROP TABLE packed_certificates"));
  EXPECT_THAT(flows(""), ElementsAre(HasSubstr("an older release")));
}

TEST_F(FlowsTest, TheCommandReadsAFile) {
  mix();
  std::ostringstream out;
  cli::run({"query", "origin_flows", "origin=BW", "--csv", "--tables", ledger_.file().string()}, out, out);
  EXPECT_THAT(out.str(), HasSubstr("2007,2007Q1,EC,IN,BW,50000,0,0,50000,"));
}

}  // namespace
}  // namespace kimberlite::tables
