// Tests the views of proven, reported and held-back totals, and the duties of a network with confidential values,
// against the real ledger rules.
#include <absl/strings/str_replace.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

#include "node/ledger/values/booked_values.h"
#include "node/prepare/encryption.h"
#include "node/tables/dollars/quarter_trade.h"
#include "node/tables/rows.h"
#include "proto/messages/event.h"
#include "tests/unit/confidential/signed_corrections.h"
#include "tests/unit/tables/confidential_trade.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::tables {
namespace {

using namespace kimberlite::test;

/// The tables are those of EC's node. Each certificate is worth 100 cents times its serial number.
class TotalsTest : public testing::Test {
 protected:
  using Lines = std::vector<std::string>;

  explicit TotalsTest(std::uint32_t rules = kNewestRulesVersion)
      : played_(genesis_under(rules), std::make_shared<const Keyring>(keyring_of({"EC"}, world_chain_id()))) {}

  static v1::Genesis genesis_under(std::uint32_t rules) {
    v1::Genesis genesis = confidential_genesis();
    genesis.set_rules(rules);
    return genesis;
  }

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

  /// Publishes the quarter with the figures of the tables, as a node drafts it.
  guidance::TradeDraft publish_from_tables(const std::string& participant, const std::string& quarter,
                                           bool discloses = false) {
    Database database = Database::open(played_.file(), Database::Mode::kRead).value();
    const QueryResult trade = run_query(database, quarter_trade_query(participant, quarter)).value();
    guidance::TradeDraftRequest request{world_.state(),
                                        world_.now(),
                                        participant,
                                        quarter,
                                        quarter_figures(trade, "export"),
                                        quarter_figures(trade, "import"),
                                        discloses};
    request.outdated_flows = outdated_flows(run_query(database, filed_report_query(participant, quarter)).value());
    guidance::TradeDraft draft = trade_draft_for(world_, request);
    for (const v1::Event& event : draft.events) accept(world_, root(participant), event);
    return draft;
  }

  /// Publishes EC's first quarter, in which it recorded one current import and one of the previous June.
  void publish_with_history() {
    go_to("2007-01-11");
    const std::int32_t june = day_of(*parse_time("2006-06-01T00:00:00Z"));
    accept(
        world_, office_key("EC"),
        with(ledger::record_printed(world_, "RU-0000009", "EC"),
             {{"issue_date", format_date(june)}, {"expiry_date", format_date(june + 30)}, {"late_cause", "history"}}),
        with(ledger::confirm_alone("RU-0000009-EC", "EC"),
             {{"receipt_date", format_date(june + 4)}, {"late_cause", "history"}}));
    accept(world_, office_key("EC"), ledger::record_printed(world_, "AO-0000001", "EC"),
           ledger::confirm_alone("AO-0000001-EC", "EC"));
    go_to("2007-05-15");
    publish_from_tables("EC", "2007Q1", true);
  }

  /// Lowers the first certificate, which went to EC, by 8 carats and 10 cents.
  void correct_first() {
    accept(world_, office_key("EC"), hold(kNumber));
    accept_signed(world_, "BW", correct(kNumber, kWeight - 800, 90));
  }

  /// Returns each year's certificates, carats and dollars, then the dollars that stand apart with their carats, and
  /// then the reported carats if they differ.
  Lines published_goods(const std::string& participant = "BW", const std::string& flow = "export") {
    return played_.rows(absl::StrReplaceAll(
        "SELECT year, $s, $ed_centicarats, quote($ed_cents), quote($ed_part_cents), quote($ed_part_centicarats), "
        "quote(reported_$_centicarats) FROM published WHERE participant = '" +
            participant + "'",
        {{"$", flow}}));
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
  LedgerWithTables played_;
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
  EXPECT_EQ(played_.rows("SELECT * FROM dollars WHERE flow = 'export'"), Lines{"BW export 2007Q1 6 2100 2007Q1 0"});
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
  EXPECT_EQ(published(), (Lines{"2007 NULL held_back 2100 2007Q1-2007Q3", "2008 NULL proven 7000 2007Q4-2008Q1"}));
  EXPECT_EQ(published_goods().back(), "2008 6 6000000 NULL 7000 7000000 NULL") << "the span has a shipment of 2007";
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

TEST_F(TotalsTest, AValueThatIsReversedWithinASpanIsNeitherOmittedNorUnchecked) {
  export_to({"AO"});
  accept(world_, office_key("BW"), with(ledger::record_receipt(world_, kNumber), {{"value_cents", 100}}));
  ledger::connect(world_, "AO");
  accept(world_, root("AO"), register_viewing_key("AO"));
  go_to("2007-05-15");
  accept_signed(world_, "BW", amend_certificate(world_, kNumber, {{"value_cents", 90}}));
  accept_signed(world_, "BW", amend_receipt(world_, kNumber, {{"value_cents", 90}}));
  go_to("2007-08-15");
  for (const char* party : {"AO", "BW"}) {
    const guidance::TradeDraft draft = publish_from_tables(party, "2007Q2", true);
    for (const guidance::FlowDraft& flow : draft.flows) EXPECT_EQ(flow.omitted_entries + flow.unchecked_entries, 0U);
  }
  EXPECT_EQ(played_.rows("SELECT omitted_entries FROM proven_totals WHERE key = 'AO-import-2007Q2'"), Lines{"2"});
  EXPECT_EQ(played_.rows("SELECT status, omitted_entries, unchecked_entries, proven_cents, proven_certificates, "
                         "proven_centicarats FROM totals WHERE proven_cents > 0"),
            Lines(2, "proven 0 0 90 1 " + std::to_string(kWeight)));
  go_to("2008-03-01");
  EXPECT_EQ(played_.rows(
                "SELECT imported_status, imported_cents, imported_centicarats FROM published WHERE participant = 'AO'"),
            Lines{"proven 90 " + std::to_string(kWeight)});
}

TEST_F(TotalsTest, AValueForAnUnconnectedPartnerIsCountedWhereverItsTotalAppears) {
  export_to({"EC", "EC", "EC", "IN", "AO", "NA"});
  go_to("2007-05-15");
  EXPECT_EQ(publish_from_tables("BW", "2007Q1").flows.at(0).unchecked_entries, 2U);
  go_to("2007-12-01");
  for (const char* query : {"SELECT status, unchecked_entries FROM totals WHERE participant = 'BW' AND flow = 'export'",
                            "SELECT exported_status, exported_unchecked_entries FROM published",
                            "SELECT exported_status, exported_unchecked_entries FROM vintages",
                            "SELECT status, unchecked_entries FROM reported WHERE what = 'export_usd'",
                            "SELECT 'proven', unchecked_entries FROM dollars WHERE flow = 'export'"})
    EXPECT_EQ(played_.rows(query), Lines{"proven 2"}) << query;
  EXPECT_EQ(played_.served_column({.scope = access::AccessScope::kOpenRecords}, "published?sums=year",
                                  "exported_unchecked_entries"),
            Lines{"2"});
}

TEST_F(TotalsTest, HistoryIsInNoTotal) {
  publish_with_history();
  EXPECT_EQ(played_.rows("SELECT imported_centicarats, imported_cents FROM vintages"), Lines{"1000000 100000000"});
  go_to("2007-12-01");
  EXPECT_EQ(published_goods("EC", "import"), Lines{"2007 1 1000000 100000000 NULL NULL NULL"});
  EXPECT_EQ(duties("report to restate"), Lines{});
  accept_signed(world_, "EC", amend_receipt(world_, "RU-0000009-EC", {{"receipt_date", "2007-01-05"}}));
  EXPECT_EQ(duties("report to restate"), Lines{"EC EC-2007Q1 imports"});
  accept_signed(world_, "EC", amend_receipt(world_, "RU-0000009-EC", {{"receipt_date", "2006-06-05"}}));
  EXPECT_EQ(duties("report to restate"), Lines{});
}

class TotalsUnderVersion4 : public TotalsTest {
 protected:
  TotalsUnderVersion4() : TotalsTest(4) {}
};

TEST_F(TotalsUnderVersion4, HistoryDoesNotInflateTheFirstQuarter) {
  publish_with_history();
  EXPECT_EQ(played_.rows("SELECT imported_centicarats, quote(imported_cents) FROM vintages"), Lines{"1000000 NULL"});
  EXPECT_EQ(played_.rows("SELECT centicarats, quote(cents), proven_centicarats, proven_cents FROM totals "
                         "WHERE participant = 'EC' AND flow = 'import' AND quarter = '2007Q1'"),
            Lines{"1000000 NULL 2000000 200000000"});
  go_to("2007-12-01");
  EXPECT_EQ(published_goods("EC", "import"), Lines{"2007 1 1000000 NULL 200000000 2000000 NULL"});
  EXPECT_EQ(duties("report to restate"), Lines{});
}

TEST_F(TotalsTest, AnOvertakenProofIsNotTheLedgersFigure) {
  export_to({"EC", "EC"});
  go_to("2007-05-15");
  publish_from_tables("BW", "2007Q1", true);
  accept(world_, office_key("EC"), hold(kNumber));
  accept_signed(world_, "BW", correct(kNumber, kWeight, 90));
  EXPECT_EQ(played_.rows("SELECT what, reported, ledger FROM reported WHERE outdated"), Lines{"export_usd 300 290"});
  EXPECT_EQ(played_.rows("SELECT * FROM a03"), Lines{});
  EXPECT_TRUE(publish_from_tables("BW", "2007Q1").events.empty()) << "confidential dollars are never restated";
}

TEST_F(TotalsTest, ALateCorrectionIsRestatedWithoutDollars) {
  export_to(enough_);
  go_to("2007-05-15");
  publish_from_tables("BW", "2007Q1");
  correct_first();
  export_to(enough_);
  EXPECT_EQ(duties("report to restate"), Lines{"BW BW-2007Q1 exports"});
  EXPECT_EQ(publish_from_tables("BW", "2007Q1").events.size(), 1U);
  EXPECT_EQ(duties("report to restate"), Lines{});
  EXPECT_TRUE(publish_from_tables("BW", "2007Q1").events.empty());
  go_to("2007-08-15");
  publish_from_tables("BW", "2007Q2");
  EXPECT_EQ(played_.rows("SELECT period, exported_centicarats, quote(exported_cents), exported_status FROM vintages"),
            (Lines{"2007Q1 6000000 2100 proven", "2007Q1 5999200 NULL held_back", "2007Q2 6000000 NULL held_back"}));
  EXPECT_EQ(played_.rows("SELECT * FROM a03"), Lines{});
  go_to("2008-01-15");
  EXPECT_EQ(published_goods(), Lines{"2007 6 6000000 2100 NULL NULL 5999200"}) << "the second report is not public yet";
  go_to("2008-03-01");
  EXPECT_EQ(published_goods(), Lines{"2007 12 11999200 7790 NULL NULL NULL"});
}

TEST_F(TotalsTest, ACancellationIsRestatedWithoutDollars) {
  export_to(enough_);
  go_to("2007-05-15");
  publish_from_tables("BW", "2007Q1");
  accept_signed(world_, "BW", cancel_shipment(world_, kNumber));
  publish_from_tables("BW", "2007Q1");
  go_to("2007-08-15");
  publish_from_tables("BW", "2007Q2");
  EXPECT_EQ(
      played_.rows("SELECT period, exported_certificates, quote(exported_cents) FROM vintages WHERE period = '2007Q1'"),
      (Lines{"2007Q1 6 2100", "2007Q1 5 NULL"}));
  EXPECT_EQ(played_.rows("SELECT quarter, certificates, cents FROM dollars WHERE flow = 'export'"),
            Lines{"2007Q1 6 2100"});
}

TEST_F(TotalsTest, ACorrectedWeightBelongsToTheProvenDollars) {
  export_to(enough_);
  go_to("2007-05-15");
  publish_from_tables("BW", "2007Q1");
  accept_signed(world_, "BW", amend_certificate(world_, kNumber, {{"carats", "1000"}}));
  EXPECT_EQ(duties("report to restate"), Lines{"BW BW-2007Q1 exports"});
  publish_from_tables("BW", "2007Q1");
  go_to("2008-01-15");
  EXPECT_EQ(published_goods(), Lines{"2007 6 5100000 2100 NULL NULL NULL"});
}

TEST_F(TotalsTest, ACorrectionInTheNextYearLeavesTheDollarsBesideTheirCarats) {
  go_to("2007-12-01");
  export_to(enough_);
  go_to("2008-02-15");
  publish_from_tables("BW", "2007Q4");
  correct_first();
  export_to(enough_);
  publish_from_tables("BW", "2007Q4");
  go_to("2008-05-15");
  publish_from_tables("BW", "2008Q1");
  go_to("2008-12-01");
  EXPECT_EQ(published_goods(),
            (Lines{"2007 6 6000000 2100 NULL NULL 5999200", "2008 6 6000000 NULL 5690 5999200 NULL"}));
}

TEST_F(TotalsTest, AVoidedRecordLeavesThePublishedYear) {
  go_to("2007-01-11");
  accept(world_, office_key("EC"), ledger::record_printed(world_, "AO-0000001", "EC"),
         ledger::confirm_alone("AO-0000001-EC", "EC"));
  go_to("2007-05-15");
  publish_from_tables("EC", "2007Q1", true);
  accept_signed(world_, "EC", ledger::void_record("AO-0000001-EC"));
  EXPECT_EQ(duties("report to restate"), Lines{"EC EC-2007Q1 imports"});
  go_to("2007-08-15");
  publish_from_tables("EC", "2007Q2", true);
  go_to("2008-03-01");
  EXPECT_EQ(published_goods("EC", "import"), Lines{"2007 0 0 0 NULL NULL 1000000"});
}

TEST_F(TotalsTest, TypedDollarsAreNeverRestatedByADraft) {
  export_to({"EC"});
  go_to("2007-05-15");
  accept(world_, root("BW"), R"({"action":"stats.trade","period":"2007Q1",
      "exports":{"certs":1,"carats":"10000","usd":"1"},"imports":{}})");
  correct_first();
  publish_from_tables("BW", "2007Q1");
  EXPECT_EQ(played_.rows("SELECT version FROM statistics"), Lines{"1"});
  EXPECT_EQ(duties("report to restate"), Lines{"BW BW-2007Q1 exports"});
}

// Every carat costs a dollar here, so dollars stand beside the right carats only if both figures are equal.
TEST(ProvenSpans, StandBesideTheirCaratsAfterLateChanges) {
  v1::Genesis genesis = confidential_genesis();
  genesis.set_rules(4);
  genesis.mutable_parameters()->set_receipt_withdrawal_hours(24 * 31);
  genesis.mutable_parameters()->set_late_entry_days(0);
  LedgerWithTables played(genesis);
  World& world = played.world;
  const auto number = [](unsigned serial) { return certificate_number("BW", serial); };
  const auto confirmation = [&](unsigned serial, std::int64_t weight) {
    return with(ledger::confirm_alone(number(serial), "EC", weight), {{"value_cents", weight}});
  };
  const auto supplemented = [&](unsigned serial, std::int64_t weight) {
    return with(supplement(number(serial), weight), {{"id", "D-" + std::to_string(weight)}, {"value_cents", weight}});
  };
  const Signer exporter = office_key("BW");
  const Signer importer = office_key("EC");
  played.advance_days(day_of(*parse_time("2007-03-30T00:00:00Z")) - world.today());
  for (unsigned serial = 1; serial <= 4; ++serial)
    accept(world, exporter, production(world.today(), number(serial), "EC", kWeight, kWeight), ship(number(serial)));
  accept(world, importer, confirmation(3, 500'000), supplemented(3, 11), supplemented(3, 13), confirmation(4, 400'000));

  played.advance_days(5);
  accept(world, importer, hold(number(1)));
  accept(world, exporter, correct(number(1), kWeight - 17, kWeight - 17), lost(number(2)),
         replace(world.today(), number(6), number(2), "EC", kWeight, kWeight));
  accept(world, importer, with(R"({"action":"receipt.withdraw","cause":"a mistake"})", {{"number", number(3)}}),
         confirmation(3, 600'000), supplemented(4, 19));
  played.advance_days(90);
  accept(world, importer, hold(number(6)));
  accept(world, exporter, correct(number(6), kWeight - 29, kWeight - 29));

  played.advance_days(100);
  for (const char* quarter : {"2007Q1", "2007Q2", "2007Q3"})
    for (const char* party : {"BW", "EC"})
      for (const v1::Event& event :
           trade_draft_for(world, {world.state(), world.now(), party, quarter, {}, {}, true}).events)
        accept(world, root(party), event);
  played.advance_days(200);
  EXPECT_EQ(played.rows("SELECT participant, proven_certificates, proven_centicarats, proven_cents FROM totals WHERE "
                        "proven_cents <> 0"),
            (std::vector<std::string>{"BW 4 4000000 4000000", "BW 0 -17 -17", "BW 0 -29 -29", "EC 2 900024 900024",
                                      "EC 0 99995 99995"}));
  EXPECT_EQ(played.rows("SELECT exports, exported_centicarats, exported_cents, imports, imported_centicarats, "
                        "imported_cents FROM published"),
            (std::vector<std::string>{"4 3999954 3999954 0 0 0", "0 0 0 2 1000019 1000019"}));
}

TEST_F(TotalsTest, TheDutyToProveEndsIfTheOfficeHoldsTheTotalBack) {
  export_to(enough_);
  go_to("2007-05-15");
  EXPECT_EQ(duties("exports to prove").size(), 1U);
  accept(world_, root("BW"), trade_draft_of(world_, "BW", "2007Q1", 6).back());
  EXPECT_EQ(duties("exports to prove").size(), 1U) << "the report states dollars that are not proven";
  accept(world_, root("BW"), R"({"action":"stats.trade","period":"2007Q1","cause":"held back",
      "exports":{"certs":6,"carats":"60000"},"imports":{}})");
  EXPECT_EQ(duties("exports to prove"), std::vector<std::string>{});
}

TEST_F(TotalsTest, TheDutyToProveFollowsTheDraft) {
  export_to({"EC", "EC", "EC"});
  export_to(Lines(ledger::kTotalCertificatesMin - 1, "IN"));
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
  v1::Event issue = prepare::encrypt_prices({world_.state(), world_.now(), chain_id.view(), "BW", {}},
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

TEST_F(TotalsTest, PriceIndicatorsApplyOnceAPriceOpens) {
  const std::string query = "SELECT indicator FROM indicators WHERE computed_by IS NOT NULL AND NOT applies";
  export_to({"IN"});
  EXPECT_EQ(played_.rows(query), (Lines{"A02", "A07", "A15", "A28"}));
  export_to({"EC"});
  EXPECT_EQ(played_.rows(query), Lines{});
}

TEST_F(TotalsTest, IndicatorsStateWhoCanComputeThem) {
  const std::string query = "SELECT indicator FROM indicators WHERE computed_by IS NOT NULL";
  EXPECT_EQ(played_.rows(query), (Lines{"A02", "A03", "A07", "A15", "A28"}));
  EXPECT_EQ(LedgerWithTables(small_genesis(kNewestRulesVersion)).rows(query), Lines{});
}

}  // namespace
}  // namespace kimberlite::tables
