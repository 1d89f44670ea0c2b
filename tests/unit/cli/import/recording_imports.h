// A fixture that imports files into a ledger in memory, on which one participant is not connected.
#pragma once

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <functional>
#include <limits>
#include <string>
#include <string_view>
#include <vector>

#include "cli/import/earlier_versions.h"
#include "cli/import/import_check.h"
#include "cli/import/importer.h"
#include "cli/import/line_completion.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/genesis_state.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "tests/unit/cli/memory_backend.h"
#include "tests/world/events.h"
#include "tests/world/genesis.h"
#include "tests/world/keys.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::cli {

/// Applies each envelope, but loses the verdicts after the first `verdicts_left`.
class InterruptedBackend : public MemoryBackend {
 public:
  std::vector<SubmitResult> wait_for_results() override {
    std::vector<SubmitResult> results = MemoryBackend::wait_for_results();
    for (SubmitResult& result : results) {
      ++(result.verdict->refusal ? refused : accepted);
      if (verdicts_left-- <= 0) result.verdict = fail(Reason::UNAVAILABLE, "node", "offline");
    }
    return results;
  }

  int verdicts_left = std::numeric_limits<int>::max();
  int accepted = 0;
  int refused = 0;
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
      EXPECT_EQ(shape_fault(line, party, {"AO"}).has_value(), line.fault.has_value()) << line.number;
    if (after_reading_) after_reading_(file);
    if (journal_name.empty()) file.digest = sha256(std::to_string(++imports_));
    const auto path = ImportJournal::path_of(folder_.path() / "imports", journal_name, file.digest, genesis_.chain_id);
    auto journal = journal_name.empty() ? ImportJournal::open_read_only(path, file.digest, genesis_.chain_id).value()
                                        : ImportJournal::open(path, file.digest, genesis_.chain_id).value();
    if (!journal_name.empty())
      carried_over_ = carry_over_accepted(journal, file, party, genesis_.chain_id, reading_.rules_version)->events;
    report_ = import_lines({genesis_,
                            wallet_,
                            ledger_,
                            journal,
                            ledger_.now,
                            {.default_actor = party,
                             .despite = despite_,
                             .lookups = lookups_,
                             .late_cause = late_cause_,
                             .reviewed_rows = 2}},
                           file);
    if (report_.stopped_by) return "stopped";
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
  prepare::Lookups lookups_;
  std::function<std::string()> late_cause_;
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

}  // namespace kimberlite::cli
