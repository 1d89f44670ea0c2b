// Tests the tables and the command `trace` on ledgers that the real rules have written.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <sstream>
#include <string>
#include <vector>

#include "cli/run.h"
#include "tests/unit/custody/custody_ledger.h"

namespace kimberlite::tables {
namespace {

using ledger::record_printed;
using test::office_key;
using test::with;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::StartsWith;

class TraceTest : public CustodyLedgerTest {
 protected:
  explicit TraceTest(std::uint32_t rules = 4) : CustodyLedgerTest(rules) {}

  /// Runs the command `trace`, and returns both of its outputs.
  std::string trace_command(Lines arguments) {
    arguments.insert(arguments.begin(), {"trace", "--tables", ledger_.file().string()});
    std::ostringstream out;
    cli::run(arguments, out, out);
    return out.str();
  }
};

TEST_F(TraceTest, EqualWeightsPrintEqualPercentages) {
  deliver(test::production(world_, "BW-0000001", "EC"));
  by("EC", test::reexport(world_, "EC-0000001", "IN",
                          {{"BW-0000001", 110'000}, {"OPEN-EC-2007", 20'000}, {"OPEN-EC-ZA", 20'000}}));
  const std::string text = trace_command({"EC-0000001"});
  EXPECT_THAT(text, testing::ContainsRegex("BW +1,100.00 +73.33\nZA +200.00 +13.33\nunknown +200.00 +13.33\n"));
  EXPECT_THAT(text, testing::ContainsRegex("exporter +1,100.00 +73.33\nopening stock +400.00 +26.67\n"));
}

TEST_F(TraceTest, DeclaredSetsStayGroups) {
  mix();
  const Lines expected{
      "origin|BW|5000",        "origin|AO or NA|3000",       "origin|unknown|1500",        "origin|ZA or unknown|500",
      "voucher|exporter|5000", "voucher|importer_only|3000", "voucher|opening_stock|2000", "zone|unknown|10000",
      "reach|country|8000",    "reach|unknown|2000"};
  EXPECT_EQ(shares("IN-0000001"), expected);
  EXPECT_EQ(shares("IN-0000001", {access::AccessScope::kWithoutDollars, "WDC"}), expected);
  EXPECT_THAT(lines("trace?number=IN-0000001", {"number", "origins", "vouched_by", "receipt_vouched_by"}),
              ElementsAre("AO-0000123-EC|AO; NA|importer_only|importer", "BW-0000001|BW|exporter|importer",
                          "OPEN-EC-2007|unknown|opening_stock|", "OPEN-EC-MIXED|ZA; unknown|opening_stock|",
                          "EC-0000001|AO; BW; NA; ZA; unknown|exporter|importer",
                          "IN-0000001|AO; BW; NA; ZA; unknown|exporter|"));
  EXPECT_THAT(trace_command({"IN-0000001"}), testing::EndsWith(R"(6 rows

Shares of IN-0000001, in proportion to weight. They are calculated, not measured.

origin         share ct  percent
BW                50.00    50.00
AO or NA          30.00    30.00
unknown           15.00    15.00
ZA or unknown      5.00     5.00

vouched by     share ct  percent
exporter          50.00    50.00
importer only     30.00    30.00
opening stock     20.00    20.00

traced to  share ct  percent
country       80.00    80.00
unknown       20.00    20.00

Origins that are joined by "or" were declared together, without their weights.
)"));
  EXPECT_THAT(trace_command({"IN-0000001", "--shares", "--csv"}),
              HasSubstr("IN-0000001,origin,AO or NA,AO; NA,3000,3000,in proportion to weight"));
  EXPECT_THAT(trace_command({"IN-0000001", "--shares", "--mining"}), StartsWith("error: BAD_REQUEST"));
  const std::string unchecked = "Concerns were not checked, because that needs a node. To check them, omit --tables.\n";
  EXPECT_EQ(trace_command({"IN-0000001", "--mining"}), unchecked + "No export note links these goods to a mine.\n");
  EXPECT_THAT(trace_command({"IN-0000001", "--shares"}), StartsWith(unchecked + "Shares of IN-0000001"));
}

TEST_F(TraceTest, ATraderLearnsNothingOfOtherCertificates) {
  mix();
  const access::Reader buyer{access::AccessScope::kOwnParcels, "IN", test::default_trader("IN")};
  EXPECT_THAT(shares("IN-0000001", buyer), ElementsAre("origin|AO or BW or NA or ZA or unknown|10000",
                                                       "voucher|not_traced|10000", "zone|unknown|10000"));
  EXPECT_THAT(lines("trace?number=EC-0000001", {"depth", "origins", "vouched_by", "contested"}, buyer),
              ElementsAre("-1|||", "-1|||", "-1|||", "-1|||", StartsWith("0|AO; "), StartsWith("1|AO; ")));
  for (const std::string table : {"trace", "shares", "mining_trace"}) {
    for (const char* number : {"?number=BW-0000001", "?number=AO-0000123", "?number=AO-0000123-EC"})
      EXPECT_THAT(lines(table + number, {}, buyer), ElementsAre(StartsWith("NOT_FOUND"))) << table << number;
    for (const access::Reader& outsider : {access::Reader{}, {access::AccessScope::kOwnApplication, "KE"}})
      EXPECT_THAT(lines(table + "?number=IN-0000001", {}, outsider), ElementsAre(StartsWith("NOT_A_PARTICIPANT")));
  }
  const access::Reader mixer{access::AccessScope::kOwnParcels, "EC", test::default_trader("EC")};
  EXPECT_THAT(shares("EC-0000001", mixer),
              ElementsAre("origin|BW|50000", "origin|AO or NA|30000", "origin|AO or BW or NA or ZA or unknown|20000",
                          "voucher|exporter|50000", "voucher|importer_only|30000", "voucher|not_traced|20000",
                          "zone|unknown|100000"));
}

TEST_F(TraceTest, OnlyAReaderOfExportNotesIsToldHowFarGoodsAreTraced) {
  mine();
  const access::Reader importer{access::AccessScope::kOwnParcels, "EC", test::default_trader("EC")};
  EXPECT_THAT(shares("BW-0000003", importer),
              ElementsAre("origin|BW|40000", "voucher|exporter|40000", "zone|unknown|40000"));
  EXPECT_THAT(shares("BW-0000003", {access::AccessScope::kWithoutDollars}), testing::Contains("reach|mine|40000"));
}

TEST_F(TraceTest, APrintedNumberNamesItsOnlyRecordInUse) {
  mix();
  const Lines columns{"number", "printed_number", "presented_twice"};
  EXPECT_EQ(lines("trace?number=AO-0000123", columns).front(), "AO-0000123-EC|AO-0000123|0");
  EXPECT_EQ(lines("trace?number=AO-0000123-", columns).front(), "AO-0000123-EC|AO-0000123|0") << "as in a check";
  for (const std::string other : {"AO", "AO-000012", "AO-0000123-E", ""})
    EXPECT_THAT(lines("trace?number=" + other, columns), ElementsAre(StartsWith("NOT_FOUND"))) << other;

  by("AE", record_printed(world_, "AO-0000123", "AE"));
  EXPECT_THAT(trace_command({"ao-0000123"}), HasSubstr("Give one of their ids: AO-0000123-AE, AO-0000123-EC."));
  EXPECT_THAT(lines("trace?number=AO-0000123-AE", columns), ElementsAre("AO-0000123-AE|AO-0000123|1"));
  EXPECT_THAT(trace_command({"IN-0000001"}),
              testing::ContainsRegex("AO-0000123-EC[^\n]*importer only +PRESENTED TWICE"));
  by("AE", ledger::void_record("AO-0000123-AE"));
  EXPECT_EQ(lines("shares?number=AO-0000123", {"number"}).front(), "AO-0000123-EC");
}

TEST_F(TraceTest, ShowsContestsAttestationsAndRecordedReceipts) {
  mix();
  by("EC", test::reexport(world_, "EC-0000002", "NA", {{"AO-0000123-EC", 100}}), test::ship("EC-0000002"),
     ledger::record_receipt(world_, "EC-0000002", 100));
  ledger::connect(world_, "AO");
  by("AO", ledger::contest("AO-0000123-EC"));
  const Lines columns{"vouched_by", "receipt_vouched_by", "contested"};
  EXPECT_THAT(lines("trace?number=EC-0000002", columns),
              ElementsAre("importer_only|importer|1", "exporter|exporter_only|0"));
  EXPECT_THAT(trace_command({"EC-0000002"}),
              testing::ContainsRegex("CONTESTED\n[^\n]*only the exporter vouches for the receipt\n"));
  by("AO", ledger::attest("AO-0000123-EC"));
  EXPECT_EQ(lines("trace?number=EC-0000002", columns).front(), "exporter|importer|0");
  EXPECT_THAT(shares("EC-0000002"),
              ElementsAre("origin|AO or NA|100", "voucher|exporter|100", "zone|unknown|100", "reach|country|100"));
  EXPECT_EQ(lines("history?number=EC-0000002&order=step", {"event", "by", "on_behalf_of", "centicarats"}).back(),
            "receipt.record|EC|NA|100");
}

TEST_F(TraceTest, TheHistoryOfARecordHasItsOwnWeights) {
  const v1::Event second = with(record_printed(world_, "AO-0000123", "EC", 700), {{"duplicate_cause", "two papers"}});
  ASSERT_TRUE(world_.submit(office_key("EC"), {record_printed(world_, "AO-0000123", "EC", 500), second}).accepted());
  by("EC", ledger::amend_record(world_, "AO-0000123-EC", 600));
  EXPECT_THAT(lines("history?number=AO-0000123-EC&order=step", {"event", "centicarats"}),
              ElementsAre("cert.record|500", "cert.amend_record|600"));
  EXPECT_THAT(lines("history?number=AO-0000123-EC2", {"event", "centicarats"}), ElementsAre("cert.record|700"));
  EXPECT_EQ(shares("AO-0000123-EC").front(), "origin|AO|600");
}

TEST_F(TraceTest, FollowsProductionToTheMiningZone) {
  mine();
  EXPECT_THAT(shares("EC-0000001"),
              ElementsAre("origin|BW|20000", "origin|ZA|5000", "voucher|exporter|20000", "voucher|opening_stock|5000",
                          "zone|BW-ORAPA|10000", "zone|BW-TULI|10000", "zone|unknown|5000", "reach|mine|20000",
                          "reach|country|5000"));
  const std::string target = "mining_trace?number=EC-0000001";
  EXPECT_THAT(
      lines(target,
            {"depth", "kind", "record", "drawn_by", "drawn_centicarats", "share_centicarats", "licence", "zone"}),
      ElementsAre("0|certificate|BW-0000003|||20000||", "1|purchase|B-2|BW-0000003|30000|15000|L-3|",
                  "1|production|P-1|BW-0000003|10000|5000|L-1|BW-ORAPA", "2|purchase|B-1|B-2|30000|15000|L-3|",
                  "3|production|P-1|B-1|20000|5000|L-1|BW-ORAPA", "3|production|P-2|B-1|40000|10000|L-2|BW-TULI"));
  EXPECT_THAT(trace_command({"EC-0000001"}),
              testing::ContainsRegex("P-2 +B-1 +400.00 +100.00  L-2 .digger, revoked. +digger +BW-TULI +2007-03-01"));
  // As in the view `diggings`, a trader sees no export notes.
  EXPECT_THAT(lines(target, {}, {access::AccessScope::kOwnParcels, "EC", test::default_trader("EC")}), ElementsAre());
}

TEST_F(TraceTest, DiggingsListsEachTransferOnceHoweverManyPathsLeadToIt) {
  constexpr int kPurchases = 12;
  mine();
  // Each of two buyers' notes draws on both notes before it, so 4,096 paths lead to the first pair.
  Lines notes{"P-1", "P-2"};
  const auto sources = [&](const char* carats) {
    return boost::json::array{{{"note", notes[0]}, {"carats", carats}}, {{"note", notes[1]}, {"carats", carats}}};
  };
  for (int step = 0; step < kPurchases; ++step) {
    const Lines next{"X-" + std::to_string(step), "Y-" + std::to_string(step)};
    for (const std::string& id : next)
      by("BW", with(R"({"action":"purchase.note","licence":"L-3"})", {{"id", id}, {"sources", sources("50.00")}}));
    notes = next;
  }
  by("BW", test::production(world_, "BW-0000009", "EC", 20'000),
     with(R"({"action":"export.note","number":"BW-0000009"})", {{"sources", sources("100.00")}}));
  EXPECT_EQ(lines("diggings?number=BW-0000009", {"note"}).size(), 2U + 4 * kPurchases);
}

TEST_F(TraceTest, FollowsReplacementsAndCorrections) {
  mine();
  EXPECT_THAT(lines("trace?number=BW-0000001", {"way", "number", "replaces"}),
              ElementsAre("this one|BW-0000001|", "replaced by|BW-0000002|BW-0000001",
                          "replaced by|BW-0000003|BW-0000002", "went to|EC-0000001|"));
  EXPECT_THAT(shares("BW-0000001"), testing::IsSupersetOf({"zone|BW-ORAPA|20000", "zone|BW-TULI|20000"}));

  by("EC", test::ship("EC-0000001"), test::lost("EC-0000001"),
     test::replace(world_, "EC-0000002", "EC-0000001", "IN", 25'000));
  EXPECT_EQ(shares("EC-0000001"), shares("EC-0000002"));
  EXPECT_EQ(shares("EC-0000001").front(), "origin|BW|20000");

  by("BW", test::production(world_, "BW-0000004", "EC", 30'000),
     R"({"action":"export.note","number":"BW-0000004",
         "sources":[{"note":"P-1","carats":"200.00"},{"note":"P-2","carats":"100.00"}]})",
     test::ship("BW-0000004"));
  by("EC", test::arrive("BW-0000004"), test::hold("BW-0000004"));
  by("BW", test::correct("BW-0000004", 30'100));
  EXPECT_THAT(shares("BW-0000004"),
              ElementsAre("origin|BW|30100", "voucher|exporter|30100", "zone|BW-ORAPA|20000", "zone|BW-TULI|10000",
                          "zone|unknown|100", "reach|mine|30000", "reach|country|100"));
}

TEST_F(TraceTest, LinksLeadBackToTheMineAndForwardToEveryReexport) {
  mine();
  by("EC", test::ship("EC-0000001"));
  receive("EC-0000001", "IN", 25'000);
  by("IN", test::reexport(world_, "IN-0000001", "AE", {{"EC-0000001", 10'000}}));
  EXPECT_THAT(lines("custody_links?number=BW-0000002",
                    {"side", "kind", "record", "linked_record", "drawn_centicarats", "share_centicarats", "licence"}),
              ElementsAre("subject|certificate|BW-0000002|||40000|", "source|certificate|BW-0000003|BW-0000002||40000|",
                          "source|production|P-1|BW-0000003|10000|10000|L-1",
                          "source|purchase|B-2|BW-0000003|30000|30000|L-3", "source|purchase|B-1|B-2|30000|30000|L-3",
                          "source|production|P-1|B-1|20000|10000|L-1", "source|production|P-2|B-1|40000|20000|L-2",
                          "reexport|certificate|EC-0000001|BW-0000003|20000|20000|",
                          "reexport|certificate|IN-0000001|EC-0000001|10000|8000|"));
}

TEST_F(TraceTest, LinksShowATraderOnlyItsOwnCertificates) {
  mix();
  const Lines columns{"side", "kind", "record", "unlisted_centicarats", "exporter"};
  EXPECT_THAT(lines("custody_links?number=IN-0000001", columns,
                    {access::AccessScope::kOwnParcels, "AE", test::default_trader("AE")}),
              ElementsAre("subject|certificate|IN-0000001|0|IN", "source|not_traced|IN-0000001||"));
  EXPECT_THAT(lines("custody_links?number=BW-0000001", columns,
                    {access::AccessScope::kOwnParcels, "BW", test::default_trader("BW")}),
              ElementsAre("subject|certificate|BW-0000001|50000|BW"));
}

class OlderRulesTraceTest : public TraceTest {
 protected:
  OlderRulesTraceTest() : TraceTest(2) {}
};

TEST_F(OlderRulesTraceTest, TracesMixedGoodsThatTheRulesCountAsUnknown) {
  deliver(test::production(world_, "BW-0000001", "EC"));
  by("EC", test::reexport(world_, "EC-0000001", "IN", {{"BW-0000001", 300}, {"OPEN-EC-ZA", 100}}));
  EXPECT_THAT(shares("EC-0000001"),
              ElementsAre("origin|BW|300", "origin|ZA|100", "origin|unknown|0", "voucher|exporter|300",
                          "voucher|opening_stock|100", "zone|unknown|400", "reach|country|400"));
}

}  // namespace
}  // namespace kimberlite::tables
