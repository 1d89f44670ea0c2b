// Tests imports of trade with a participant that is not connected, into a ledger in memory.
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <absl/strings/str_replace.h>
#include <functional>
#include <limits>
#include <sstream>
#include <string>
#include <vector>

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
#include "tests/unit/cli/memory_backend.h"
#include "tests/world/events.h"
#include "tests/world/keys.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::cli {
namespace {

/// Applies each envelope, but loses the verdicts after the first `verdicts_left`.
class InterruptedBackend : public MemoryBackend {
 public:
  std::vector<SubmitResult> wait_for_results() override {
    std::vector<SubmitResult> results = MemoryBackend::wait_for_results();
    for (SubmitResult& result : results)
      if (verdicts_left-- <= 0) result.verdict = fail(Reason::UNAVAILABLE, "node", "offline");
    return results;
  }

  int verdicts_left = std::numeric_limits<int>::max();
};

/// BW and IN are connected, and each has one office for exports and another for imports. AO is not connected.
class ImportOfRecordings : public ::testing::Test {
 protected:
  ImportOfRecordings() : wallet_(folder_.path() / "keys"), genesis_(make_genesis()) {
    ledger_.state = ledger::genesis_state(genesis_);
    ledger_.chain_id = genesis_.chain_id;
    ledger_.now.value += 9 * kDayMs;
  }

  /// Imports NDJSON or CSV for `party`. Without `journal_name`, the journal is empty, as on another computer. Returns
  /// the counts and the failed lines.
  std::string run_import(const std::string& text, const std::string& party = "IN",
                         const std::string& journal_name = "") {
    reading_.format = registers::format_of("", text);
    reading_.party = party;
    reading_.participants = participant_names(genesis_);
    reading_.rules_version = genesis_.genesis->rules();
    ImportFile file = registers::read_import(text, reading_).value();
    if (file.reading && file.reading->has_blocking_questions()) return file.reading->questions.front().text;
    for (const registers::ImportLine& line : file.lines)
      EXPECT_EQ(shape_fault(line, party).has_value(), line.fault.has_value()) << line.number;
    if (after_reading_) after_reading_(file);
    if (journal_name.empty()) file.digest = sha256(std::to_string(++imports_));
    const auto path = ImportJournal::path_of(folder_.path() / "imports", journal_name, file.digest, genesis_.chain_id);
    auto journal = journal_name.empty() ? ImportJournal::open_read_only(path, file.digest, genesis_.chain_id).value()
                                        : ImportJournal::open(path, file.digest, genesis_.chain_id).value();
    if (!journal_name.empty()) carried_over_ = carry_over_accepted(journal, file, party, genesis_.chain_id)->events;
    Importer importer(genesis_, wallet_, ledger_, [](const std::string&) { return std::nullopt; }, journal, ledger_.now,
                      {.default_actor = party, .despite = despite_, .reviewed_rows = 2});
    report_ = importer.run(file, [](std::uint64_t) {});
    if (importer.stopped_by()) return "stopped";
    std::string result = absl::StrCat(report_.accepted, " accepted, ", report_.on_ledger + report_.resumed, " known, ",
                                      report_.recorded, " recorded, ", report_.held, " held");
    for (const LineResult& line : report_.differing)
      absl::StrAppend(&result, "; ", line.line, " ", line.reason, " ", line.field);
    return result;
  }

  /// Returns one line for each certificate: its id, state, origins, weight and received weight.
  [[nodiscard]] std::string certificates() const {
    constexpr std::string_view kStatePrefix = "CERTIFICATE_STATE_";
    std::string all;
    for (const auto& [key, value] : ledger_.state) {
      v1::CertificateRecord record;
      if (!key.starts_with("certificate/") || !record.ParseFromString(value)) continue;
      absl::StrAppend(&all, record.number(), " ", v1::CertificateState_Name(record.state()).substr(kStatePrefix.size()),
                      " ", absl::StrJoin(record.origins(), "+"), record.unknown_origin() ? "?" : "", " ",
                      format_hundredths(record.weight_centicarats()), " ",
                      format_hundredths(record.received_centicarats()), "\n");
    }
    return all;
  }

  static std::string line_of(const std::string& action, const std::string& number, const std::string& more = "") {
    return R"({"action":")" + action + R"(","number":")" + number + "\"" + more + "}\n";
  }
  static std::string goods(const std::string& carats) {
    return R"(,"carats":")" + carats + R"(","usd":"100.00","parcels":1,"hs":[{"hs":"710231","carats":")" + carats +
           R"(","usd":"100.00"}])";
  }
  static std::string record_line(const std::string& number, const std::string& more = "") {
    return line_of(
        "cert.record", number,
        goods("10.00") + R"(,"origins":["AO"],"issue_date":"2007-01-05","importer_trader":"IN-TRADER-01")" + more);
  }
  /// Issues and ships ten carats that BW mined.
  void export_from_botswana(const std::string& number, const std::string& importer) {
    const std::string trader = importer == "IN" ? R"(,"importer_trader":"IN-TRADER-01")" : "";
    ASSERT_EQ(run_import(line_of("cert.issue", number,
                                 goods("10.00") + R"(,"basis":"production","origin":"BW","importer":")" + importer +
                                     R"(","exporter_trader":"BW-TRADER-01")" + trader) +
                             line_of("cert.ship", number),
                         "BW"),
              "2 accepted, 0 known, 0 recorded, 0 held");
  }
  /// Changes AO's record as its admission would.
  void connect_angola() {
    v1::ParticipantRecord record;
    ASSERT_TRUE(record.ParseFromString(ledger_.state.at("participant/AO")));
    record.set_unconnected(false);
    record.set_connected_ms(ledger_.now.value - 3 * kDayMs);
    ledger_.state["participant/AO"] = record.SerializeAsString();
  }

  InterruptedBackend ledger_;
  registers::ReadingOptions reading_;
  std::vector<std::string> despite_;
  std::function<void(ImportFile&)> after_reading_;
  ImportReport report_;
  std::uint64_t carried_over_ = 0;

 private:
  GenesisDocument make_genesis() {
    v1::Genesis genesis = test::new_genesis("kimberlite.example/recordings");
    for (const std::string code : {"BW", "IN"}) {
      const auto key = [&](const std::string& file) {
        return wallet_.find_or_create(code, file + ".key", true).value().key->public_key();
      };
      v1::GenesisParticipant& participant =
          test::add_participant(genesis, code,
                                {key("root"), key("node"), key("body-" + test::default_office(code)),
                                 key("trader-" + test::default_trader(code))});
      participant.add_receipt_policies()->set_policy(v1::RECEIPT_POLICY_IMPORTER_THEN_AUTHORITY);
      participant.mutable_bodies(0)->set_importing(false);
      test::fill(
          *participant.add_bodies(),
          {{"holder", code + "-PORT"}, {"public_key", key("body-" + code + "-PORT").hex()}, {"importing", true}});
    }
    test::fill(*genesis.add_participants(),
               {{"code", "AO"}, {"name", "Angola"}, {"member_states", 1}, {"role", "producer"}, {"unconnected", true}});
    test::fill(*genesis.add_prefixes(), {{"prefix", "AO"}, {"participant", "AO"}});
    genesis.mutable_chair()->set_chair("BW");
    genesis.mutable_chair()->set_vice_chair("IN");
    genesis.set_development(true);
    genesis.set_rules(4);
    return test::document_of(genesis);
  }

  test::TemporaryFolder folder_;
  Wallet wallet_;
  GenesisDocument genesis_;
  int imports_ = 0;
};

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
  EXPECT_EQ(carried_over_, 4);
  EXPECT_EQ(certificates(), expected);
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
  EXPECT_THAT(report_.differing.at(0).message, ::testing::HasSubstr("AO-0000003-IN, AO-0000003-IN2"));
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
  summarize_dry_run(report_).print(check);
  EXPECT_THAT(check.str(), ::testing::StartsWith("0 rows can be sent in full\n1 row will record the printed"));
  EXPECT_THAT(report_.differing.at(0).message, ::testing::HasSubstr("as AO-0000001-IN, which starts on hold (another"));
  EXPECT_EQ(run_import(text, "IN", "week"), "0 accepted, 0 known, 0 recorded, 1 held; 2 WRONG_STATE ");
  EXPECT_THAT(
      report_.differing.at(0).message,
      ::testing::StartsWith("the record AO-0000001-IN is on hold (another certificate with this number has been "
                            "presented), so the import does not confirm its receipt."));
  EXPECT_EQ(report_.exit_code({}), ExitCode::kVerdictsDiffer);
  EXPECT_EQ(certificates(), "AO-0000001-BW CONFIRMED AO 10.00 10.00\nAO-0000001-IN HELD AO 10.00 0.00\n");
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
  EXPECT_EQ(report_.exit_code({}), ExitCode::kVerdictsDiffer);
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
          EXPECT_THAT(report_.differing.at(0).message, ::testing::HasSubstr(absl::StrCat(" in ", difference, ". ")));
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
    EXPECT_THAT(report_.differing.at(0).message, ::testing::HasSubstr(" in exporter (row: AO; ledger: BW). "));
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
  EXPECT_THAT(report_.differing.at(0).message,
              ::testing::StartsWith("the row differs from your certificate BW-0000001 in importer_trader (row: none; "
                                    "ledger: IN-TRADER-01). Correct the row. If the certificate is wrong, void it"));

  const std::string cancelled = absl::StrReplaceAll(text, {{",no", ",yes"}});
  ASSERT_EQ(run_import(cancelled, "BW"), "0 accepted, 0 known, 0 recorded, 0 held");
  EXPECT_EQ(report_.to_json().at("doubts").at(0).at("doubt"), "cancelled_valid");
  run_import(line_of("cert.void", "BW-0000001", R"(,"cause":"-")"), "BW");
  std::ostringstream review;
  print_signing_review(report_.review, review);
  EXPECT_THAT(review.str(), ::testing::HasSubstr("\"-\" (as text)"));
  run_import(cancelled, "BW");
  EXPECT_TRUE(report_.advice.lines.empty());
}

TEST(RegisterSummary, CountsTheColumnsThatADownloadAdds) {
  ImportFile file;
  file.reading.emplace().map.columns = {{"State (ledger)", ""}, {"Clerk", ""}, {"Seals (ledger)", ""}};
  std::ostringstream text;
  print_summary(file, text);
  EXPECT_THAT(text.str(), ::testing::HasSubstr("Ignored columns: \"Clerk\", 2 marked \"(ledger)\""));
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
    return report_.differing.at(0).message;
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
