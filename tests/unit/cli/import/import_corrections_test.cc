// Tests that importing an old file after a correction repeats no mistake, and that a pending correction is not done.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "node/registers/assigned_ids.h"
#include "proto/rules_features.h"
#include "tests/unit/cli/import/recording_imports.h"

namespace kimberlite::cli {
namespace {

class ImportAfterCorrection : public ImportOfRecordings {
 protected:
  static constexpr const char* kExport = "BW-0000001";
  static constexpr const char* kPaper = "AO-0000001";

  void begin_corrections() {
    v1::NetworkRecord network;
    ASSERT_TRUE(network.ParseFromString(ledger_.state.at("network")));
    network.mutable_rules()->set_number(kNewestRulesVersion);
    ledger_.state["network"] = network.SerializeAsString();
  }
  void ship_with_corrections() {
    begin_corrections();
    export_from_botswana(kExport, "IN");
  }
  static std::string with_cause(const std::string& action, const std::string& number, const std::string& more = "") {
    return line_of(action, number, R"(,"cause":"a slip")" + more);
  }
  static std::string undo(const std::string& step) {
    return with_cause("correct.undo", kExport, R"(,"step":")" + step + "\"");
  }
  static std::string receipt(const std::string& carats) {
    return with_cause("receipt.confirm", kExport, R"(,"carats":")" + carats + "\"");
  }
  /// Returns the messages of the failed lines.
  std::string failures() const {
    std::string text;
    for (const LineResult& line : report_.differing) text += line.message.text();
    return text;
  }
  /// Expects that every line is sent and takes effect.
  void enter(const std::string& text, const std::string& party = "IN", const std::string& journal = "") {
    run_import(text, party, journal);
    EXPECT_FALSE(report_.stopped_by) << text;
    EXPECT_EQ(report_.accepted - report_.accepted_before, report_.lines) << text << failures();
  }
  /// Expects that the import changes nothing, and returns failures().
  std::string repeat(const std::string& text, const std::string& party = "IN", const std::string& journal = "") {
    const auto before = ledger_.state;
    EXPECT_NE(run_import(text, party, journal), "stopped");
    EXPECT_TRUE(ledger_.state == before) << text << certificates();
    return failures();
  }
};

TEST_F(ImportAfterCorrection, LeavesOutAnUndoneReceiptButSendsACorrectedRow) {
  ship_with_corrections();
  enter(receipt("8.00"), "IN", "arrivals");
  enter(with_cause("correct.receipt", kExport, R"(,"carats":"9.00")"));
  EXPECT_THAT(repeat(receipt("8.00")),
              testing::ContainsRegex("older than the correction BW-0000001-C1.*correct receipt BW-0000001"));
  enter(undo("receipt"));
  for (const char* journal : {"", "arrivals"})
    EXPECT_THAT(repeat(receipt("8.00"), "IN", journal), testing::HasSubstr("BW-0000001-C2 undid"));
  enter(receipt("10.00"));
  EXPECT_EQ(repeat(undo("receipt")), "");
  EXPECT_EQ(repeat(receipt("10.00")), "");
}

TEST_F(ImportAfterCorrection, DoesNotCountAnUndoneSupplementAgain) {
  ship_with_corrections();
  const std::string supplement =
      line_of("receipt.supplement", kExport, R"(,"id":"S-1","carats":"2.00","usd":"1.00","parcels":1)");
  enter(with_cause("receipt.confirm", kExport, R"(,"carats":"5.00","usd":"50.00")") + supplement);
  enter(undo("receipt") + receipt("5.00"));
  EXPECT_THAT(repeat(supplement), testing::HasSubstr("BW-0000001-C1 undid"));
}

TEST_F(ImportAfterCorrection, LeavesOutOtherUndoneSteps) {
  ship_with_corrections();
  enter(with_cause("receipt.refuse", kExport) + undo("refusal"));
  EXPECT_THAT(repeat(with_cause("receipt.refuse", kExport)), testing::HasSubstr("C1 undid"));
  enter(with_cause("correct.cancel", kExport), "BW");
  EXPECT_THAT(repeat(line_of("cert.ship", kExport), "BW"), testing::HasSubstr("C2 undid"));
  enter(undo("voiding"), "BW");
  EXPECT_THAT(repeat(line_of("cert.ship", kExport), "BW"), testing::HasSubstr("C2 undid"));
}

TEST_F(ImportAfterCorrection, SkipsAWholeFileWithItsOwnCorrections) {
  ship_with_corrections();
  const std::string file = receipt("8.00") + undo("receipt") + receipt("8.00") + undo("receipt") + receipt("10.00") +
                           record_line(kPaper) + with_cause("correct.certificate", kPaper, goods("9.00")) +
                           with_cause("correct.certificate", kPaper, goods("7.00"));
  enter(file, "IN", "all");
  for (const char* journal : {"", "all"}) {
    EXPECT_EQ(repeat(file, "IN", journal), "");
    EXPECT_EQ(report_.accepted_before, 8U);
  }
  enter(with_cause("correct.certificate", kPaper, goods("6.00")));
}

TEST_F(ImportAfterCorrection, DoesNotRecordAnAmendedOrCancelledCertificateAgain) {
  begin_corrections();
  const std::string sheet =
      "Certificate no,Date of issue,Carats,Value (USD),Parcels,HS code,Countries of origin,Importer\n"
      "AO-0000001,2007-01-05,10.00,100.00,1,710231,AO,IN-TRADER-01\n";
  enter(record_line(kPaper) + with_cause("correct.certificate", kPaper, R"(,"issue_date":"2007-01-06")"));
  EXPECT_THAT(repeat(sheet), testing::HasSubstr("`kimberlite correct certificate AO-0000001-IN --cause REASON`"));
  enter(with_cause("correct.cancel", kPaper));
  for (const std::string& file : {sheet, record_line(kPaper)})
    EXPECT_THAT(repeat(file), testing::HasSubstr("AO-0000001-IN-C1 undid or changed"));
  enter(record_line(kPaper, R"(,"seals":["S1"])"));
  EXPECT_EQ(repeat(with_cause("correct.cancel", kPaper)), "");
}

TEST_F(ImportAfterCorrection, ReportsTheCorrectedRowsOfARegister) {
  begin_corrections();
  const std::string sheet =
      "Certificate no,Date of issue,Carats,Value (USD),Parcels,HS code,Countries of origin,Importer\n"
      "AO-0000001,2007-01-05,10.00,100.00,1,710231,AO,IN-TRADER-01\n";
  enter(sheet, "IN", "register");
  enter(with_cause("correct.certificate", kPaper, R"(,"usd":"170.00")"));
  for (const char* journal : {"", "register"}) EXPECT_THAT(repeat(sheet, "IN", journal), testing::HasSubstr("IN-C1"));
  enter(with_cause("correct.certificate", kPaper, R"(,"usd":"100.00")") + with_cause("correct.cancel", kPaper));
  for (const char* journal : {"", "register"})
    EXPECT_THAT(repeat(sheet, "IN", journal), testing::HasSubstr("AO-0000001-IN had the same details and was voided"));
}

TEST_F(ImportAfterCorrection, ComparesLaterDeliveries) {
  ship_with_corrections();
  after_reading_ = [](ImportFile& file) { registers::assign_ids(file, "IN", kNewestRulesVersion); };
  const auto delivery = [](const std::string& carats, const std::string& more = "") {
    return line_of("receipt.supplement", kExport, R"(,"parcels":1,"usd":"1.00","carats":")" + carats + "\"" + more);
  };
  const std::string first = with_cause("receipt.confirm", kExport, R"(,"carats":"5.00","usd":"50.00")");
  const std::string dated = R"(,"receipt_date":"2007-01-10")";
  enter(first + delivery("1.00") + delivery("2.00", dated));
  EXPECT_EQ(repeat(first + delivery("1.00") + delivery("2.00", dated)), "");
  EXPECT_EQ(repeat(first), "") << "a register lists only the first delivery";
  EXPECT_THAT(repeat(receipt("4.00")), testing::HasSubstr("differs from the total received"));

  EXPECT_THAT(repeat(delivery("1.00") + delivery("1.50")), testing::HasSubstr("edit of your entry BW-0000001 (2.00"));
  EXPECT_THAT(repeat(delivery("1.90", dated)), testing::HasSubstr("edit of your entry BW-0000001 (2.00"));
  despite_ = {"possible_edit"};
  enter(delivery("1.90", dated));
  EXPECT_EQ(ledger_.refused, 0);
}

TEST_F(ImportAfterCorrection, RepeatsNoCorrectionOfALicenceOrNote) {
  begin_corrections();
  const auto line = [](const std::string& action, const std::string& id, const std::string& more) {
    return R"({"action":")" + action + R"(","id":")" + id + "\"," + more + "}\n";
  };
  const std::string revocation = line("licence.revoke", "BW-L-1", R"("cause":"closed")");
  const std::string corrections = line("correct.licence", "BW-L-1", R"("cause":"a slip","revive":true)") +
                                  line("correct.note", "BW-P-1", R"("cause":"a slip","carats":"8.00")");
  enter(line("licence.grant", "BW-L-1", R"("kind":"mine","holder":"BW-MINE","until_date":"2008-01-01")") +
            line("production.note", "BW-P-1", R"("licence":"BW-L-1","carats":"80.00","mined_date":"2007-01-09")") +
            revocation + corrections + line("correct.note", "BW-P-1", R"("cause":"a slip","carats":"9.00")"),
        "BW");
  EXPECT_THAT(repeat(revocation, "BW"), testing::HasSubstr("BW-L-1-L1 undid"));
  EXPECT_EQ(repeat(corrections, "BW"), "");
}

TEST_F(ImportAfterCorrection, DoesNotRepeatAWithdrawalOfVersion4) {
  export_from_botswana(kExport, "IN");
  enter(receipt("8.00") + with_cause("receipt.withdraw", kExport));
  enter(receipt("10.00"));
  EXPECT_EQ(report_.advice.lines.at(0).warnings.at(0).name, "receipt_withdrawn");
  begin_corrections();
  EXPECT_EQ(repeat(with_cause("receipt.withdraw", kExport)), "");
}

TEST_F(ImportAfterCorrection, AFurtherHoldDoesNotMakeAnEarlierOneTheFilesOwn) {
  ship_with_corrections();
  const StateChanges shipped = ledger_.state;
  const std::string file = with_cause("receipt.hold", kExport, R"(,"measured_carats":"10.00")") + receipt("10.00");
  for (const std::string& earlier :
       {with_cause("receipt.hold", kExport), line_of("receipt.acknowledge", kExport, R"(,"carats":"6.00")")}) {
    enter(earlier);
    EXPECT_EQ(run_import(file), "1 accepted, 0 known, 0 recorded, 0 held; 2  ") << earlier;
    EXPECT_THAT(failures(), ::testing::EndsWith("--despite held."));
    ledger_.state = shipped;
    enter(earlier + file);
    ledger_.state = shipped;
  }
  enter(line_of("receipt.acknowledge", kExport, R"(,"carats":"10.00")"));
  enter(file);
}

TEST_F(ImportAfterCorrection, ReportsACorrectionAsDoneOnlyAfterItsLastSignature) {
  ship_with_corrections();
  enter(with_cause("receipt.hold", kExport));
  const std::string proposal = with_cause("correct.certificate", kExport, goods("9.00"));
  const auto expect_unfinished = [&](const char* why) {
    EXPECT_EQ(report_.accepted, 0U);
    EXPECT_EQ(report_.to_json().at("not_in_effect"), 1);
    EXPECT_EQ(report_.exit_code(), ExitCode::kVerdictsDiffer);
    EXPECT_EQ(report_.advice.lines.at(0).warnings.back().name, why);
  };
  run_import(proposal, "BW", "proposals");
  expect_unfinished("pending");
  for (const char* journal : {"", "proposals"}) {
    repeat(proposal, "BW", journal);
    expect_unfinished("pending");
  }
  enter(R"({"action":"correct.reject","id":"BW-0000001-C1","cause":"we weighed 8 ct"})");
  repeat(proposal, "BW");
  expect_unfinished("not_applied");

  const std::string both = with_cause("correct.certificate", kExport, goods("8.00")) +
                           R"({"actor":"IN","action":"correct.sign","id":"BW-0000001-C2"})";
  enter(both, "BW");
  EXPECT_EQ(repeat(both, "BW"), "");
  EXPECT_EQ(report_.exit_code(), ExitCode::kOk);
}

}  // namespace
}  // namespace kimberlite::cli
