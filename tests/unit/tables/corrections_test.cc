// Tests against the real rules how corrections reach the statistics, tasks and anomalies, and who may read them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "node/access/reader.h"
#include "proto/rules_features.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::tables {
namespace {

using namespace kimberlite::test;

/// A ledger on 2007-01-11, on which kNumber is on its way to EC, and AO, NA and RU are not connected.
class CorrectionViews : public testing::Test {
 protected:
  using Lines = std::vector<std::string>;
  static constexpr const char* kRecorded = "AO-0000001-EC";

  explicit CorrectionViews(std::uint32_t rules = kNewestRulesVersion) : played_(partial_genesis(rules)) {
    played_.advance_days(10);
    accept(world_, office_key("BW"), production(world_, kNumber, "EC"), ship(kNumber));
  }

  static v1::Genesis partial_genesis(std::uint32_t rules) {
    v1::Genesis genesis = small_genesis(rules);
    ledger::add_unconnected_participants(genesis);
    return genesis;
  }
  static access::Reader trader_of(const std::string& participant) {
    return {access::AccessScope::kOwnParcels, participant, default_trader(participant)};
  }

  Lines rows(const std::string& query) { return played_.rows(query); }
  void sign(const std::string& party, const AnyEvent& event) { accept(world_, office_key(party), event); }
  void amend(const boost::json::object& fields) { sign("BW", amend_certificate(world_, kNumber, fields)); }
  void redirect() { amend({{"importer", "IN"}, {"importer_trader", default_trader("IN")}}); }
  void countersign(const Signer& signer, const std::string& number = kNumber) {
    accept(world_, signer, sign_correction(latest_correction(world_, number)));
  }
  void import_from_paper() {
    accept(world_, office_key("EC"), ledger::record_printed(world_, "AO-0000001", "EC"),
           ledger::confirm_alone(kRecorded, "EC"));
  }

  Lines flows() {
    return rows("SELECT participant, partner, quarter, certificates, centicarats FROM flows ORDER BY 1, 3");
  }
  Lines tasks() {
    return rows(
        "SELECT participant || ' ' || duty || coalesce(': ' || remarks, '') FROM today "
        "WHERE (page GLOB '/correct*' AND duty_id NOT IN ('correction_applied', 'revision_to_print')) "
        "OR duty_id IN ('report_to_restate', "
        "'to_attest') ORDER BY 1");
  }
  Lines told_of_result() { return rows("SELECT participant FROM today WHERE duty_id = 'correction_applied'"); }
  /// Returns the anomalies about corrections, as observers see them.
  Lines anomalies() {
    return rows("SELECT indicator, value, detail FROM anomalies_without_values WHERE indicator > 'A35' ORDER BY 1, 3");
  }

  /// Returns how much of a correction the reader gets from the state, and expects proofs and tables to agree.
  std::string access_to(const std::string& id, const access::Reader& reader) {
    const std::string key = "correction/" + id;
    const auto value = world_.state().get(key);
    const auto shown = access::redacted_record(reader, key, value, &world_.state());
    const bool is_whole = shown && *shown == value;
    EXPECT_EQ(access::may_read_record(reader, key, value, &world_.state()).has_value(), is_whole);
    EXPECT_EQ(
        played_.served_column(reader, "corrections?key=" + id, "before_value_cents") == Lines{std::to_string(kValue)},
        is_whole);
    if (!shown || is_whole) return is_whole ? "all" : "nothing";
    v1::CorrectionRecord record;
    record.ParseFromString(shown->value());
    return record.event().empty() && !record.DebugString().contains("cents") ? "no prices" : "some prices";
  }

  LedgerWithTables played_;
  World& world_ = played_.world;
};

class CorrectionViewsOfRules4 : public CorrectionViews {
 protected:
  CorrectionViewsOfRules4() : CorrectionViews(4) {}
};

TEST_F(CorrectionViews, ARedirectedShipmentMovesAndACancelledOneCountsNowhere) {
  played_.advance_days(10);
  redirect();
  EXPECT_EQ(flows(), Lines{"BW IN 2007Q1 1 1000000"});
  EXPECT_EQ(rows("SELECT days_since, days_awaited FROM exports"), Lines{"10 0"});
  EXPECT_EQ(rows("SELECT participant, partner, next FROM today WHERE record = 'correction' AND participant <> 'BW' "
                 "ORDER BY 1"),
            (Lines{"EC BW Stop expecting these goods, and do not release them if they arrive",
                   "IN BW Expect these goods, and check the ledger before you release them"}));
  sign("BW", cancel_shipment(world_, kNumber));
  EXPECT_EQ(flows(), Lines{});
  EXPECT_EQ(rows("SELECT 1 FROM goods UNION ALL SELECT 1 FROM odd_origins"), Lines{});
  EXPECT_EQ(tasks(), (Lines{"EC shipment corrected: redirected", "IN shipment corrected: cancelled"}));
  EXPECT_EQ(anomalies(), (Lines{"A40 10000.00 BW-0000001-C1: redirected, was bound for EC",
                                "A40 10000.00 BW-0000001-C2: cancelled, was bound for IN"}));
  played_.advance_days(15);
  EXPECT_EQ(tasks(), Lines{});
}

TEST_F(CorrectionViews, TheNoticeOfARevivalReplacesThatOfTheCancellation) {
  sign("BW", cancel_shipment(world_, kNumber));
  EXPECT_EQ(tasks(), Lines{"EC shipment corrected: cancelled"});
  amend({{"revive", true}});
  EXPECT_EQ(tasks(), Lines{});
  EXPECT_EQ(told_of_result(), Lines{"EC"});
}

TEST_F(CorrectionViews, TheDutyToAddAnOriginIsSuspendedWhileAPendingCorrectionAddsIt) {
  const std::string number = "EC-0000001";
  const boost::json::object both{{"origins", boost::json::array{"AO", "NA"}}};
  import_from_paper();
  accept(world_, office_key("EC"), reexport(world_, number, "IN", {{kRecorded, 100}}, "AO"), ship(number));
  sign("IN", arrive(number));
  sign("EC", amend_certificate(world_, kRecorded, both));
  EXPECT_EQ(tasks(), Lines{"EC origin to add: NA"});
  sign("EC", amend_certificate(world_, number, both));
  EXPECT_EQ(tasks(), Lines{"IN correction to sign: importer"});
  played_.advance_days(100);
  EXPECT_EQ(tasks(), Lines{"EC origin to add: NA"});
}

TEST_F(CorrectionViews, ALateShipmentOrReceiptOutdatesTheReport) {
  played_.advance_days(75);
  sign("BW", production(world_, "BW-0000002", "EC"));
  played_.advance_days(10);
  accept(world_, root("BW"), R"({"action":"stats.trade","period":"2007Q1","imports":{},
                                 "exports":{"certs":1,"carats":"10000","usd":"1000000"}})");
  accept(world_, root("EC"), R"({"action":"stats.trade","period":"2007Q1","imports":{},"exports":{}})");
  EXPECT_EQ(tasks(), Lines{});
  sign("BW", with(ship("BW-0000002"), {{"ship_date", "2007-03-31"}, {"late_cause", "forgotten"}}));
  sign("EC", with(ledger::confirm_alone(kNumber, "EC"), {{"receipt_date", "2007-01-20"}, {"late_cause", "forgotten"}}));
  EXPECT_EQ(tasks(), (Lines{"BW report to restate: exports", "EC report to restate: imports"}));
}

TEST_F(CorrectionViews, ALateCorrectionCountsOnceSignedAndOutdatesTheReport) {
  sign("EC", arrive(kNumber));
  played_.advance_days(100);
  accept(world_, root("BW"), R"({"action":"stats.trade","period":"2007Q1","imports":{},
                                 "exports":{"certs":1,"carats":"10000","usd":"1000000"}})");
  amend({{"carats", "1000"}});
  EXPECT_EQ(tasks(), (Lines{"BW correction to sign: second key", "EC correction to sign: importer"}));
  EXPECT_EQ(
      rows("SELECT next FROM office_today WHERE record = 'correction' AND office = '" + default_office("EC") + "'"),
      Lines{"Sign a pending correction: kimberlite correct sign BW-0000001-C1"});
  countersign(root("BW"));
  EXPECT_EQ(flows(), Lines{"BW EC 2007Q1 1 1000000"});
  EXPECT_EQ(anomalies(), Lines{});
  countersign(office_key("EC"));
  EXPECT_EQ(flows(), Lines{"BW EC 2007Q1 1 100000"});
  EXPECT_EQ(tasks(), Lines{"BW report to restate: exports"});
  EXPECT_EQ(rows("SELECT participant FROM today WHERE duty_id = 'revision_to_print'"), Lines{"BW"});
  EXPECT_EQ(anomalies(),
            (Lines{"A36 -90.00 BW-0000001-C1: from 10000.00 to 1000.00 carats", "A37 100 BW-0000001-C1 by BW"}));
  EXPECT_EQ(rows("SELECT party FROM events WHERE number = 'BW-0000001' AND action = 'correct.sign'"),
            (Lines{"BW", "EC"}));
  EXPECT_THAT(rows("SELECT action FROM root_key_uses"), testing::Contains("correct.sign"));
  EXPECT_EQ(rows("SELECT participant, partner FROM today WHERE record = 'correction'"), Lines{"BW EC"});

  amend({{"carats", "10000"}, {"usd", "5"}});
  countersign(root("BW"));
  countersign(office_key("EC"));
  EXPECT_EQ(rows("SELECT what FROM reported WHERE outdated"), Lines{"export_usd"});
}

TEST_F(CorrectionViews, TheProposerLearnsOfARefusalAndOfEachKindOfLapse) {
  sign("EC", arrive(kNumber));
  amend({{"carats", "9000"}});
  sign("EC", hold(kNumber));
  const Lines lapsed{"BW correction lapsed", "BW to correct"};
  EXPECT_EQ(tasks(), lapsed);
  amend({{"carats", "9000"}});
  sign("EC", reject_correction(latest_correction(world_, kNumber)));
  EXPECT_EQ(tasks(), (Lines{"BW correction refused: the figures were right", "BW to correct"}));
  amend({{"carats", "9000"}});
  played_.advance_days(29);
  EXPECT_EQ(tasks(), Lines{"EC correction to sign: importer"});
  played_.advance_days(1);
  EXPECT_EQ(tasks(), lapsed);
  amend({{"carats", "9000"}});
  accept(world_, root("BW"), revoke(office_key("BW")));
  EXPECT_EQ(tasks(), lapsed);
  played_.advance_days(15);
  EXPECT_EQ(tasks(), Lines{"BW to correct"});
}

TEST_F(CorrectionViews, AnExpertIsAskedToSign) {
  sign("GH", production(world_, "GH-0000001", "EC"));
  accept(world_, observer("WDC"), coapprove("GH-0000001"));
  sign("GH", amend_certificate(world_, "GH-0000001", {{"carats", "10001"}}));
  EXPECT_EQ(played_.served_column({access::AccessScope::kWithoutDollars, "WDC"}, "today?participant=WDC", "page"),
            Lines{"/correct?id=GH-0000001-C1"});
}

TEST_F(CorrectionViews, ASupplementStandsUntilItOrItsReceiptIsRemoved) {
  const auto imports = [&] { return rows("SELECT quarter, centicarats FROM flows WHERE flow = 'import'"); };
  sign("EC", ledger::confirm_alone(kNumber, "EC", 500'000));
  played_.advance_days(100);
  sign("EC", with(supplement(kNumber, 400'000), {{"id", "SECOND"}}));
  sign("EC", R"({"action":"receipt.withdraw","number":"BW-0000001","cause":"a mistake"})");  // stays pending
  sign("EC", amend_receipt(world_, kNumber, {{"receipt_date", "2007-01-12"}}));
  countersign(root("EC"));
  EXPECT_EQ(imports(), (Lines{"2007Q1 500000", "2007Q2 400000"}));
  sign("EC", amend_receipt(world_, kNumber, {{"carats", "8900"}}));
  countersign(root("EC"));
  EXPECT_EQ(imports(), (Lines{"2007Q1 490000", "2007Q2 400000"}));
  sign("EC", amend_supplement(world_, kNumber, "SECOND", {{"cancel", true}, {"keep_totals", true}}));
  countersign(root("EC"));
  EXPECT_EQ(imports(), Lines{"2007Q1 890000"});
  sign("EC", amend_receipt(world_, kNumber, {{"carats", "3000"}}));
  countersign(root("EC"));
  sign("EC", with(supplement(kNumber, 100), {{"id", "THIRD"}}));
  EXPECT_EQ(imports(), (Lines{"2007Q1 300000", "2007Q2 100"}));
  sign("EC", undo_step(world_, kNumber, "receipt"));
  countersign(root("EC"));
  EXPECT_EQ(imports(), Lines{});
  EXPECT_EQ(rows("SELECT 1 FROM stock WHERE source = 'BW-0000001'"), Lines{});
}

TEST_F(CorrectionViews, AddedCaratsAreFrozenUntilTheExporterAttestsAgain) {
  const auto frozen = [&] {
    return rows(
        "SELECT frozen, s.frozen_centicarats, t.frozen_centicarats FROM stock s "
        "JOIN stock_totals t USING (participant, origin) WHERE partner = 'AO'");
  };
  import_from_paper();
  ledger::connect(world_, "AO");
  sign("AO", ledger::attest(kRecorded));
  sign("EC", amend_certificate(world_, kRecorded, {{"carats", "11000"}, {"with_receipt", true}}));
  EXPECT_EQ(frozen(), Lines{"0 100000 100000"});
  EXPECT_EQ(tasks(), Lines{"AO to attest: 1000.00 added carats are frozen"});
  sign("EC", reexport(world_, "EC-0000001", "IN", {{kRecorded, kWeight}}, "AO"));
  EXPECT_EQ(frozen(), Lines{"1 100000 100000"});
  played_.advance_days(1);
  sign("AO", ledger::contest(kRecorded));
  EXPECT_EQ(tasks(), Lines{});
  sign("EC", amend_certificate(world_, kRecorded, {{"carats", "10500"}, {"with_receipt", true}}));
  EXPECT_EQ(tasks(), Lines{"AO to attest: corrected since your contest"});
  sign("AO", ledger::attest(kRecorded, 1'050'000, 3));
  EXPECT_EQ(frozen(), Lines{"0 0 0"});
}

TEST_F(CorrectionViews, AChangedOriginIsReportedForTheSourceAndItsReexport) {
  import_from_paper();
  sign("EC", reexport(world_, "EC-0000001", "IN", {{kRecorded, 100}}, "AO"));
  sign("EC", amend_certificate(world_, kRecorded, {{"origins", boost::json::array{"RU"}}}));
  countersign(root("EC"), kRecorded);
  EXPECT_EQ(anomalies(), (Lines{"A39 10000.00 AO-0000001-EC-C1 removed AO", "A41 1.00 lacks RU; see AO-0000001-EC"}));
  EXPECT_EQ(tasks(), Lines{"EC origin to add: RU"});
  sign("EC", void_certificate("EC-0000001"));
  EXPECT_EQ(tasks(), Lines{});
}

TEST_F(CorrectionViews, ManyCorrectionsOfAPriceAreReportedWithoutIt) {
  for (int dollars = 1; dollars <= 10; ++dollars) {
    EXPECT_EQ(anomalies(), Lines{});
    amend({{"usd", std::to_string(dollars)}});
  }
  EXPECT_EQ(anomalies(), Lines{"A38 1000.00 10 corrections, 1 shipments"});
}

TEST_F(CorrectionViews, ALateRecordHasTheEventThatTookEffect) {
  const v1::Event record = with(ledger::record_printed(world_, "AO-0000001", "EC"), {{"late_cause", "mislaid"}});
  played_.advance_days(120);
  for (const char* cause : {"first", "second"}) sign("EC", with(record, {{"correction_cause", cause}}));
  accept(world_, root("EC"), sign_correction(correction_named(world_, "AO-0000001-R2")));
  EXPECT_EQ(rows("SELECT r.number, correction_cause FROM recording_events r JOIN event_cert_record USING (log_index, "
                 "position)"),
            Lines{"AO-0000001-EC second"});
}

TEST_F(CorrectionViews, ATraderNeverGetsAnotherTradersPrice) {
  amend({{"carats", "9000"}});
  EXPECT_EQ(access_to("BW-0000001-C1", trader_of("EC")), "all");
  EXPECT_EQ(access_to("BW-0000001-C1", {}), "nothing");
  played_.advance_days(40);
  redirect();
  const std::string id = "BW-0000001-C2";
  const auto proposals_for = [&](const char* party) {
    return played_.served_column(trader_of(party), "event_correct_certificate", "importer");
  };
  EXPECT_EQ(access_to(id, {access::AccessScope::kWithoutDollars, "WDC"}), "no prices");
  EXPECT_EQ(access_to(id, trader_of("EC")), "no prices");
  EXPECT_EQ(access_to(id, trader_of("IN")), "nothing");
  EXPECT_EQ(proposals_for("EC"), Lines{"EC"});
  countersign(root("BW"));
  EXPECT_EQ(access_to(id, trader_of("BW")), "all");
  EXPECT_EQ(access_to(id, trader_of("IN")), "no prices");
  EXPECT_EQ(access_to("BW-0000001-C1", trader_of("EC")), "nothing");
  EXPECT_EQ(proposals_for("IN"), Lines{"IN"});
  EXPECT_EQ(played_.served_column(trader_of("IN"), "event_cert_issue", "value_cents"), Lines{});
}

TEST_F(CorrectionViews, OnlyItsHolderReadsTheCorrectionOfALicence) {
  const boost::json::object licence{
      {"id", "BW-L-1"}, {"kind", "mine"}, {"holder", default_trader("BW")}, {"until_date", "2008-01-01"}};
  sign("BW", with(R"({"action":"licence.grant"})", licence));
  sign("BW", with(R"({"action":"correct.licence","cause":"a mistake","cancel":true})", licence));
  const std::string key = "correction/BW-L-1-L1";
  for (const std::string party : {"BW", "EC"}) {
    const access::Reader reader{access::AccessScope::kOwnParcels, party, default_trader("BW")};
    EXPECT_EQ(access::redacted_record(reader, key, world_.state().get(key), &world_.state()).has_value(),
              party == "BW");
    EXPECT_EQ(played_.served_column(reader, "corrections", "about"), party == "BW" ? Lines{"BW-L-1"} : Lines{});
  }
}

TEST_F(CorrectionViewsOfRules4, ARecordThatIsRaisedAfterItsExporterConnectedIsAnAnomaly) {
  import_from_paper();
  sign("EC", ledger::amend_record(world_, kRecorded, 2 * kWeight));
  ledger::connect(world_, "AO");
  sign("EC", ledger::amend_record(world_, kRecorded, 9 * kWeight));
  EXPECT_EQ(anomalies(), Lines{"A42 70000.00 from 20000.00 to 90000.00 carats"});
  sign("AO", ledger::attest(kRecorded, 9 * kWeight, 3));
  EXPECT_EQ(anomalies(), Lines{});
}

}  // namespace
}  // namespace kimberlite::tables
