// Tests the views of proven, reported and held-back totals, and the duties of a network with confidential values,
// against the real ledger rules.
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

#include "node/guidance/encryption.h"
#include "proto/event.h"
#include "tests/unit/tables/confidential_trade.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::tables {
namespace {

using namespace kimberlite::test;

/// The tables are those of EC's node. Each certificate is worth 100 cents times its serial number.
class TotalsTest : public testing::Test {
 protected:
  using Lines = std::vector<std::string>;

  void export_to(const Lines& importers) {
    for (const std::string& importer : importers) {
      const std::string number = certificate_number("BW", ++serial_);
      accept(world_, office_key("BW"), production(world_.today(), number, importer, kWeight, 100 * serial_),
             ship(number));
    }
  }

  void go_to(const char* day) {
    played_.advance_days(day_of(*parse_time(std::string(day) + "T00:00:00Z")) - world_.today());
  }

  void publish(const std::string& participant, const std::string& quarter, std::uint32_t exported = 0) {
    for (const v1::Event& event : trade_draft_of(world_, participant, quarter, exported))
      accept(world_, root(participant), event);
  }

  Lines totals(const std::string& participant = "BW", const std::string& flow = "export") {
    return played_.rows(
        "SELECT quarter, certificates, quote(cents), status, from_quarter, to_quarter, proven_cents FROM totals WHERE "
        "participant = '" +
        participant + "' AND flow = '" + flow + "'");
  }

  Lines published(const std::string& participant = "BW") {
    return played_.rows(
        "SELECT year, quote(exported_cents), exported_status, quote(exported_part_cents), exported_periods "
        "FROM published WHERE participant = '" +
        participant + "'");
  }

  Lines duties(const std::string& name) {
    return played_.rows("SELECT participant, about, remarks FROM today WHERE duty = '" + name + "'");
  }

  const Lines enough_{"EC", "EC", "EC", "IN", "IN", "AE"};
  LedgerWithTables played_{confidential_genesis(),
                           std::make_shared<const Keyring>(keyring_of({"EC"}, world_chain_id()))};
  World& world_ = played_.world;
  std::int64_t serial_{};
};

TEST_F(TotalsTest, AProvenQuarterIsPublicSixMonthsAfterItsEnd) {
  export_to(enough_);
  EXPECT_EQ(totals(), Lines{"2007Q1 6 NULL    "});
  EXPECT_EQ(played_.rows("SELECT partner, quote(cents) FROM flows"), (Lines{"AE NULL", "EC 600", "IN NULL"}));
  EXPECT_EQ(played_.rows("SELECT quote(ledger_cents) FROM totals"), Lines{"NULL"});
  EXPECT_EQ(played_.rows("SELECT carat_cents IS NOT NULL, coverage FROM usual WHERE exporter = 'BW'"),
            Lines{"1 partial"});
  go_to("2007-05-15");
  publish("BW", "2007Q1", 6);
  EXPECT_EQ(totals(), Lines{"2007Q1 6 2100 proven 2007Q1 2007Q1 2100"});
  EXPECT_EQ(played_.rows("SELECT exported_cents, exported_status FROM vintages"), Lines{"2100 proven"});
  EXPECT_EQ(played_.rows("SELECT * FROM dollars WHERE flow = 'export'"), Lines{"BW export 2007Q1 6 2100 2007Q1"});
  EXPECT_EQ(played_.rows("SELECT * FROM a03"), Lines{});
  go_to("2007-09-30");
  EXPECT_EQ(published(), Lines{});
  go_to("2007-10-01");
  EXPECT_EQ(published(), Lines{"2007 2100 proven NULL 2007Q1"});
  go_to("2007-11-15");
  EXPECT_EQ(played_.served_column({.scope = access::AccessScope::kOpenRecords}, "published", "exports"), Lines{"6"});
  EXPECT_EQ(published(), Lines{"2007 2100 proven NULL 2007Q1"}) << "the report is not added to the proof";
}

TEST_F(TotalsTest, AReportThatContradictsItsProofIsAnAnomalyAtEveryNode) {
  export_to(enough_);
  go_to("2007-05-15");
  publish("BW", "2007Q1", 6);
  accept(world_, root("BW"), R"({"action":"stats.trade","period":"2007Q1","cause":"a typing error",
      "exports":{"certs":6,"carats":"60000","usd":"42"},"imports":{"certs":0,"carats":"0","usd":"0"}})");
  EXPECT_EQ(played_.rows("SELECT quantity, value FROM a03"), Lines{"reported_export_usd_vs_ledger_pct 200.00"});
  EXPECT_EQ(played_.rows("SELECT exported_status FROM vintages"), (Lines{"proven", "reported"}));
}

TEST_F(TotalsTest, AHeldBackQuarterCountsInTheYearInWhichItsSpanEnds) {
  go_to("2007-08-01");
  export_to(enough_);
  go_to("2007-11-01");
  publish("BW", "2007Q3", 6);
  export_to({"EC"});
  go_to("2008-02-01");
  publish("BW", "2007Q4", 1);
  EXPECT_EQ(totals(), (Lines{"2007Q1 0 NULL proven 2007Q1 2007Q3 ", "2007Q2 0 NULL proven 2007Q1 2007Q3 ",
                             "2007Q3 6 2100 proven 2007Q1 2007Q3 2100", "2007Q4 1 NULL held_back   "}));
  EXPECT_EQ(played_.rows("SELECT quote(reported), ledger, status FROM reported WHERE what = 'export_usd'"),
            (Lines{"2100 2100 proven", "NULL 700 held_back"}));
  EXPECT_EQ(played_.rows("SELECT * FROM a03"), Lines{})
      << "EC knows the held-back value, but must not compare it with 0";
  export_to(enough_);
  go_to("2008-05-01");
  EXPECT_EQ(duties("exports to prove"), Lines{"BW BW-export-2008Q1 2007Q4 to 2008Q1"});
  publish("BW", "2008Q1", 6);
  EXPECT_EQ(totals().back(), "2008Q1 6 NULL proven 2007Q4 2008Q1 7000");
  go_to("2008-12-01");
  EXPECT_EQ(published(), (Lines{"2007 NULL held_back 2100 2007Q1-2007Q3", "2008 7000 proven NULL 2007Q4-2008Q1"}));
}

TEST_F(TotalsTest, AYearWithAnUnprovenQuarterIsOnlyReported) {
  export_to(enough_);
  go_to("2007-05-15");
  publish("BW", "2007Q1", 6);
  export_to({"EC"});
  go_to("2007-08-15");
  accept(world_, root("BW"), R"({"action":"stats.trade","period":"2007Q2",
      "exports":{"certs":1,"carats":"10000","usd":"7"},"imports":{"certs":0,"carats":"0","usd":"0"}})");
  EXPECT_EQ(totals().back(), "2007Q2 1 700 reported   ");
  go_to("2008-03-01");
  EXPECT_EQ(published(), Lines{"2007 2800 reported NULL 2007Q1 2007Q2"});
}

TEST_F(TotalsTest, RecordedAndOmittedValuesAreMarked) {
  go_to("2007-01-11");
  for (const std::string printed : {"AO-0000001", "AO-0000002", "AO-0000003", "NA-0000001", "NA-0000002", "NA-0000003"})
    accept(world_, office_key("EC"), ledger::record_printed(world_, printed, "EC"),
           ledger::confirm_alone(printed + "-EC", "EC"));
  ledger::connect(world_, "AO");
  go_to("2007-05-15");
  publish("EC", "2007Q1");
  publish("AO", "2007Q1", 3);
  go_to("2007-12-01");
  EXPECT_EQ(
      played_.rows("SELECT imported_cents, imported_status, recorded_imports FROM published WHERE participant = 'EC'"),
      Lines{std::to_string(6 * kValue) + " proven 6"});
  EXPECT_EQ(totals("AO"), Lines{"2007Q1 3 NULL partial 2007Q1 2007Q1 0"});
  EXPECT_EQ(published("AO"), Lines{"2007 NULL partial 0 2007Q1"});
  EXPECT_EQ(played_.rows("SELECT * FROM dollars WHERE participant = 'AO' AND flow = 'export'"), Lines{});
}

TEST_F(TotalsTest, TheDutyToProveFollowsTheDraft) {
  export_to({"EC", "EC", "EC"});
  export_to(Lines(guidance::kTotalCertificatesMin - 1, "IN"));
  go_to("2007-05-15");
  EXPECT_EQ(duties("exports to prove"), Lines{}) << "the span is thin";
  publish("BW", "2007Q1", 5);
  EXPECT_EQ(totals(), Lines{"2007Q1 5 NULL held_back   "});
  export_to({"AE"});
  go_to("2007-07-30");
  EXPECT_EQ(duties("exports to prove"), Lines{}) << "the quarter is still open";
  go_to("2007-07-31");
  EXPECT_EQ(duties("exports to prove"), Lines{"BW BW-export-2007Q2 2007Q1 to 2007Q2"});
  publish("BW", "2007Q2", 1);
  EXPECT_EQ(duties("exports to prove"), Lines{});
}

TEST_F(TotalsTest, AValueThatDoesNotOpenIsADutyUntilTheReceiptStatesAnother) {
  const Digest chain_id = world_chain_id();
  v1::Event issue = guidance::encrypt_prices({world_.state(), world_.now(), chain_id.view(), "BW", {}},
                                             event_of(production(world_, kNumber, "EC")))
                        .value()
                        .event;
  issue.mutable_certificate_issue()->mutable_encrypted_value()->mutable_amounts()->front() ^= 1;
  world_.encrypts_prices = false;
  accept(world_, office_key("BW"), issue, ship(kNumber));
  world_.encrypts_prices = true;
  accept(world_, office_key("EC"), arrive(kNumber));
  EXPECT_EQ(duties("value does not open"), Lines{"EC BW-0000001 declared value"});
  EXPECT_EQ(played_.rows("SELECT duty FROM office_today WHERE participant = 'EC' AND duty LIKE 'value%'"),
            Lines{"value does not open"});
  accept(world_, office_key("EC"), ledger::confirm_alone(kNumber, "EC"));
  EXPECT_EQ(duties("value does not open"), Lines{});
}

TEST_F(TotalsTest, IndicatorsStateWhoCanComputeThem) {
  const std::string query = "SELECT indicator FROM indicators WHERE computed_by IS NOT NULL";
  EXPECT_EQ(played_.rows(query), (Lines{"A02", "A03", "A07", "A15", "A28"}));
  EXPECT_EQ(LedgerWithTables(small_genesis(kNewestRulesVersion)).rows(query), Lines{});
}

}  // namespace
}  // namespace kimberlite::tables
