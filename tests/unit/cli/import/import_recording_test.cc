// Tests imports of trade with a participant that is not connected, into a ledger in memory.
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <absl/strings/str_replace.h>
#include <cstdint>
#include <functional>
#include <limits>
#include <sstream>
#include <string>
#include <vector>

#include "cli/home/signing.h"
#include "cli/import/admission_keys.h"
#include "cli/import/earlier_versions.h"
#include "cli/import/import_check.h"
#include "cli/import/importer.h"
#include "cli/import/line_completion.h"
#include "cli/import/review/register_report.h"
#include "cli/import/review/review_text.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/genesis_state.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"
#include "tests/unit/cli/import/recording_imports.h"
#include "tests/unit/cli/memory_backend.h"
#include "tests/world/events.h"
#include "tests/world/keys.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::cli {
namespace {

constexpr std::string_view kImportHeadings =
    "Certificate no,Date of issue,Carats,Value (USD),Parcels,HS code,Countries of origin,Importer\n";

std::string import_register(const std::string& rows) {
  return std::string(kImportHeadings) + rows;
}

TEST_F(ImportOfRecordings, OrdersLinesThatNameOneRecordByNumberAndById) {
  const std::string lines =
      record_line("AO-0000001") + line_of("receipt.acknowledge", "AO-0000001", R"(,"seals_intact":true)") +
      line_of("receipt.confirm", "AO-0000001-IN") +
      line_of("cert.issue", "IN-0000001",
              goods("4.00") + R"(,"basis":"reexport","importer":"AO","exporter_trader":"IN-TRADER-01",)"
                              R"("sources":[{"number":"AO-0000001","carats":"4.00"}])");
  const std::string expected = "AO-0000001-IN CONFIRMED AO 10.00 10.00\nIN-0000001 ISSUED AO 4.00 0.00\n";
  EXPECT_EQ(run_import(lines, "IN", "week"), "4 accepted, 0 known, 0 recorded, 0 held");
  EXPECT_EQ(certificates(), expected);
  EXPECT_EQ(run_import(lines), "4 accepted, 4 known, 0 recorded, 0 held");
  EXPECT_EQ(run_import("\n" + lines, "IN", "week"), "4 accepted, 4 known, 0 recorded, 0 held");
  EXPECT_EQ(carried_over_, 2) << "the ledger answers for the record and the re-export";
  EXPECT_EQ(certificates(), expected);
}

TEST_F(ImportOfRecordings, TakesAShortNumberForItsWholeSpelling) {
  const std::string lines = record_line("AO-004911") + line_of("receipt.confirm", "AO-004911") +
                            record_line("AO-0004912") + line_of("receipt.confirm", "AO-004912") +
                            record_line("AO-004913") +
                            line_of("cert.void_record", "AO-0004913", R"(,"cause":"typing error")");
  const auto file = registers::read_import(lines + line_of("receipt.confirm", "BW-004911"),
                                           {.format = registers::ImportFormat::kNdjson});
  EXPECT_THAT(check_lines_offline(file.value(), {"IN"}, nullptr).differing,
              ::testing::ElementsAre(::testing::Field(&LineResult::line, 7U)));
  EXPECT_EQ(run_import(lines), "6 accepted, 0 known, 0 recorded, 0 held");
  EXPECT_EQ(run_import(lines), "6 accepted, 6 known, 0 recorded, 0 held");
  EXPECT_EQ(certificates(),
            "AO-0004911-IN CONFIRMED AO 10.00 10.00\nAO-0004912-IN CONFIRMED AO 10.00 10.00\n"
            "AO-0004913-IN VOIDED AO 10.00 0.00\n");
}

TEST_F(ImportOfRecordings, RepeatsNoVoidedAmendedOrDuplicateRecord) {
  const std::string cause = R"(,"cause":"typing error")";
  const std::string lines =
      record_line("AO-0000001") + line_of("cert.void_record", "AO-0000001", cause) + record_line("AO-0000001") +
      line_of("receipt.confirm", "AO-0000001") + record_line("AO-0000002") +
      line_of("cert.amend_record", "AO-0000002", goods("11.00") + cause) +
      line_of("cert.amend_record", "AO-0000002", goods("12.00") + cause) + line_of("receipt.confirm", "AO-0000002") +
      record_line("AO-0000003") + record_line("AO-0000003", R"(,"duplicate_cause":"second document")");
  EXPECT_EQ(run_import(lines), "10 accepted, 0 known, 0 recorded, 0 held");
  EXPECT_EQ(certificates(),
            "AO-0000001-IN VOIDED AO 10.00 0.00\nAO-0000001-IN2 CONFIRMED AO 10.00 10.00\n"
            "AO-0000002-IN CONFIRMED AO 12.00 12.00\nAO-0000003-IN ARRIVED AO 10.00 0.00\n"
            "AO-0000003-IN2 HELD AO 10.00 0.00\n");
  const StateChanges before = ledger_.state;
  EXPECT_EQ(run_import(lines), "10 accepted, 10 known, 0 recorded, 0 held");
  EXPECT_TRUE(ledger_.state == before);

  EXPECT_EQ(run_import(line_of("receipt.refuse", "AO-0000003", cause)),
            "0 accepted, 0 known, 0 recorded, 0 held; 1 UNKNOWN_CERTIFICATE number");
  EXPECT_THAT(report_.differing.at(0).message.text(), ::testing::HasSubstr("AO-0000003-IN, AO-0000003-IN2"));
}

TEST_F(ImportOfRecordings, RefusesALineThatRepeatsARecordOfTheSameFile) {
  const std::string lines = record_line("AO-0000001") + record_line("AO-0000001");
  EXPECT_EQ(run_import(lines), "1 accepted, 0 known, 0 recorded, 0 held; 2 DUPLICATE_NUMBER number");
  EXPECT_EQ(run_import(lines), "1 accepted, 1 known, 0 recorded, 0 held; 2 DUPLICATE_NUMBER number");
}

TEST_F(ImportOfRecordings, SignsForTheSideThatIsNotConnected) {
  const std::string cause = R"(,"cause":"broken seals")";
  export_from_botswana("BW-0000001", "AO");
  EXPECT_EQ(run_import(line_of("cert.arrive", "BW-0000001") + line_of("receipt.refuse", "BW-0000001", cause), "BW"),
            "2 accepted, 0 known, 0 recorded, 0 held");
  EXPECT_EQ(run_import(record_line("AO-0000001") + line_of("receipt.refuse", "AO-0000001", cause) +
                       line_of("tech.issue", "AO-0000001", R"(,"tech":"IN-T000001")" + cause) +
                       line_of("tech.close", "AO-0000001")),
            "4 accepted, 0 known, 0 recorded, 0 held");
  EXPECT_EQ(certificates(), "AO-0000001-IN RETURNED AO 10.00 0.00\nBW-0000001 REFUSED BW 10.00 0.00\n");
}

TEST_F(ImportOfRecordings, OneRegisterConfirmsIssuedCertificatesAndRecordsPrintedOnes) {
  export_from_botswana("BW-0000001", "IN");
  const std::string text = import_register(
      "BW-0000001,,10.00,100.00,1,,,\n"
      "AO-0000001,2007-01-05,20.00,900.00,2,710231,\"Angola, Namibia\",IN-TRADER-01\n"
      "BW-0000002,2007-01-05,10.00,100.00,1,710231,BW,IN-TRADER-01\n"
      "AO-0000002,2007-01-05,5.00,900.00,1,710231,,IN-TRADER-01\n");
  EXPECT_EQ(run_import(import_register("BW-0000001,no date,10.00,100.00,1,,,\n")),
            "0 accepted, 0 known, 0 recorded, 0 held; 2 BAD_DATES issue_date")
      << "a cell that cannot be compared";
  const std::string failures = "; 4 UNKNOWN_CERTIFICATE number; 5 BAD_REQUEST origin";
  EXPECT_EQ(run_import(text), "2 accepted, 0 known, 1 recorded, 0 held" + failures);
  EXPECT_EQ(run_import(text), "2 accepted, 2 known, 0 recorded, 0 held" + failures);
  EXPECT_EQ(certificates(), "AO-0000001-IN CONFIRMED AO+NA 20.00 20.00\nBW-0000001 CONFIRMED BW 10.00 10.00\n");
}

TEST_F(ImportOfRecordings, MissingColumnsMatterOnlyUntilTheCertificateIsRecorded) {
  const std::string text = "Certificate no,Carats\nAO-0000001,10.00\n";
  EXPECT_EQ(run_import(text), "0 accepted, 0 known, 0 recorded, 0 held; 2 BAD_REQUEST issue_date");
  ASSERT_EQ(run_import(record_line("AO-0000001")), "1 accepted, 0 known, 0 recorded, 0 held");
  EXPECT_EQ(run_import(text), "1 accepted, 0 known, 0 recorded, 0 held");
  EXPECT_EQ(certificates(), "AO-0000001-IN CONFIRMED AO 10.00 10.00\n");
}

TEST_F(ImportOfRecordings, NeverConfirmsARecordThatIsOnHold) {
  const std::string row = "AO-0000001,2007-01-05,10.00,100.00,1,710231,AO,";
  ASSERT_EQ(run_import(import_register(row + "BW-TRADER-01\n"), "BW"), "1 accepted, 0 known, 1 recorded, 0 held");
  const std::string text = import_register(row + "IN-TRADER-01\n");
  EXPECT_EQ(run_import(text, "IN", "week"), "0 accepted, 0 known, 1 recorded, 1 held; 2 WRONG_STATE ");
  std::ostringstream check;
  print_check(as_check(report_), check);
  EXPECT_THAT(check.str(), ::testing::StartsWith("0 rows can be sent in full\n1 row will record the printed"));
  EXPECT_THAT(report_.differing.at(0).message.text(),
              ::testing::HasSubstr("as AO-0000001-IN, which starts on hold (another"));
  EXPECT_EQ(run_import(text, "IN", "week"), "0 accepted, 0 known, 0 recorded, 1 held; 2 WRONG_STATE ");
  EXPECT_THAT(
      report_.differing.at(0).message.text(),
      ::testing::StartsWith("the record AO-0000001-IN is on hold (another certificate with this number has been "
                            "presented), so the import does not confirm its receipt."));
  EXPECT_EQ(report_.exit_code(), ExitCode::kVerdictsDiffer);
  EXPECT_EQ(certificates(), "AO-0000001-BW CONFIRMED AO 10.00 10.00\nAO-0000001-IN HELD AO 10.00 0.00\n");
}

TEST_F(ImportOfRecordings, ReleasesAnOfficersHoldOnlyOnRequestWhateverTheJournalHas) {
  export_from_botswana("BW-0000001", "IN");
  run_import(record_line("AO-0000001"));
  const std::string text = "Certificate no,Carats,Cause\nBW-0000001,10.00,seen\nAO-0000001,10.00,seen\n";
  // The journal gets both receipts, but the ledger never does.
  const StateChanges before = ledger_.state;
  ledger_.verdicts_left = 0;
  ASSERT_EQ(run_import(text, "IN", "week"), "stopped");
  ledger_.state = before;
  ledger_.verdicts_left = std::numeric_limits<int>::max();
  for (const char* number : {"BW-0000001", "AO-0000001"}) {
    run_import(line_of("receipt.hold", number, R"(,"cause":"may be synthetic")"));
    for (const char* expect : {"", R"(,"expect":"accepted")", R"(,"expect":"refused")"})
      EXPECT_EQ(run_import(line_of("receipt.confirm", number, expect)), "0 accepted, 0 known, 0 recorded, 0 held; 1  ");
  }
  EXPECT_EQ(run_import(text, "IN", "week"), "0 accepted, 0 known, 0 recorded, 1 held; 2  ; 3 WRONG_STATE ");
  for (const LineResult& row : report_.differing) EXPECT_THAT(row.text(), ::testing::EndsWith("--despite held."));
  EXPECT_EQ(certificates(), "AO-0000001-IN HELD AO 10.00 0.00\nBW-0000001 HELD BW 10.00 0.00\n");
  despite_ = {"held"};
  EXPECT_EQ(run_import(text, "IN", "week"), "2 accepted, 0 known, 0 recorded, 0 held");
}

TEST_F(ImportOfRecordings, ItsOwnAcknowledgementIsNoOfficersHold) {
  for (const std::string prefix : {"BW", "AO"}) {
    const auto row = [&](const char* serial, const char* carats) {
      return absl::StrCat("Certificate no,Carats\n", prefix, serial, ",", carats, "\n");
    };
    for (const char* serial : {"-0000001", "-0000002", "-0000003"})
      if (prefix == "BW")
        export_from_botswana(prefix + serial, "IN");
      else
        run_import(record_line(prefix + serial));
    ledger_.verdicts_left = 0;
    ASSERT_EQ(run_import(row("-0000001", "6.00"), "IN", "week"), "stopped");
    ledger_.verdicts_left = std::numeric_limits<int>::max();
    ASSERT_THAT(certificates(), ::testing::ContainsRegex(prefix + "-0000001(-IN)? HELD"));
    EXPECT_THAT(run_import(row("-0000001", "6.00"), "IN", "week"), ::testing::StartsWith("1 accepted"));

    // Both mistyped rows leave an acknowledgement, but an officer has held the goods of the second.
    run_import(line_of("receipt.hold", prefix + "-0000003", R"(,"cause":"may be synthetic")"));
    despite_ = {"held"};
    for (const char* serial : {"-0000002", "-0000003"})
      ASSERT_THAT(run_import(row(serial, "100.00"), "IN", "week"), ::testing::HasSubstr("EXCESS_OVER_TOLERANCE"));
    despite_.clear();
    EXPECT_THAT(run_import(row("-0000002", "10.00"), "IN", "corrected"), ::testing::StartsWith("1 accepted"));
    EXPECT_THAT(run_import(row("-0000003", "10.00"), "IN", "corrected"), ::testing::StartsWith("0 accepted"));
  }
}

TEST_F(ImportOfRecordings, ATradersOwnReportOfAShortageStopsTheReceipt) {
  export_from_botswana("BW-0000001", "IN");
  run_import(line_of("receipt.acknowledge", "BW-0000001", R"(,"carats":"6.00")"), "IN", "trader");
  const std::string text = "Certificate no,Carats\nBW-0000001,6.00\n";
  EXPECT_EQ(run_import(text, "IN", "week"), "0 accepted, 0 known, 0 recorded, 0 held; 2  ");
  despite_ = {"held"};
  EXPECT_EQ(run_import(text, "IN", "week"), "1 accepted, 0 known, 0 recorded, 0 held");
}

TEST_F(ImportOfRecordings, RecordsAReportedNumberButConfirmsItOnlyOnRequest) {
  run_import(line_of("incident.report", "AO-0000001", R"(,"kind":"FORGED_CERTIFICATE")"), "BW");
  const std::string text = import_register("AO-0000001,2007-01-05,10.00,100.00,1,710231,AO,IN-TRADER-01\n");
  EXPECT_EQ(run_import(text, "IN", "week"), "0 accepted, 0 known, 1 recorded, 0 held; 2  ");
  EXPECT_EQ(run_import(text, "IN", "week"), "0 accepted, 0 known, 0 recorded, 0 held; 2  ");
  despite_ = {"number_reported"};
  EXPECT_EQ(run_import(text, "IN", "week"), "1 accepted, 0 known, 0 recorded, 0 held");
}

TEST_F(ImportOfRecordings, AnExpectationSwitchesNoComparisonOff) {
  export_from_botswana("BW-0000001", "IN");
  for (const std::string expect : {"accepted", "refused"})
    run_import(line_of("receipt.confirm", "BW-0000001", R"(,"exporter":"AO","expect":")" + expect + "\""));
  EXPECT_EQ(certificates(), "BW-0000001 SHIPPED BW 10.00 0.00\n");
}

TEST_F(ImportOfRecordings, DatesAReceiptByTheOfficesDayAndRecognizesItLater) {
  v1::NetworkRecord network;
  ASSERT_TRUE(network.ParseFromString(ledger_.state.at("network")));
  network.mutable_parameters()->set_issue_date_slack_days(1);
  ledger_.state["network"] = network.SerializeAsString();
  const std::int32_t office_day = local_civil_day();
  // The goods leave earlier, because the rules never date a receipt before its shipment.
  ledger_.now = TimeMs{(office_day - 3) * kDayMs};
  export_from_botswana("BW-0000001", "IN");
  ledger_.now = TimeMs{(office_day - 1) * kDayMs};
  const std::string line = line_of("receipt.confirm", "BW-0000001");
  ASSERT_EQ(run_import(line, "IN", "week"), "1 accepted, 0 known, 0 recorded, 0 held");
  EXPECT_EQ(report_.to_json().at("new"), 1);
  v1::CertificateRecord record;
  ASSERT_TRUE(record.ParseFromString(ledger_.state.at("certificate/BW-0000001")));
  EXPECT_EQ(record.receipt_day(), office_day);
  ledger_.now.value += 5 * kDayMs;
  for (const char* journal : {"week", ""})
    EXPECT_EQ(run_import("\n" + line, "IN", journal), "1 accepted, 1 known, 0 recorded, 0 held");
  EXPECT_EQ(carried_over_, 1);
  EXPECT_EQ(report_.to_json().at("new"), 0);
}

TEST_F(ImportOfRecordings, DoesNotResumeTheRowsOfAnotherImporter) {
  const std::string text =
      "Certificate no,Date of issue,Carats,Value,Parcels,HS code,Origin,Cause\n"
      "AO-0000001,2007-01-05,10.00,100.00,1,710231,AO,no trader\n";
  EXPECT_EQ(run_import(text, "BW", "week"), "1 accepted, 0 known, 1 recorded, 0 held");
  EXPECT_EQ(run_import(text, "IN", "week"), "0 accepted, 0 known, 1 recorded, 1 held; 2 WRONG_STATE ");
  EXPECT_EQ(run_import(text, "BW", "week"), "1 accepted, 1 known, 0 recorded, 0 held");
}

TEST_F(ImportOfRecordings, ResumesARowAfterEachOfItsSteps) {
  std::string expected;
  for (const int steps : {0, 1, 2}) {
    const std::string number = absl::StrCat("AO-000000", steps + 1);
    const std::string text = import_register(number + ",2007-01-05,10.00,100.00,1,710231,mixed,IN-TRADER-01\n");
    ledger_.verdicts_left = steps;
    EXPECT_EQ(run_import(text, "IN", number), "stopped");
    ledger_.verdicts_left = std::numeric_limits<int>::max();
    EXPECT_THAT(run_import(text, "IN", number), ::testing::MatchesRegex("1 accepted, . known, 0 recorded, 0 held"));
    absl::StrAppend(&expected, number, "-IN CONFIRMED ? 10.00 10.00\n");
  }
  EXPECT_EQ(certificates(), expected);
}

TEST_F(ImportOfRecordings, ReportsARowThatContradictsItsRecordOrRepeatsAVoidedOne) {
  const auto text = [](const std::string& origin) {
    return import_register("AO-0000001,2007-01-05,10.00,100.00,1,710231," + origin + ",IN-TRADER-01\n");
  };
  ASSERT_EQ(run_import(text("AO"), "IN", "week"), "1 accepted, 0 known, 1 recorded, 0 held");
  EXPECT_EQ(run_import(text("AO/NA"), "IN", "week"),
            "0 accepted, 0 known, 0 recorded, 0 held; 2 DUPLICATE_NUMBER origin");
  ASSERT_EQ(run_import(line_of("cert.void_record", "AO-0000001", R"(,"cause":"wrong origin")")),
            "1 accepted, 0 known, 0 recorded, 0 held");
  EXPECT_EQ(run_import(text("AO")), "0 accepted, 0 known, 0 recorded, 0 held; 2 WRONG_STATE number");
  EXPECT_EQ(run_import(text("AO/NA"), "IN", "week"), "1 accepted, 0 known, 1 recorded, 0 held");
  EXPECT_EQ(certificates(), "AO-0000001-IN VOIDED AO 10.00 0.00\nAO-0000001-IN2 CONFIRMED AO+NA 10.00 10.00\n");
}

TEST_F(ImportOfRecordings, RecordsOnlyWhatAnExporterIssuedBeforeItConnected) {
  connect_angola();
  EXPECT_EQ(run_import(import_register("AO-0000001,2007-01-07,10.00,100.00,1,710231,AO,IN-TRADER-01\n"
                                       "AO-0000002,2007-01-08,10.00,100.00,1,710231,AO,IN-TRADER-01\n")),
            "1 accepted, 0 known, 1 recorded, 0 held; 3 UNKNOWN_CERTIFICATE number");
}

TEST_F(ImportOfRecordings, RecordsImportConfirmationsFromARegisterOfExports) {
  export_from_botswana("BW-0000001", "AO");
  export_from_botswana("BW-0000002", "AO");
  const std::string text = "Certificate no,Carats,Date of receipt\nBW-0000001,9.00,2007-01-10\nBW-0000002,10.00,\n";
  EXPECT_EQ(run_import(text, "BW"), "1 accepted, 0 known, 0 recorded, 0 held");
  EXPECT_EQ(run_import(text, "BW"), "1 accepted, 1 known, 0 recorded, 0 held");
  EXPECT_EQ(certificates(), "BW-0000001 CONFIRMED_SHORT BW 10.00 9.00\nBW-0000002 SHIPPED BW 10.00 0.00\n");
}

TEST_F(ImportOfRecordings, LeavesOutARowThatAnEarlierRowStopsUnlessItsConcernIsNamed) {
  export_from_botswana("BW-0000001", "IN");
  const std::string lines = line_of("cert.arrive", "BW-0000001") +
                            line_of("cert.second_paper", "BW-0000001", R"(,"found":"in the post")") +
                            line_of("receipt.confirm", "BW-0000001");
  despite_ = {"contested"};
  EXPECT_EQ(run_import(lines, "IN", "week"), "2 accepted, 0 known, 0 recorded, 0 held; 3  ");
  EXPECT_EQ(report_.exit_code(), ExitCode::kVerdictsDiffer);
  EXPECT_EQ(report_.acknowledgements, 0);
  const boost::json::object json = report_.to_json();
  EXPECT_EQ(json.at("stopped"), 1);
  EXPECT_EQ(json.at("differing").at(0).at("stops"), boost::json::array{"duplicate_reported"});
  EXPECT_EQ(json.at("concerns").at(0).at("line"), 3);
  EXPECT_EQ(certificates(), "BW-0000001 ARRIVED BW 10.00 0.00\n");

  despite_ = {"duplicate_reported"};
  EXPECT_EQ(run_import(lines, "IN", "week"), "3 accepted, 2 known, 0 recorded, 0 held");
  std::ostringstream text;
  report_.print(text);
  EXPECT_THAT(text.str(), ::testing::ContainsRegex("Check the goods of these rows:.*STOP: .*in the post"));
  EXPECT_EQ(certificates(), "BW-0000001 CONFIRMED BW 10.00 10.00\n");
}

TEST_F(ImportOfRecordings, ReportsAStoppedRowAsRefusedOrKnownIfTheRulesRefuseIt) {
  const std::string found = R"(,"found":"in the post")";
  export_from_botswana("BW-0000001", "IN");
  export_from_botswana("BW-0000002", "IN");
  ASSERT_EQ(run_import(line_of("receipt.confirm", "BW-0000001") + line_of("cert.second_paper", "BW-0000001", found) +
                       line_of("cert.second_paper", "BW-0000002", found)),
            "3 accepted, 0 known, 0 recorded, 0 held");
  const StateChanges before = ledger_.state;
  EXPECT_EQ(run_import(line_of("receipt.confirm", "BW-0000001") +
                       line_of("receipt.confirm", "BW-0000002", R"(,"carats":"20.00")")),
            "1 accepted, 1 known, 0 recorded, 0 held; 2 EXCESS_OVER_TOLERANCE carats");
  EXPECT_EQ(report_.stopped, 0);
  EXPECT_TRUE(ledger_.state == before);
}

TEST_F(ImportOfRecordings, ComparesEveryColumnOfARowWithAnIssuedOrRecordedCertificate) {
  struct Change {
    const char* cell;
    const char* changed;
    const char* difference;
  };
  const std::vector<Change> changes{
      {"2007-01-10", "2007-01-09", "issue_date (row: 2007-01-09; ledger: 2007-01-10)"},
      {"2007-02-20", "2007-02-21", "expiry_date (row: 2007-02-21; ledger: 2007-02-20)"},
      {"710231", "710221", "hs (row: 710221; ledger: 710231)"},
      {"Botswana", "Botswana; mixed", "origin (row: BW, unknown; ledger: BW)"},
      {"TRADER-01", "TRADER-02", "importer_trader (row: IN-TRADER-02; ledger: IN-TRADER-01)"},
      {"S2;S1", "S1", "seals (row: S1; ledger: S1, S2)"},
      {",10.00,", ",11.00,", "declared_carats (row: 11.00; ledger: 10.00)"},
      {",100.00,", ",101.00,", "declared_usd (row: 101.00; ledger: 100.00)"},
      {",1\n", ",2\n", "declared_parcels (row: 2; ledger: 1)"}};
  const std::string details =
      goods("10.00") + R"(,"issue_date":"2007-01-10","expiry_date":"2007-02-20","importer_trader":"IN-TRADER-01")";
  const std::string seals = R"(,"seals":["S1","S2"])";
  ASSERT_EQ(run_import(line_of("cert.issue", "BW-0000001",
                               details + R"(,"basis":"production","origin":"BW","importer":"IN")") +
                           line_of("cert.ship", "BW-0000001", seals),
                       "BW"),
            "2 accepted, 0 known, 0 recorded, 0 held");
  ASSERT_EQ(run_import(line_of("cert.record", "AO-0000001", details + seals + R"(,"origins":["BW"])")),
            "1 accepted, 0 known, 0 recorded, 0 held");
  const std::vector<std::string> keys{
      "number", "issue_date", "expiry_date", "hs",      "origin",          "importer_trader", "seals",
      "cause",  "carats",     "usd",         "parcels", "declared_carats", "declared_usd",    "declared_parcels"};
  registers::RegisterMap map;
  map.event = "receipt.confirm";
  for (const std::string& key : keys) map.columns.emplace_back(key, key);
  reading_.saved = [&](const std::string&) { return registers::SavedMaps{map, {}}; };
  for (const std::string number : {"BW-0000001", "AO-0000001"}) {
    const std::string text =
        absl::StrJoin(keys, ",") + "\n" + number +
        ",2007-01-10,2007-02-20,710231,Botswana,IN-TRADER-01,S2;S1,seen,9.00,90.00,1,10.00,100.00,1\n";
    // The second round finds the receipt in a journal and on the ledger.
    for (const char* known : {"0", "1"}) {
      for (const auto& [cell, changed, difference] : changes)
        // The console of release 0.4.0 sends only the record, whose rows no journal has.
        for (const bool has_only_record : {false, true}) {
          after_reading_ = [has_only_record](ImportFile& file) {
            if (has_only_record) file.lines.at(0).stated.clear();
          };
          ASSERT_THAT(run_import(absl::StrReplaceAll(text, {{cell, changed}}), "IN", has_only_record ? "" : number),
                      ::testing::StartsWith("0 accepted, 0 known"))
              << difference;
          EXPECT_THAT(report_.differing.at(0).message.text(),
                      ::testing::HasSubstr(absl::StrCat(" in ", difference, ". ")));
        }
      after_reading_ = nullptr;
      EXPECT_EQ(run_import(text, "IN", number), absl::StrCat("1 accepted, ", known, " known, 0 recorded, 0 held"));
    }
  }
}

TEST_F(ImportOfRecordings, ComparesTheRowsOfOtherEventsAndNamesWhatTheLedgerLacks) {
  export_from_botswana("BW-0000001", "IN");
  reading_.event = "cert.arrive";
  EXPECT_EQ(run_import("number,carats,seals\nBW-0000001,12.00,S1\n"),
            "0 accepted, 0 known, 0 recorded, 0 held; 2 BAD_REQUEST carats");
  EXPECT_EQ(run_import("number,carats,seals\nBW-0000001,10.00,S1\n"), "1 accepted, 0 known, 0 recorded, 0 held");
  EXPECT_EQ(report_.to_json().at("uncompared"), boost::json::parse(R"({"seals":1})"));
}

TEST_F(ImportOfRecordings, RejectsAReceiptThatNamesAnotherExporter) {
  export_from_botswana("BW-0000001", "IN");
  const std::string row = "Certificate no,Carats,Date of receipt,Exporting country\nBW-0000001,10.00,2007-01-10,";
  for (const std::string& text : {row + "AO\n", line_of("receipt.confirm", "BW-0000001", R"(,"exporter":"AO")")}) {
    ASSERT_THAT(run_import(text), ::testing::EndsWith("BAD_REQUEST exporter"));
    EXPECT_THAT(report_.differing.at(0).message.text(), ::testing::HasSubstr(" in exporter (row: AO; ledger: BW). "));
  }
  EXPECT_EQ(run_import(row + "BW\n"), "1 accepted, 0 known, 0 recorded, 0 held");
}

TEST_F(ImportOfRecordings, ComparesEmptiedCellsAndCancelledRowsWithAnIssuedCertificate) {
  const std::string text =
      "number,importer,origin,carats,usd,parcels,hs,basis,importer_trader,Cancelled\n"
      "BW-0000001,IN,BW,10.00,100.00,1,710231,production,IN-TRADER-01,no\n";
  ASSERT_EQ(run_import(text, "BW"), "1 accepted, 0 known, 0 recorded, 0 held");
  ASSERT_THAT(run_import(absl::StrReplaceAll(text, {{"IN-TRADER-01", ""}}), "BW"),
              ::testing::EndsWith("DUPLICATE_NUMBER number"));
  EXPECT_THAT(report_.differing.at(0).message.text(),
              ::testing::StartsWith("the row differs from your certificate BW-0000001 in importer_trader (row: none; "
                                    "ledger: IN-TRADER-01). Correct the row. If the certificate is wrong, void it"));

  const std::string cancelled = absl::StrReplaceAll(text, {{",no", ",yes"}});
  for (const ExitCode code : {ExitCode::kVerdictsDiffer, ExitCode::kOk}) {
    run_import(cancelled, "BW");
    EXPECT_EQ(report_.exit_code(), code);
    EXPECT_EQ(report_.to_json().at("comparison").at("changed"), 1);
    EXPECT_EQ(report_.to_json().at("doubts").at(0).at("doubt"), "cancelled_valid");
    despite_ = {"withdrawn"};
  }
  run_import(line_of("cert.void", "BW-0000001", R"(,"cause":"-")"), "BW");
  std::ostringstream review;
  print_signing_review(report_.review, review);
  EXPECT_THAT(review.str(), ::testing::HasSubstr("\"-\" (as text)"));
  run_import(cancelled, "BW");
  EXPECT_TRUE(report_.advice.lines.empty());
}

TEST(RegisterSummary, CountsTheColumnsThatADownloadAdds) {
  registers::SheetReading reading;
  reading.map.columns = {{"State (ledger)", ""}, {"Clerk", ""}, {"Seals (ledger)", ""}};
  std::ostringstream text;
  print_summary(reading, text);
  EXPECT_THAT(text.str(), ::testing::HasSubstr("Ignored columns: \"Clerk\", 2 marked \"(ledger)\""));
}

TEST(RegisterSummary, SaysThatTheRemarksOfWriteOffsArePublic) {
  const auto summary_with = [](const std::string& key) {
    registers::SheetReading reading;
    reading.kind = registers::SheetKind::kWriteOffs;
    reading.map.columns = {{"Notes", key}};
    std::ostringstream text;
    print_summary(reading, text);
    return text.str();
  };
  EXPECT_THAT(summary_with("cause"), ::testing::HasSubstr("on a public network anyone can"));
  EXPECT_THAT(summary_with(""), ::testing::Not(::testing::HasSubstr("remarks")));
}

TEST_F(ImportOfRecordings, NeverSkipsAChangedLineAsKnown) {
  const std::string record = record_line("AO-0000001", R"(,"unknown_origin":true)");
  const std::string receipt = line_of("receipt.confirm", "AO-0000001", R"(,"carats":"10.00","cause":"no trader")");
  const std::string issue =
      line_of("cert.issue", "IN-0000001",
              goods("4.00") + R"(,"basis":"reexport","importer":"AO","origins":["AO"],"unknown_origin":true,)"
                              R"("sources":[{"number":"AO-0000001","carats":"4.00"}])");
  ASSERT_EQ(run_import(record + receipt + issue, "IN", "week"), "3 accepted, 0 known, 0 recorded, 0 held");
  const auto refusal = [&](const std::string& line, const char* text, const char* changed) {
    EXPECT_THAT(run_import(absl::StrReplaceAll(line, {{text, changed}}), "IN", "week"),
                ::testing::StartsWith("0 accepted, 0 known"))
        << line << changed;
    return report_.differing.at(0).message.text();
  };
  for (const std::string& line : {record, issue})
    EXPECT_THAT(refusal(line, R"(,"unknown_origin":true)", ""),
                ::testing::HasSubstr("origin (row: AO; ledger: AO, unknown)"));
  EXPECT_THAT(refusal(receipt, "no trader", "no"), ::testing::HasSubstr("cause (row: no; ledger: no trader)"));
  refusal(receipt, "10.00", "0");
  refusal(record, R"("parcels":1)", R"("parcels":0)");

  after_reading_ = [](ImportFile& file) { file.lines.at(2).event->mutable_certificate_issue()->add_origins("NA"); };
  EXPECT_EQ(run_import(record + receipt + issue, "IN", "week"),
            "2 accepted, 2 known, 0 recorded, 0 held; 3 DUPLICATE_NUMBER number")
      << "the same file is now read differently";
}

TEST_F(ImportOfRecordings, ReviewHasEveryFieldOfEverySignedEventOfTheFirstRows) {
  std::string rows;
  for (const char* digit : {"1", "2", "3"})
    absl::StrAppend(&rows, "AO-000000", digit, ",2007-01-05,1", digit,
                    ".00,100.00,1,710231,Angola; mixed,IN-TRADER-01\n");
  ASSERT_EQ(run_import(import_register(rows)), "3 accepted, 0 known, 3 recorded, 0 held");
  const boost::json::object review = report_.review.to_json();
  EXPECT_EQ(review.at("next_line"), 4);
  const boost::json::array& events = review.at("events").as_array();
  ASSERT_EQ(events.size(), 6);
  for (const boost::json::value& event : events)
    for (const FieldHelp& field : fields_of(*event_kind_named(text_at(event.as_object(), "action"))->type))
      EXPECT_TRUE(event.at("fields").as_object().contains(field.name)) << field.name;
  EXPECT_EQ(events[0].at("marks").at("expiry_date"), "filled");
  EXPECT_EQ(events[2].at("marks"),
            boost::json::parse(R"({"number":"added","body":"filled","exporter":"filled","receipt_date":"today"})"));

  std::ostringstream text;
  print_signing_review(report_.review, text);
  for (const char* expected :
       {"cert.record for these 2 rows", "unknown_origin +yes\n", "body +IN-PORT \\[filled]\n",
        "3  AO-0000002 +12.00  710231 12.00 ct 100.00 USD", "left empty +seals, scan_digest",
        "receipt.acknowledge, which the import adds", "signed by +IN/IN-TRADER-01\n",
        "body: the office whose key signs", "receipt_date +2007-01-10 \\[today]", "--lines 4\\.\\."})
    EXPECT_THAT(text.str(), ::testing::ContainsRegex(expected));
}

TEST(AdmissionKeysOfRecorder, IncludeTheOfficeAndTraderThatOnlyARecordNames) {
  ImportFile file =
      registers::read_import(R"({"actor":"BW","action":"participant.admit","code":"IL"})"
                             "\n"
                             R"({"actor":"IL","action":"cert.record","number":"AO-0000001","body":"IL-PORT",)"
                             R"("importer_trader":"IL-TRADER-07"})",
                             {.format = registers::ImportFormat::kNdjson})
          .value();
  const test::TemporaryFolder folder;
  Wallet wallet(folder.path());
  ASSERT_EQ(generate_admission_keys(file, {}, wallet, false).value(), 1);
  const v1::ParticipantAdmit& admission = file.lines.at(0).event->participant_admit();
  EXPECT_THAT(admission.bodies(), ::testing::ElementsAre(::testing::Property(&v1::NamedKey::holder, "IL-PORT")));
  EXPECT_THAT(admission.traders(), ::testing::ElementsAre(::testing::Property(&v1::NamedKey::holder, "IL-TRADER-07")));
}

}  // namespace
}  // namespace kimberlite::cli
