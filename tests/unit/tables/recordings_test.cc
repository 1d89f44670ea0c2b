// Tests the views against the real ledger rules for trade with participants that are not connected.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "proto/messages/event.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::tables {
namespace {

using namespace kimberlite::test;

/// A ledger on 2007-01-11, on which AO, NA and RU are not connected.
class RecordingViews : public testing::Test {
 protected:
  using Lines = std::vector<std::string>;

  RecordingViews() { played_.advance_days(10); }

  static v1::Genesis partial_genesis() {
    v1::Genesis genesis = small_genesis(4);
    // LR would join during the tests, and raise the quorum above the four supporters of the helpers.
    for (v1::GenesisParticipant& participant : *genesis.mutable_participants())
      if (participant.code() == "LR") fill(participant, {{"admitted", "2010-01-01T00:00:00Z"}});
    ledger::add_unconnected_participants(genesis);
    fill(*genesis.add_lots(), {{"lot", "MIXED-IN"},
                               {"holder", "IN"},
                               {"origins", boost::json::array{"BW", "ZA"}},
                               {"unknown_origin", true},
                               {"carats", "50.00"}});
    return genesis;
  }

  Lines rows(const std::string& query) { return played_.rows(query); }
  void sign(const std::string& party, const AnyEvent& event) { accept(world_, office_key(party), event); }

  /// Records a certificate, and returns its id.
  std::string record(const std::string& number, const std::string& importer, const boost::json::object& more = {}) {
    sign(importer, with(ledger::record_printed(world_, number, importer), more));
    return number + "-" + importer;
  }
  std::string receive(const std::string& number, const std::string& importer) {
    std::string id = record(number, importer);
    sign(importer, ledger::confirm_alone(id, importer));
    return id;
  }
  void export_to(const std::string& importer, const std::string& number = kNumber) {
    sign(number.substr(0, 2), production(world_, number, importer));
    sign(number.substr(0, 2), ship(number));
  }

  Lines duties_about(const std::string& about) {
    return rows(
        "SELECT participant || ' ' || duty || ' ' || partner || coalesce(' ' || due, '') || "
        "coalesce(' (' || remarks || ')', '') FROM today WHERE about = '" +
        about + "' ORDER BY 1");
  }
  /// Returns the anomalies, apart from those about the missing reports of the founders.
  Lines anomalies() {
    return rows(
        "SELECT indicator, subject, period, value, detail, level FROM anomalies "
        "WHERE indicator <> 'A26' OR subject IN ('AO', 'NA', 'RU')");
  }

  LedgerWithTables played_{partial_genesis()};
  World& world_ = played_.world;
  const access::Reader member_{access::AccessScope::kEverything};
};

constexpr const char* kRecordedFlows =
    "SELECT participant, flow, quarter, partner, certificates, centicarats, coalesce(coverage, 'full') FROM flows "
    "ORDER BY 1, 2, 3";

TEST_F(RecordingViews, CountRecordsOnceAndVoidedOnesNowhere) {
  const std::string amended = record("AO-0000001", "IN");
  sign("IN", ledger::confirm_alone(amended, "IN", 900'000));
  sign("IN", with(supplement(amended, 50'000), {{"id", "S-1"}}));
  sign("IN", with(ledger::amend_record(world_, amended, 800'000),
                  {{"issue_date", "2006-12-30"}, {"expiry_date", "2007-02-01"}}));
  sign("IN", ledger::confirm_alone(amended, "IN", 800'000));
  sign("IN", ledger::void_record(receive("NA-0000001", "IN")));
  export_to("RU");
  sign("BW", ledger::record_receipt(world_, kNumber));

  EXPECT_EQ(rows(kRecordedFlows),
            (Lines{"AO export 2006Q4 IN 1 800000 partial", "BW export 2007Q1 RU 1 1000000 full",
                   "IN import 2007Q1 AO 1 800000 full", "RU import 2007Q1 BW 1 1000000 partial"}));
  EXPECT_EQ(rows("SELECT number, weight_centicarats, origins, vouched_by, receipt_vouched_by FROM imports ORDER BY 1"),
            (Lines{"AO-0000001-IN 800000 AO importer_only importer", "BW-0000001 1000000 BW exporter exporter_only"}));
  EXPECT_EQ(rows("SELECT participant, year, centicarats, coverage FROM goods ORDER BY 1"),
            (Lines{"AO 2006 800000 partial", "BW 2007 1000000 "}));
  EXPECT_EQ(rows("SELECT participant, kind FROM sums WHERE what = 'issued' AND certificates <> 0"),
            Lines{"BW confirmed"});
  EXPECT_EQ(rows("SELECT * FROM sums WHERE certificates <> 0"), rows("SELECT * FROM sums_counted"));
  EXPECT_EQ(rows("SELECT event, centicarats, on_behalf_of FROM history WHERE number = 'AO-0000001-IN' ORDER BY step"),
            (Lines{"cert.record 1000000 AO", "receipt.confirm 900000 ", "receipt.supplement 50000 ",
                   "cert.amend_record 800000 ", "receipt.confirm 800000 "}));
}

TEST_F(RecordingViews, NeverShowPartialTotalsAsZero) {
  record("AO-0000001", "IN");
  export_to("RU");
  EXPECT_EQ(rows("SELECT exporter, importer, export_certs, quote(import_certs), quote(export_coverage), "
                 "quote(import_coverage) FROM trade ORDER BY 1"),
            (Lines{"AO IN 1 0 'partial' NULL", "BW RU 1 NULL NULL 'partial'"}));
  const std::string summary =
      "SELECT participant, quote(exports), quote(imports), quote(coverage) FROM summary ORDER BY 1";
  const Lines totals{"AO 1 NULL 'partial'", "BW 1 0 NULL", "all 2 NULL 'partial'"};
  EXPECT_EQ(rows(summary), totals);
  EXPECT_EQ(rows("SELECT item, quote(centicarats), note FROM yearbook WHERE participant = 'AO' "
                 "AND section = 'The year'"),
            (Lines{"Mined, as reported NULL not known", "Exported 1000000 partial", "Imported NULL partial"}));
  EXPECT_EQ(played_.served_column(member_, "flows?participant=AO&sums=year", "coverage"), Lines{"partial"});

  // The quarter of the connection stays partial, and its report is not compared with the ledger.
  ledger::connect(world_, "AO");
  EXPECT_EQ(rows(summary), totals);
  played_.advance_days(90);
  export_to("EC", "AO-0000100");
  EXPECT_EQ(rows("SELECT quarter, quote(coverage) FROM flows WHERE participant = 'AO' ORDER BY 1"),
            (Lines{"2007Q1 'partial'", "2007Q2 NULL"}));
  accept(world_, root("AO"), R"({"action":"stats.trade","period":"2007Q1",
                                 "exports":{"certs":9,"carats":"90000.00","usd":"9000000.00"},"imports":{}})");
  EXPECT_EQ(rows("SELECT DISTINCT quote(ledger) FROM reported"), Lines{"NULL"});
  EXPECT_EQ(rows("SELECT exports, imports, quote(coverage) FROM summary WHERE participant = 'AO'"), Lines{"10 0 NULL"});
}

TEST_F(RecordingViews, StockStatesOriginsVouchersAndFrozenBalances) {
  const std::string id = record("AO-0000001", "IN", {{"origins", boost::json::array{"AO", "NA"}}});
  sign("IN", ledger::confirm_alone(id, "IN"));
  sign("IN", ledger::confirm_alone(record("NA-0000001", "IN"), "IN"));
  export_to("AO");
  sign("BW", ledger::record_receipt(world_, kNumber));
  sign("IN", reexport(world_, "IN-0000001", "EC", {{id, 100'000}, {"MIXED-IN", 1'000}}));
  ledger::connect(world_, "AO");
  sign("AO", ledger::contest(id));
  EXPECT_EQ(
      rows("SELECT source, left_centicarats, origins, vouched_by, frozen FROM stock WHERE source NOT LIKE 'OPEN%' "
           "ORDER BY 1"),
      (Lines{"AO-0000001-IN 900000 AO; NA importer_only 1", "MIXED-IN 4000 BW; ZA; unknown opening_stock 0",
             "NA-0000001-IN 1000000 NA importer_only 0"}));
  EXPECT_EQ(rows("SELECT origins, vouched_by, quote(receipt_vouched_by) FROM parcels WHERE number = 'IN-0000001'"),
            Lines{"AO; BW; NA; ZA; unknown exporter NULL"});
  EXPECT_EQ(anomalies(), Lines{"A34 AO-0000001-IN 2007Q1 10000.00 1000.00 of 10000.00 carats already re-exported ask"});
  EXPECT_EQ(duties_about(id), Lines{"IN contest to answer AO (never issued)"});

  sign("AO", ledger::attest(id));
  EXPECT_EQ(rows("SELECT vouched_by, frozen FROM stock WHERE source = 'AO-0000001-IN'"), Lines{"exporter 0"});
  EXPECT_EQ(anomalies(), Lines{});
  EXPECT_EQ(duties_about(id), Lines{});
}

TEST_F(RecordingViews, TheConnectedSideTakesOverTheSteps) {
  export_to("AO");
  const Lines request{"BW confirmation to request AO 2007-02-10"};
  EXPECT_EQ(duties_about(kNumber), request);
  sign("BW", arrive(kNumber));
  EXPECT_EQ(duties_about(kNumber), request);
  EXPECT_EQ(rows("SELECT office FROM office_today WHERE about = 'BW-0000001'"), Lines{default_office("BW")});
  sign("BW", refuse(kNumber));
  EXPECT_EQ(duties_about(kNumber), Lines{"BW to send back AO (on behalf of AO)"});

  const std::string id = record("AO-0000001", "IN");
  EXPECT_EQ(duties_about(id), Lines{"IN to confirm AO 2007-02-10"}) << "the limit starts with the recording";
  sign("IN", refuse(id));
  sign("IN", technical_issue(id, "IN-T000001"));
  EXPECT_EQ(duties_about(id), Lines{"IN to take back AO (on behalf of AO)"});
}

TEST_F(RecordingViews, DutiesStartAtTheConnection) {
  export_to("AO");
  receive("AO-0000001", "IN");
  sign("IN", incident("AO-0000009"));
  played_.advance_days(400);
  accept(world_, root("EC"), R"({"action":"review.open_round","round":1})");
  accept(world_, root("BW"),
         with(R"({"action":"motion.open","id":"MO-1","subject":"a second round"})",
              {{"closes", ledger::in_days(world_, 30)}}));
  EXPECT_EQ(rows("SELECT duty FROM today WHERE participant IN ('AO', 'NA', 'RU')"), Lines{});
  EXPECT_EQ(duties_about("AO-0000009"), Lines{"IN incident to close AO"});
  EXPECT_EQ(rows("SELECT count(*) FROM today WHERE about = 'MO-1'"), Lines{"7"});
  const std::string visit = "SELECT outstanding, connected FROM visits WHERE participant = 'AO'";
  EXPECT_EQ(rows(visit), Lines{"no no"});
  EXPECT_EQ(rows("SELECT unconfirmed_certs, overdue_certs FROM trade WHERE importer = 'AO'"), Lines{"1 0"});
  EXPECT_EQ(anomalies(), Lines{});

  ledger::connect(world_, "AO");  // on 2008-02-25
  EXPECT_EQ(rows("SELECT duty, about, due FROM today WHERE participant = 'AO' ORDER BY 1"),
            (Lines{"incident to answer AO-0000009 2008-03-10", "motion MO-1 2008-03-16",
                   "to arrive BW-0000001 2008-03-26", "to attest AO-0000001-IN "}));
  EXPECT_EQ(rows(visit), Lines{"yes yes"});
  EXPECT_EQ(anomalies(), Lines{});
  played_.advance_days(40);
  EXPECT_EQ(rows("SELECT about FROM report_duties WHERE participant = 'AO'"), Lines{"2008Q1"});
  EXPECT_EQ(anomalies(), Lines{"A09 AO 2007 1 importer side watch"});
}

TEST_F(RecordingViews, BothImportersLearnOfADuplicate) {
  const std::string first = receive("AO-0000001", "IN");
  const std::string second = record("AO-0000001", "AE");
  const Lines notice{"IN presented twice AO (also presented as AO-0000001-AE)"};
  EXPECT_EQ(duties_about(first), notice);
  EXPECT_EQ(duties_about(second),
            (Lines{"AE held AO 2007-02-10", "AE presented twice AO (also presented as AO-0000001-IN)"}));
  const Lines anomaly{"A35 AO-0000001 2007Q1 2 AO-0000001-AE and AO-0000001-IN urgent"};
  EXPECT_EQ(anomalies(), anomaly);
  sign("AE", refuse(second));
  played_.advance_days(30);
  EXPECT_EQ(duties_about(first), notice);
  played_.advance_days(1);
  EXPECT_EQ(duties_about(first), Lines{});
  EXPECT_EQ(anomalies(), anomaly);
  sign("AE", ledger::void_record(second));
  EXPECT_EQ(anomalies(), Lines{});
}

TEST_F(RecordingViews, RaiseNoFalseAnomalies) {
  // The numbers have gaps, the weights are round, and the issue dates are long before the recording.
  played_.advance_days(40);
  for (const char* number : {"AO-0000010", "AO-0000020", "AO-0000030", "AO-0000040"})
    sign("IN", ledger::confirm_alone(
                   record(number, "IN", {{"issue_date", "2007-01-05"}, {"expiry_date", "2007-03-01"}}), "IN"));
  export_to("RU");
  played_.advance_days(45);
  sign("BW", arrive(kNumber));
  sign("BW", refuse(kNumber));
  EXPECT_EQ(anomalies(), Lines{});

  ledger::connect(world_, "AO");
  record("AO-0000051", "IN");
  for (const char* number : {"AO-0000050", "AO-0000052", "AO-0000055"}) sign("AO", production(world_, number, "IN"));
  EXPECT_EQ(anomalies(), Lines{"A10 AO 2007 2 AO-0000053 to AO-0000054 watch"});
}

TEST_F(RecordingViews, ReleasedDollarTotalsIgnoreLateAmendments) {
  for (const char* number : {"AO-0000001", "AO-0000002", "NA-0000001", "NA-0000002", "RU-0000001", "RU-0000002"})
    receive(number, "IN");
  // AO's exports would be enough for a row, but they are partial.
  receive("AO-0000003", "AE");
  for (const char* number : {"AO-0000004", "AO-0000005"}) receive(number, "EC");
  sign("IN", ledger::void_record(receive("RU-0000003", "IN")));
  played_.advance_days(180);
  const std::string query = "SELECT participant, flow, quarter, certificates, cents FROM dollars";
  const Lines released{"IN import 2007Q1 6 600000000"};
  EXPECT_EQ(rows(query), released);
  sign("IN", ledger::amend_record(world_, "AO-0000001-IN", 900'000));
  sign("IN", ledger::void_record("NA-0000001-IN"));
  EXPECT_EQ(rows(query), released);
}

TEST_F(RecordingViews, ATraderSeesOnlyItsOwnRecordOfANumber) {
  const v1::Event own = ledger::record_printed(world_, "AO-0000001", "IN", 200'000);
  const v1::Event other = with(ledger::record_printed(world_, "AO-0000001", "IN"), {{"importer_trader", nullptr}});
  ASSERT_TRUE(
      world_.submit(office_key("IN"), {other, with(own, {{"duplicate_cause", "a second document"}})}).accepted());
  record("AO-0000001", "AE");
  const access::Reader reader{access::AccessScope::kOwnParcels, "IN", default_trader("IN")};
  EXPECT_EQ(played_.served_column(reader, "certificates", "key"), Lines{"AO-0000001-IN2"});
  EXPECT_EQ(played_.served_column(reader, "events", "position"), Lines{"1"});
  for (const char* table : {"event_cert_record", "event_cert_record_hs"})
    EXPECT_EQ(played_.served_column(reader, table, "weight_centicarats"), Lines{"200000"}) << table;
  EXPECT_EQ(played_.served_column(reader, "history", "centicarats"), Lines{"200000"});
  EXPECT_EQ(played_.served_column(reader, "search?text=AO-0000001", "number"), Lines{"AO-0000001-IN2"});
  EXPECT_EQ(played_.served_column(reader, "today?duty=presented twice", "about"), Lines{"AO-0000001-IN2"});
}

TEST_F(RecordingViews, SearchAndCheckAcceptPrintedNumbersAndIds) {
  const std::string id = record("AO-0000123", "IN");
  for (const std::string text : {"AO-0000123", "ao-0000123-in", "123"})
    EXPECT_EQ(played_.served_column(member_, "search?text=" + text, "number"), Lines{id}) << text;
  const auto genuine = [&](const std::string& number) {
    return played_.served_column(member_, "check?number=" + number, "genuine");
  };
  EXPECT_EQ(played_.served_column(member_, "check?number=AO-0000123", "state"), Lines{"arrived"});
  EXPECT_EQ(genuine("AO-0000123"), Lines{"unknown"});
  EXPECT_EQ(genuine("AO-0000124"), Lines{"unknown"});
  EXPECT_EQ(genuine("BW-0000124"), Lines{"no"});
  ledger::connect(world_, "AO");
  sign("AO", ledger::attest(id));
  EXPECT_EQ(genuine("AO-0000123"), Lines{"yes"});
  EXPECT_EQ(genuine(id), Lines{"yes"});
}

}  // namespace
}  // namespace kimberlite::tables
