// Tests imports into an in-memory ledger that moves from rules version 3 to the newest version.
#include <gtest/gtest.h>

#include <string>

#include "cli/import/admission_keys.h"
#include "cli/import/importer.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/genesis_state.h"
#include "proto/base/civil_time.h"
#include "proto/rules_features.h"
#include "tests/unit/cli/memory_backend.h"
#include "tests/world/genesis.h"
#include "tests/world/keys.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::cli {
namespace {

class ImportAcrossUpgrade : public ::testing::Test {
 protected:
  ImportAcrossUpgrade() : wallet_(folder_.path() / "keys"), genesis_(make_genesis()) {
    ledger_.state = ledger::genesis_state(genesis_);
    ledger_.chain_id = genesis_.chain_id;
  }

  void upgrade() {
    v1::NetworkRecord network;
    ASSERT_TRUE(network.ParseFromString(ledger_.state.at("network")));
    network.mutable_rules()->set_number(kNewestRulesVersion);
    ledger_.state["network"] = network.SerializeAsString();
  }

  /// Imports NDJSON with an empty journal, as another computer would. Returns the counts and the failed lines.
  std::string run_import(const std::string& text) {
    ImportFile file = registers::read_import(text, {.format = registers::ImportFormat::kNdjson}).value();
    file.digest = sha256(std::to_string(++imports_));
    EXPECT_TRUE(generate_admission_keys(file, {}, wallet_, true).has_value());
    auto journal = ImportJournal::open_read_only(folder_.path() / "none", file.digest, genesis_.chain_id).value();
    const ImportReport report = import_lines({genesis_, wallet_, ledger_, journal, ledger_.now, {}}, file);
    if (report.stopped_by) return report.stopped_by->to_string();
    std::string result = std::to_string(report.accepted) + " accepted, " + std::to_string(report.on_ledger) + " known";
    for (const LineResult& line : report.differing)
      result.append("; ").append(line.reason).append(" ").append(line.field);
    return result;
  }

  void issue_certificate() {
    ASSERT_EQ(run_import(R"({"actor":"BW","action":"cert.issue","number":"BW-0000001","importer":"IN",)"
                         R"("basis":"production","origin":"BW","carats":"10.00","usd":"100.00","parcels":1,)"
                         R"("hs":[{"hs":"710231","carats":"10.00","usd":"100.00"}],)"
                         R"("exporter_trader":"BW-TRADER-01","importer_trader":"IN-TRADER-01"})"),
              "1 accepted, 0 known");
  }

  [[nodiscard]] v1::CertificateRecord certificate() const {
    v1::CertificateRecord record;
    EXPECT_TRUE(record.ParseFromString(ledger_.state.at("certificate/BW-0000001")));
    return record;
  }

  void pass_days(int days) { ledger_.now.value += days * kDayMs; }

 private:
  GenesisDocument make_genesis() {
    v1::Genesis genesis = test::new_genesis("kimberlite.example/import");
    for (const std::string code : {"BW", "IN"}) {
      const auto key = [&](const std::string& file) {
        return wallet_.find_or_create(code, file + ".key", true).value().key->public_key();
      };
      test::add_participant(genesis, code,
                            {key("root"), key("node"), key("body-" + test::default_office(code)),
                             key("trader-" + test::default_trader(code))})
          .add_receipt_policies()
          ->set_policy(v1::RECEIPT_POLICY_IMPORTER_THEN_AUTHORITY);
    }
    genesis.mutable_chair()->set_chair("BW");
    genesis.mutable_chair()->set_vice_chair("IN");
    genesis.mutable_parameters()->set_written_quorum(0);
    genesis.set_development(true);
    genesis.set_rules(3);
    return test::document_of(genesis);
  }

  test::TemporaryFolder folder_;
  Wallet wallet_;
  GenesisDocument genesis_;
  MemoryBackend ledger_;
  int imports_ = 0;
};

std::string shipment_line(const std::string& more_fields = "") {
  return R"({"actor":"BW","action":"cert.ship","number":"BW-0000001")" + more_fields + "}\n";
}

std::string acknowledgement_line(const std::string& more_fields = "") {
  return R"({"actor":"IN","action":"receipt.acknowledge","number":"BW-0000001","seals_intact":true)" + more_fields +
         "}\n";
}

std::string receipt_line(const std::string& more_fields = "") {
  return R"({"actor":"IN","action":"receipt.confirm","number":"BW-0000001")" + more_fields + "}\n";
}

TEST_F(ImportAcrossUpgrade, CorrectsNoAcknowledgementWhateverTheLineExpects) {
  issue_certificate();
  ASSERT_EQ(run_import(shipment_line() + acknowledgement_line()), "2 accepted, 0 known");
  upgrade();
  EXPECT_EQ(run_import(shipment_line() + acknowledgement_line()), "2 accepted, 2 known");
  EXPECT_EQ(run_import(acknowledgement_line(R"(,"carats":"9.00")")),
            "0 accepted, 0 known; ALREADY_ACKNOWLEDGED number");
  EXPECT_EQ(run_import(acknowledgement_line(R"(,"carats":"9.00","expect":"accepted")")),
            "0 accepted, 0 known; ALREADY_ACKNOWLEDGED number");
  for (const std::string carats : {"", R"(,"carats":"9.00")"})
    EXPECT_EQ(run_import(acknowledgement_line(carats + R"(,"expect":"refused")")), "0 accepted, 0 known");
  EXPECT_EQ(run_import(acknowledgement_line(R"(,"expect":"accepted")")), "1 accepted, 1 known");
  EXPECT_EQ(certificate().earlier_acknowledgements_size(), 0);
}

TEST_F(ImportAcrossUpgrade, ReportsOrRecordsLateDates) {
  upgrade();
  issue_certificate();
  pass_days(10);
  EXPECT_EQ(run_import(shipment_line(R"(,"ship_date":"2007-01-02")")), "0 accepted, 0 known; BAD_DATES ship_date");
  const std::string lines = shipment_line(R"(,"ship_date":"2007-01-02","late_cause":"outage")") +
                            receipt_line(R"(,"receipt_date":"2007-01-04","late_cause":"outage")");
  EXPECT_EQ(run_import(lines), "2 accepted, 0 known");
  EXPECT_EQ(format_date(certificate().ship_day()), "2007-01-02");
  EXPECT_EQ(format_date(certificate().receipt_day()), "2007-01-04");
  EXPECT_EQ(run_import(lines), "2 accepted, 2 known");
  EXPECT_EQ(run_import(shipment_line(R"(,"ship_date":"2007-01-03","late_cause":"outage")")),
            "0 accepted, 0 known; WRONG_STATE number");
}

TEST_F(ImportAcrossUpgrade, RecognizesDatedLinesThatWereImportedWithoutTheirDates) {
  issue_certificate();
  ASSERT_EQ(run_import(shipment_line() + receipt_line()), "2 accepted, 0 known");
  upgrade();
  EXPECT_EQ(run_import(shipment_line(R"(,"ship_date":"2007-01-01")") + receipt_line(R"(,"receipt_date":"2007-01-01")")),
            "2 accepted, 2 known");
  EXPECT_EQ(certificate().earlier_acknowledgements_size(), 0);
}

TEST_F(ImportAcrossUpgrade, AdmitsParticipantsByMotionsFromBeforeAndAfterTheUpgrade) {
  const auto admission = [](const std::string& code) {
    return R"("action":"roll.admit","code":")" + code + R"(","prefix":")" + code +
           R"(","name":"Applicant","member_states":1,"role":"producer","decision":"written procedure","motion":"MO-)" +
           code + "\"}";
  };
  const auto motion = [&](const std::string& code) {
    return R"({"actor":"BW","action":"motion.open","id":"MO-)" + code +
           R"(","closes":"2007-01-31T00:00:00Z","event":{)" + admission(code) + "}";
  };
  EXPECT_EQ(run_import(motion("LR")), "1 accepted, 0 known");
  upgrade();
  EXPECT_EQ(run_import(motion("TR")), "1 accepted, 0 known");
  pass_days(31);
  for (const std::string code : {"LR", "TR"})
    EXPECT_EQ(run_import(R"({"actor":"BW","action":"motion.close","id":"MO-)" + code + R"(","result":"adopted"})" +
                         "\n" + R"({"actor":"BW",)" + admission(code)),
              "2 accepted, 0 known")
        << code;
}

}  // namespace
}  // namespace kimberlite::cli
