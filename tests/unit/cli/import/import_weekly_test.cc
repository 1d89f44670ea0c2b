// Tests what a repeated import of a register signs. The ledger in memory has no tables, so weekly_import_test covers
// missing entries and possible edits.
#include <absl/strings/str_replace.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "node/ledger/transaction.h"
#include "tests/unit/cli/import/recording_imports.h"

namespace kimberlite::cli {
namespace {

/// The ledger's date is 2007-01-10, and on this network every earlier date is late.
class WeeklyImport : public ImportOfRecordings {
 protected:
  static std::string export_row(const std::string& number, const std::string& issued, const std::string& shipped,
                                const std::string& cause = "") {
    return absl::StrCat(number, ",", issued, ",", shipped, ",IN,BW,10.00,100.00,1,710231,IN-TRADER-01,", cause, "\n");
  }
  std::string import_exports(const std::string& rows) {
    return run_import(
        "Certificate no,Date of issue,Date shipped,Destination,Origin,Carats,Value (USD),Parcels,HS code,Importer,"
        "Why entered late\n" +
            rows,
        "BW");
  }
  std::string counts() const { return boost::json::serialize(report_.to_json().at("comparison")); }
  /// Returns the reasons of the certificate's issue and of its last step.
  std::string causes_of(const std::string& number) const {
    const auto record = ledger::Transaction(ledger_).find<v1::CertificateRecord>(number).value();
    return record.late_cause() + "|" + record.history().rbegin()->cause();
  }
};

TEST_F(WeeklyImport, AttachesTheReasonOnlyToLateEvents) {
  const std::string rows = export_row("BW-0000001", "2007-01-05", "2007-01-06") +
                           export_row("BW-0000002", "2007-01-09", "2007-01-10") +
                           export_row("BW-0000003", "2007-01-10", "2007-01-10");
  EXPECT_EQ(import_exports(rows),
            "1 accepted, 0 known, 0 recorded, 0 held; 2 BAD_DATES issue_date; 3 BAD_DATES issue_date");
  late_cause_ = [] { return "weekly"; };
  EXPECT_EQ(import_exports(rows), "3 accepted, 1 known, 0 recorded, 0 held");
  EXPECT_EQ(causes_of("BW-0000001"), "weekly|weekly");
  EXPECT_EQ(causes_of("BW-0000002"), "weekly|");
  EXPECT_EQ(causes_of("BW-0000003"), "|");
  EXPECT_EQ(ledger_.refused, 0);
}

TEST_F(WeeklyImport, NeverComparesAReasonThatIsFilledDown) {
  const auto rows = [](const std::string& cause) {
    return export_row("BW-0000001", "2007-01-05", "2007-01-06", cause) +
           export_row("BW-0000002", "2007-01-10", "2007-01-10", cause);
  };
  EXPECT_EQ(import_exports(rows("outage")), "2 accepted, 0 known, 0 recorded, 0 held");
  EXPECT_EQ(causes_of("BW-0000001"), "outage|outage");
  EXPECT_EQ(causes_of("BW-0000002"), "|");
  EXPECT_EQ(import_exports(rows("power cut")), "2 accepted, 2 known, 0 recorded, 0 held");
}

TEST_F(WeeklyImport, RecordsNoCertificateWhoseReceiptLacksItsReason) {
  const std::string sheet =
      "Certificate no,Date of issue,Date received,Carats,Value (USD),Parcels,HS code,Origin,Importer\n"
      "AO-0000001,2007-01-03,2007-01-05,10.00,100.00,1,710231,AO,IN-TRADER-01\n";
  EXPECT_EQ(run_import(sheet), "0 accepted, 0 known, 0 recorded, 0 held; 2 BAD_DATES receipt_date");
  late_cause_ = [] { return "weekly"; };
  EXPECT_EQ(run_import(sheet), "1 accepted, 0 known, 1 recorded, 0 held");
  EXPECT_EQ(causes_of("AO-0000001-IN"), "|weekly");
  const int sent = ledger_.accepted;
  EXPECT_EQ(run_import(sheet), "1 accepted, 1 known, 0 recorded, 0 held");
  EXPECT_EQ(ledger_.accepted, sent);
  EXPECT_EQ(ledger_.refused, 0);
}

TEST_F(WeeklyImport, NeverComparesTheReasonForAReceipt) {
  export_from_botswana("BW-0000001", "IN");
  const std::string row = "Certificate no,Date received,Carats,cause\nBW-0000001,2007-01-10,10.00,";
  ASSERT_EQ(run_import(row + "the trader is abroad\n"), "1 accepted, 0 known, 0 recorded, 0 held");
  EXPECT_EQ(run_import(row + "still in customs\n"), "1 accepted, 1 known, 0 recorded, 0 held");
}

TEST_F(WeeklyImport, ShipsOnlyARowThatAgreesWithItsCertificate) {
  ASSERT_EQ(import_exports(export_row("BW-0000001", "2007-01-10", "")), "1 accepted, 0 known, 0 recorded, 0 held");
  const std::string shipped = export_row("BW-0000001", "2007-01-10", "2007-01-10");
  EXPECT_EQ(import_exports(absl::StrReplaceAll(shipped, {{"10.00,", "11.00,"}})),
            "0 accepted, 0 known, 0 recorded, 0 held; 2 DUPLICATE_NUMBER number");
  EXPECT_EQ(counts(), R"({"new":0,"unchanged":0,"changed":1,"missing":null})");
  EXPECT_THAT(certificates(), testing::HasSubstr("ISSUED"));
  import_exports(shipped);
  EXPECT_EQ(counts(), R"({"new":1,"unchanged":0,"changed":0,"missing":null})");
  EXPECT_THAT(certificates(), testing::HasSubstr("SHIPPED"));
  EXPECT_EQ(ledger_.refused, 0);
}

TEST_F(WeeklyImport, SignsNoNewRowWhileTheTablesCannotShowWhetherItIsAnEdit) {
  const std::string first = export_row("BW-0000001", "2007-01-10", "2007-01-10");
  lookups_.stock = [](const std::string&) { return std::nullopt; };
  ASSERT_EQ(import_exports(first), "1 accepted, 0 known, 0 recorded, 0 held") << "a new file has no edits";
  const std::string rows = first + export_row("BW-0000002", "2007-01-10", "2007-01-10");
  EXPECT_EQ(import_exports(rows), "1 accepted, 1 known, 0 recorded, 0 held; 3 UNAVAILABLE ");
  despite_ = {"possible_edit"};
  EXPECT_EQ(import_exports(rows), "2 accepted, 1 known, 0 recorded, 0 held");
}

TEST_F(WeeklyImport, NamesALiveRowWhoseCertificateIsVoid) {
  const std::string row = export_row("BW-0000001", "2007-01-10", "");
  import_exports(row);
  run_import(line_of("cert.void", "BW-0000001", R"(,"cause":"spoilt")"), "BW");
  EXPECT_EQ(import_exports(row), "1 accepted, 1 known, 0 recorded, 0 held");
  EXPECT_EQ(report_.to_json().at("doubts").at(0).at("doubt"), "row_voided");
}

}  // namespace
}  // namespace kimberlite::cli
