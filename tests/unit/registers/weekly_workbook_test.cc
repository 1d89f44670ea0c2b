// Tests what an office needs from the reader to import one growing workbook again and again: remembered answers hide no
// new fact, and skipped rows can be compared with the ledger. The comparison itself is not covered.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/registers/assigned_ids.h"
#include "node/registers/process/reader_request.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"
#include "tests/unit/registers/office.h"

namespace kimberlite::registers::test {
namespace {

using ::testing::AllOf;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

const std::string kArrivals = "KPC No.,Date received,Carats\n";
const std::string kRemarks = "KPC No.,Carats,Remarks\nAO-0000001,1,Fee paid\nAO-0000002,2,";
const std::string kFirstArrival = "[receipt.confirm AO-0000001 1.00]\n";
const std::string kBothArrivals = kFirstArrival + "[receipt.confirm AO-0000002 2.00]\n";
const std::string kExports = "KPC No.,Date of issue,Destination,Carats,Value,Parcels,HS code,Seal No.,Date shipped\n";
const std::string kShipped = "BW-0000001,2026-12-01,IN,1,5,1,710231,S1,2026-12-02\n";
const std::string kUnshipped = "BW-0000002,2026-12-01,IN,2,5,1,710231,,\n";
const std::string kFirstIssue = "BW-0000001 IN 1.00ct $5.00 1 710231:1.00 of 2026-12-01\n";
const std::string kSecondIssue = "BW-0000002 IN 2.00ct $5.00 1 710231:2.00 of 2026-12-01\n";
const std::string kShipment = "[cert.ship BW-0000001 S1 2026-12-02]\n";

class WeeklyWorkbook : public ::testing::Test {
 protected:
  WeeklyWorkbook() { office_.options.rules_version = 5; }

  /// Returns the entries of the skipped rows, followed by the ids of the imported write-offs.
  std::vector<std::string> entries(const std::string& sheet) {
    office_.read(sheet);
    ImportFile file = office_.file();
    assign_ids(file, "BW", 5);
    std::vector<std::string> all;
    all.reserve(file.reading->skipped.size());
    for (const SkippedRow& row : file.reading->skipped) all.push_back(row.entry);
    for (const ImportLine& line : file.lines)
      if (line.action == "stock.write_off") all.push_back(text_at(event_to_json(*line.event), "id"));
    return all;
  }

  Office office_;
};

TEST_F(WeeklyWorkbook, AnEmptyDateIsNotTodayEvenIfTheWholeColumnIsEmpty) {
  for (const std::string& sheet :
       {kArrivals + "AO-0000001,,1\n", std::string("KPC No.,Seals,Date shipped\nBW-0000001,S1,\n"),
        kExports + "BW-0000001,,IN,1,5,1,710231,,\n", std::string("event,number,ship_date\ncert.ship,BW-0000001,\n"),
        std::string("KPC No.,Date received,Carats,problem\nAO-0000001,,1,wrong\n")}) {
    office_.options.despite = {};
    EXPECT_THAT(office_.read(sheet), HasSubstr(": empty_dates")) << sheet;
    EXPECT_TRUE(office_.file().reading->has_blocking_questions());
    office_.options.despite = {std::string(kEmptyDate)};
    EXPECT_THAT(office_.read(sheet), Not(HasSubstr("?"))) << sheet;
  }
  EXPECT_THAT(office_.read(kArrivals + "AO-0000001,,1\nAO-0000002,2026-12-01,2\n"), HasSubstr("?? empty"));
  EXPECT_EQ(Office().read("KPC No.,Carats\nAO-0000001,1\n"), kFirstArrival);
}

TEST_F(WeeklyWorkbook, OnlyTheAnswerTodayMakesAnEmptyDateToday) {
  const std::string sheet = kArrivals + "AO-0000001,,1\n";
  const auto after = [&](const std::string& answer) {
    office_.read(kArrivals + "AO-0000001,2026-12-01,1\n");
    office_.answer("empty", "Date received", answer);
    return office_.read(sheet);
  };
  EXPECT_EQ(after("above"), "! 2 receipt_date\n");
  EXPECT_EQ(after("skip"), "- 2 no_receipt\n");
  EXPECT_EQ(after("none"), kFirstArrival + "?? empty Date received: empty_dates\n");
  office_.options.despite = {std::string(kEmptyDate)};
  EXPECT_EQ(office_.read(sheet + "AO-0000002,2026-12-01,2\n"),
            kFirstArrival + "[receipt.confirm AO-0000002 2.00 2026-12-01]\n");
  office_.options.despite = {};
  EXPECT_EQ(after("today"), kFirstArrival);
  EXPECT_THAT(office_.file().notices, Contains(HasSubstr("are today's")));
}

TEST_F(WeeklyWorkbook, ALayoutNeverLendsItsEvent) {
  const std::string moved =
      "Date of issue,KPC No.,Destination,Carats,Value,Parcels,HS code,Seal No.,Date shipped\n"
      "2026-12-01,BW-0000001,IN,1,5,1,710231,S1,2026-12-02\n";
  office_.options.event = "cert.ship";
  EXPECT_EQ(office_.read(kExports + kShipped + kUnshipped), kShipment + "- 3 number\n");
  EXPECT_EQ(office_.read(moved), kShipment);
  EXPECT_TRUE(office_.file().reading->is_reviewed);
  office_.options.event = "";
  EXPECT_THAT(office_.read(moved), HasSubstr(kFirstIssue));
  EXPECT_FALSE(office_.file().reading->is_reviewed);
  EXPECT_THAT(office_.read(kExports + kShipped), HasSubstr(kFirstIssue));
  EXPECT_TRUE(office_.file().reading->is_reviewed);
}

TEST_F(WeeklyWorkbook, AnIgnoredColumnIsWatchedForAlarmingWords) {
  office_.read(kRemarks + "Hand carried\n");
  office_.answer("columns", "Remarks", "");
  EXPECT_EQ(office_.read(kRemarks + "Came by air\n"), kBothArrivals);
  for (const std::string remark :
       {"Detained - seal broken", "Goods detained by customs", "Cancelled", "EUR", "Impounded", "Not released",
        "Stopped at customs", "Seal broken", "Duplicate of line 4"})
    EXPECT_EQ(office_.read(kRemarks + remark),
              kFirstArrival + "?? status Remarks: " + remark + ": alarming_remark\n- 3 cancelled\n");
  office_.answer("status", "Remarks: Cancelled", "skip");
  office_.answer("status", "Remarks: Fee returned", "import");
  EXPECT_EQ(office_.read(kRemarks + "Cancelled"), kFirstArrival + "- 3 cancelled\n");
  EXPECT_THAT(entries(kRemarks + "Cancelled"), ElementsAre("AO-0000002"));
  EXPECT_EQ(office_.read(kRemarks + "Fee returned"), kBothArrivals);
  office_.options.despite = {std::string(kAlarmingRemark)};
  EXPECT_EQ(office_.read(kRemarks + "Detained"), kBothArrivals);
  EXPECT_EQ(office_.read(kRemarks + "Cancelled"), kFirstArrival + "- 3 cancelled\n");
}

TEST_F(WeeklyWorkbook, AnAnswerAboutNotesOrSheetsHidesNoNewAlarm) {
  const std::string sheet = "KPC No.,Carats\nAO-0000001,1\n";
  office_.read(sheet);
  office_.answer("notes", "No. 12 detained", "ignore");
  office_.answer("sheets", "*", "ignore");
  EXPECT_EQ(office_.read(sheet + "No. 12 detained,\n"), kFirstArrival + "- 3 note\n");
  EXPECT_THAT(office_.read(sheet + "No. 01 detained,\n"), HasSubstr("?? notes No. 01 detained"));
  EXPECT_THAT(office_.read(workbook_of(sheet + "#Detained\nSee file")), HasSubstr("?? sheets Detained"));
}

TEST_F(WeeklyWorkbook, ALegendOfColoursIsNeverIgnoredSilently) {
  const std::string sheet = "Red = cancelled\nKPC No.,Carats\nAO-0000001,1\n";
  office_.read(sheet);
  EXPECT_THAT(office_.file().reading->questions.at(0).text, HasSubstr("add a column \"Cancelled\""));
  office_.answer("notes", "Red = cancelled", "ignore");
  EXPECT_EQ(office_.read(sheet), kFirstArrival);
  EXPECT_THAT(office_.file().notices, Contains(HasSubstr("cannot see colours")));
}

TEST_F(WeeklyWorkbook, AQuestionWithOneAnswerIsANotice) {
  const std::string head = "KPC No.,Destination,Carats,Value,Parcels,HS code,Invoice\nBW-0000001,IN,1,5,1,710231,";
  EXPECT_THAT(office_.read(workbook_of(head + "INV/7\n#Notes\nSee file")), Not(HasSubstr("?")));
  EXPECT_THAT(office_.file().notices, ElementsAre(HasSubstr("\"Notes\""), HasSubstr("\"Invoice\"")));
  EXPECT_THAT(office_.read(head + "INV/8"), Not(HasSubstr("?")));
  EXPECT_THAT(office_.read(head + "INV/8 cancelled"), HasSubstr("?? columns Invoice"));
}

TEST_F(WeeklyWorkbook, ARegisterOfExportsIssuesAndShips) {
  const std::string sheet = kExports + kShipped + kUnshipped;
  EXPECT_EQ(office_.read(sheet), kFirstIssue + kShipment + kSecondIssue + "- 3 no_shipment\n");
  EXPECT_EQ(office_.file().reading->totals.events, 2);
  EXPECT_EQ(office_.file().reading->skipped.at(0).entry, "BW-0000002");
  EXPECT_EQ(office_.read(office_.failed({2, 3})), kFirstIssue + kShipment + kSecondIssue + "- 3 no_shipment\n");
  EXPECT_EQ(office_.read(kExports + "BW-0000001,2026-12-01,IN,1,5,1,710231,S1,2026-02-30\n"), "! 2 ship_date\n");
  EXPECT_EQ(office_.read(kExports + kShipped + kUnshipped + kShipped),
            "! 2 number\n" + kSecondIssue + "! 4 number\n- 3 no_shipment\n");
  EXPECT_THAT(
      office_.read(kExports + kShipped + "BW-0000001,,,2,6,,710221,S2,2026-12-02\nBW-0000001,,,3,7,,710210,S1,\n"),
      HasSubstr("[cert.ship BW-0000001 S1S2 2026-12-02]"));
  EXPECT_EQ(office_.read(kExports + kShipped + "BW-0000001,,,2,6,,710221,,2026-12-03\n"), "! 2 ship_date\n+ 2 3\n");
  office_.options.rules_version = kFirstRulesVersion;
  EXPECT_THAT(office_.read(sheet), HasSubstr(kShipment)) << "the version is unknown while the nodes are offline";
}

TEST_F(WeeklyWorkbook, ALayoutThatIgnoresTheShipmentOnlyIssues) {
  office_.read(kExports + kShipped);
  for (const char* column : {"Seal No.", "Date shipped"}) office_.answer("columns", column, "");
  EXPECT_EQ(office_.read(kExports + kShipped + kUnshipped), kFirstIssue + kSecondIssue);
  EXPECT_THAT(office_.file().notices, ElementsAre(HasSubstr("records no shipments")));
}

TEST_F(WeeklyWorkbook, TheOnlyDateOfAnExportIsAskedAbout) {
  office_.read(
      "KPC No.,Date of export,Destination,Carats,Value,Parcels,HS code\nBW-0000001,2026-12-01,IN,1,5,1,710231");
  EXPECT_THAT(office_.file().reading->questions.at(0).choices,
              ElementsAre("issue_date", "expiry_date", "ship_date", ""));
}

TEST_F(WeeklyWorkbook, AShipmentStaysAfterItsIssueAndSharesItsReason) {
  const std::string sheet =
      "KPC No.,Date of issue,Destination,Carats,Value,Parcels,HS code,Basis,Date shipped,Why entered late\n"
      "BW-0000002,2026-12-03,IN,2,5,1,710231,reexport,2026-12-04,outage\n"
      "BW-0000001,2026-12-01,IN,1,5,1,710231,reexport,2026-12-02,\n";
  office_.read(sheet);
  office_.answer("rows", "without sources", "allocate");
  EXPECT_EQ(office_.read(sheet), kFirstIssue + "[cert.ship BW-0000001 2026-12-02]\n" +
                                     "BW-0000002 IN 2.00ct $5.00 1 710231:2.00 of 2026-12-03\n"
                                     "[cert.ship BW-0000002 2026-12-04 outage]\n");
}

TEST_F(WeeklyWorkbook, AHubIsAskedForTheBasis) {
  const std::string head = "KPC No.,Destination,Carats,Value,Parcels,HS code,Origin\nBW-0000001,IN,1,5,1,710231,";
  EXPECT_THAT(Office().read(head + "Botswana"), Not(HasSubstr("?")));
  office_.lists_missing_fields = true;
  for (const char* origin : {"Angola", "Mixed"})
    EXPECT_THAT(office_.read(head + origin), EndsWith("?? default basis: missing_field\n"));
  office_.answer("default", "basis", "reexport");
  office_.read(head + "Angola");
  EXPECT_EQ(office_.file().lines.at(0).event->certificate_issue().basis(), v1::BASIS_REEXPORT);
}

TEST_F(WeeklyWorkbook, TheDefaultBasisOfAnotherLayoutIsNoSuggestion) {
  office_.read("KPC No.,Destination,Carats,Value,HS code,Origin\nBW-0000001,IN,1,5,710231,Botswana");
  office_.read("KPC No.,Destination,Carats,Value,Parcels,HS code,Origin\nBW-0000002,IN,1,5,1,710231,Angola");
  const auto& questions = office_.file().reading->questions;
  ASSERT_EQ(questions.size(), 1);
  EXPECT_EQ(questions.front().name, "basis");
  EXPECT_EQ(questions.front().suggested, std::nullopt);
}

TEST_F(WeeklyWorkbook, ASkippedRowNamesItsCertificateUnlessAnotherRowDoes) {
  const std::string sheet = workbook_of(kArrivals +
                                        "VOID AO-0000001,2026-12-01,1\n^AO-0000002,2026-12-01,2\nAO-0000003,,\n"
                                        "AO-0000004,,4\nAO-0000005,,\nAO-0000006,2026-12-01,6\n"
                                        "AO-0000005,2026-12-01,5\nCancelled certificates,,\nAO-0000007,2026-12-01,7");
  office_.read(sheet);
  office_.answer("empty", "Date received", "skip");
  office_.answer("notes", "Cancelled certificates", "skip_below");
  EXPECT_THAT(entries(sheet),
              ElementsAre("AO-0000001", "AO-0000002", "AO-0000003", "AO-0000004", "", "", "AO-0000007"));
}

TEST_F(WeeklyWorkbook, ACancelledWriteOffHasTheIdAfterThoseOfEqualRows) {
  const std::string head = "Date,Reason,Rough carats,Remarks,Cancelled\n";
  const std::string live = "2027-03-20,polished,1,,no\n";
  const std::vector<std::string> ids = entries(head + live + live);
  ASSERT_EQ(ids.size(), 2);
  EXPECT_THAT(entries(head + "2027-03-20,polished,1,cancelled by Ann,yes\n" + live), ElementsAre(ids[1], ids[0]));
  EXPECT_THAT(entries(head + "2027-03-20,unheard of,1,,yes\n" + live), ElementsAre("", ids[0]));
  EXPECT_THAT(office_.file().reading->questions, IsEmpty());
}

TEST_F(WeeklyWorkbook, TheConsoleGetsSecondEventsAndEntries) {
  const std::string request = "{\"file\":\"a.csv\",\"party\":\"BW\",\"rules\":5}\n";
  EXPECT_THAT(handle_reader_request(request + kExports + kShipped + "VOID " + kUnshipped),
              AllOf(HasSubstr(R"("follows":true,"register":true)"),
                    HasSubstr(R"("why":"cancelled","entry":"BW-0000002","number":"BW-0000002"})")));
  EXPECT_THAT(handle_reader_request(request + kArrivals + "VOID AO-0000001,2026-12-01,1\n"),
              HasSubstr(R"("why":"cancelled","entry":"AO-0000001"})"));
}

}  // namespace
}  // namespace kimberlite::registers::test
