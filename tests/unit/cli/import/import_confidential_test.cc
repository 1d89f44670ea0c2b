// Tests imports into a ledger in memory whose values are confidential.
#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <limits>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "cli/home/viewing_keys.h"
#include "cli/import/admission_keys.h"
#include "cli/import/earlier_versions.h"
#include "cli/import/importer.h"
#include "cli/import/line_completion.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/genesis_state.h"
#include "node/ledger/transaction.h"
#include "node/registers/assigned_ids.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/confidential/prices.h"
#include "tests/unit/cli/memory_backend.h"
#include "tests/world/confidential.h"
#include "tests/world/events.h"
#include "tests/world/keys.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::cli {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

/// Keeps every envelope that it receives, and can lose verdicts and return false records.
class WatchedBackend : public MemoryBackend {
 public:
  void send(SignedBytes envelope, std::string_view party) override {
    received.push_back(envelope.bytes);
    const auto [earlier, is_new] = verdicts_.try_emplace(envelope.id);
    if (is_new) {
      MemoryBackend::send(std::move(envelope), party);
      earlier->second = MemoryBackend::wait_for_results().front().verdict.value();
    }
    pending_.push_back({earlier->first, earlier->second});
    if (verdicts_left-- <= 0) pending_.back().verdict = fail(Reason::UNAVAILABLE, "node", "offline");
  }
  std::vector<SubmitResult> wait_for_results() override { return std::exchange(pending_, {}); }
  Result<std::optional<std::string>> record(const std::string& key, std::string_view /*party*/) override {
    ++requests;
    return lies.contains(key) ? lies.at(key) : get(key);
  }
  Result<RecordBatch> record_batch(std::span<const std::string> keys, std::string_view /*party*/) override {
    ++requests;
    RecordBatch batch;
    for (const std::string& key : keys) batch.emplace(key, lies.contains(key) ? lies.at(key) : get(key));
    return batch;
  }
  std::optional<StateChanges> records(const std::string& prefix, std::string_view /*party*/) override {
    ++requests;
    StateChanges found;
    for (const auto& [key, value] : state)
      if (key.starts_with(prefix)) found.emplace(key, value);
    return found;
  }
  [[nodiscard]] std::size_t distinct_envelopes() const { return verdicts_.size(); }

  std::vector<std::string> received;
  StateChanges lies;
  int requests = 0;  ///< round trips for records
  int verdicts_left = std::numeric_limits<int>::max();

 private:
  std::map<Digest, Verdict> verdicts_;
  std::vector<SubmitResult> pending_;
};

/// BW, IN and AE are connected, and AO is not.
class ConfidentialImports : public ::testing::Test {
 protected:
  ConfidentialImports() {
    ledger_.state = ledger::genesis_state(genesis_);
    ledger_.chain_id = genesis_.chain_id;
    ledger_.now.value += 9 * kDayMs;
  }

  static ImportFile parse(const std::string& text) {
    registers::ReadingOptions options;
    options.format = registers::ImportFormat::kNdjson;
    return registers::read_import(text, options).value();
  }

  /// Imports a file. Without `journal_name`, the journal is empty, as on another computer. Returns the counts and the
  /// failed lines.
  std::string run_import(const std::string& text, const std::string& journal_name = "") {
    ImportFile file = parse(text);
    const auto path = ImportJournal::path_of(folder_.path() / "imports", journal_name, file.digest, genesis_.chain_id);
    auto journal = journal_name.empty() ? ImportJournal::open_read_only(path, file.digest, genesis_.chain_id).value()
                                        : ImportJournal::open(path, file.digest, genesis_.chain_id).value();
    const ReviewTexts reviews(imported_reviews_folder(folder_.path()), false);
    EXPECT_TRUE(journal_name.empty() ||
                carry_over_accepted(journal, file, "", genesis_.chain_id, genesis_.genesis->rules(), reviews));
    registers::assign_ids(file, "", kNewestRulesVersion, true);
    ImportOptions options;
    EXPECT_TRUE(generate_admission_keys(file, options, wallet_, true));
    std::set<std::string> fetched;
    const PartyOpener open = [&](const std::string& party, const v1::ConfidentialValue& value) {
      seed_requests_ += fetched.insert(value.commitment()).second ? 1 : 0;
      return can_open_ ? test::keyring_of({party}, genesis_.chain_id).open(value) : std::nullopt;
    };
    const SeedFetcher fetch_seeds = [&](const std::string&, std::span<const v1::CertificateRecord> certificates) {
      ++seed_requests_;
      for (const v1::CertificateRecord& certificate : certificates)
        for (const v1::ConfidentialValue* value : values_of(certificate)) fetched.insert(value->commitment());
    };
    options.confidential = {open, fetch_seeds,
                            [this](const std::string& key) {
                              ++ledger_.requests;
                              return ledger_.get(key);
                            },
                            folder_.path()};
    // Each request takes a second, as on a distant link.
    options.now = [this] { return std::chrono::steady_clock::time_point(std::chrono::seconds(ledger_.requests)); };
    report_ = import_lines({genesis_, wallet_, ledger_, journal, ledger_.now, options}, file);
    if (report_.stopped_by) return std::string(reason_name(report_.stopped_by->reason));
    std::string result = absl::StrCat(report_.accepted, " accepted, ", report_.on_ledger + report_.resumed, " known");
    if (report_.confidential->unchecked_prices > 0)
      absl::StrAppend(&result, ", ", report_.confidential->unchecked_prices, " not compared");
    for (const LineResult& line : report_.differing)
      absl::StrAppend(&result, "; ", line.line, " ", line.reason, " ", line.field);
    return result;
  }

  template <typename Record>
  Record stored(const std::string& id) const {
    return ledger::Transaction(ledger_).find<Record>(id).value();
  }
  /// Returns the declared and the received dollars that the keyring opens.
  [[nodiscard]] std::string dollars(const std::string& number, const Keyring& keyring) const {
    auto certificate = stored<v1::CertificateRecord>(number);
    reveal_prices(certificate, keyring.opener());
    return format_hundredths(certificate.value_cents()) + " " + format_hundredths(certificate.received_value_cents());
  }
  [[nodiscard]] std::string dollars(const std::string& number, const std::string& party) const {
    return dollars(number, test::keyring_of({party}, genesis_.chain_id));
  }
  [[nodiscard]] std::string all_received() const {
    std::string all;
    for (const std::string& envelope : ledger_.received) all += envelope;
    return all;
  }

  static std::string row(const std::string& actor, const std::string& action, const std::string& fields) {
    return absl::StrCat(R"({"actor":")", actor, R"(","action":")", action, "\",", fields, "}\n");
  }
  static std::string step(const std::string& actor, const std::string& action, const std::string& more = "") {
    return row(actor, action, R"("number":"BW-0000001")" + more);
  }
  static std::string amounts(const std::string& usd, const std::string& line_usd = "") {
    return absl::StrCat(R"(,"carats":"10.00","usd":")", usd, R"(","hs":[{"hs":"710231","carats":"10.00","usd":")",
                        line_usd.empty() ? usd : line_usd, "\"}]");
  }
  static std::string issue(const std::string& figures, const std::string& importer = "IN") {
    return step("BW", "cert.issue",
                absl::StrCat(figures, R"(,"parcels":2,"basis":"production","origin":"BW","importer":")", importer,
                             R"(","exporter_trader":"BW-TRADER-01","importer_trader":")", importer, "-TRADER-01\""));
  }
  /// Returns the lines that issue a certificate and put it on hold, so that it can be corrected.
  static std::string held(const std::string& usd) {
    return issue(amounts(usd)) + step("BW", "cert.ship") +
           step("IN", "receipt.hold", R"(,"cause":"CARATS_ABOVE_DECLARED")");
  }
  static std::string trade(const std::string& usd) {
    return issue(amounts(usd)) + step("BW", "cert.ship") + step("IN", "receipt.confirm", R"(,"usd":")" + usd + "\"");
  }

  test::TemporaryFolder folder_;
  Wallet wallet_{folder_.path() / "keys"};
  GenesisDocument genesis_ = make_genesis();
  WatchedBackend ledger_;
  ImportReport report_;
  bool can_open_ = true;   ///< whether the import has the viewing keys, or a node that does
  int seed_requests_ = 0;  ///< round trips for seeds

 private:
  GenesisDocument make_genesis() {
    v1::Genesis genesis = test::new_genesis("kimberlite.example/confidential");
    for (const std::string code : {"AE", "BW", "IN"}) {
      const auto key = [&](const std::string& file) {
        return wallet_.find_or_create(code, file + ".key", true).value().key->public_key();
      };
      test::add_participant(genesis, code,
                            {key("root"), key("node"), key("body-" + test::default_office(code)),
                             key("trader-" + test::default_trader(code))})
          .add_receipt_policies()
          ->set_policy(v1::RECEIPT_POLICY_IMPORTER_THEN_AUTHORITY);
    }
    test::fill(*genesis.add_participants(),
               {{"code", "AO"}, {"name", "Angola"}, {"member_states", 1}, {"role", "producer"}, {"unconnected", true}});
    test::fill(*genesis.add_prefixes(), {{"prefix", "AO"}, {"participant", "AO"}});
    genesis.mutable_chair()->set_chair("BW");
    genesis.mutable_chair()->set_vice_chair("IN");
    genesis.mutable_parameters()->set_written_quorum(0);
    genesis.set_development(true);
    test::make_confidential(genesis);
    return test::document_of(genesis);
  }
};

TEST_F(ConfidentialImports, SendsNothingForAStoppedReceipt) {
  const std::string lines = issue(amounts("1234.56")) + step("BW", "cert.ship") +
                            step("AE", "cert.second_paper", R"(,"found":"in the post")") +
                            step("IN", "receipt.confirm");
  EXPECT_EQ(run_import(lines), "3 accepted, 0 known; 4  ");
  EXPECT_EQ(report_.stopped, 1);
  EXPECT_EQ(ledger_.received.size(), 3U);
}

TEST_F(ConfidentialImports, LaterLinesUseTheSeedsOfEarlierOnes) {
  can_open_ = false;
  EXPECT_EQ(run_import(held("100.00") + step("BW", "cert.correct", R"(,"usd":"20524.27","cause":"valued again")") +
                       row("IN", "correct.sign", R"("id":"BW-0000001-C1")") + step("IN", "receipt.confirm")),
            "6 accepted, 0 known");
  EXPECT_EQ(dollars("BW-0000001", "BW"), "20524.27 20524.27");
  EXPECT_EQ(dollars("BW-0000001", "IN"), "20524.27 20524.27");
  EXPECT_EQ(dollars("BW-0000001", "AE"), "0.00 0.00");
  const auto certificate = stored<v1::CertificateRecord>("BW-0000001");
  EXPECT_TRUE(is_same_value(certificate.received_values(0), certificate.declared_value()));
  EXPECT_EQ(report_.acknowledgements, 1U);
  EXPECT_FALSE(certificate.acknowledgement().seals_intact()) << "no row states anything about the seals";
  EXPECT_THAT(report_.confidential->dropped_prices, ::testing::IsEmpty());
}

TEST_F(ConfidentialImports, RepeatsTheDeclaredValueOfEachReceipt) {
  std::string exports;
  std::string receipts;
  const auto number = [](int index) { return absl::StrCat("BW-000000", index); };
  for (int index = 1; index <= 3; ++index) {
    const std::string lines = issue(amounts(absl::StrCat(index, ".00"))) + step("BW", "cert.ship");
    exports += absl::StrReplaceAll(lines, {{number(1), number(index)}});
    receipts += absl::StrReplaceAll(step("IN", "receipt.confirm"), {{number(1), number(index)}});
  }
  EXPECT_EQ(run_import(exports), "6 accepted, 0 known");
  EXPECT_EQ(run_import(receipts), "3 accepted, 0 known");
  for (int index = 1; index <= 3; ++index)
    EXPECT_EQ(dollars(number(index), "BW"), absl::StrCat(index, ".00 ", index, ".00"));
}

TEST_F(ConfidentialImports, RefusesBadAmountsWithTheReasonsOfTheRules) {
  const std::string replacement =
      row("BW", "cert.replace", R"("number":"BW-0000002","replaces":"BW-0000001","usd":"7")");
  EXPECT_EQ(run_import(issue(amounts("0.00")) + issue(amounts("5.00", "4.00")) +
                       step("IN", "receipt.confirm", R"(,"usd":"5.00","exporter":"BW")")),
            "0 accepted, 0 known; 1 BAD_AMOUNT usd; 2 HS_SUM_MISMATCH hs; 3 UNKNOWN_CERTIFICATE number");
  EXPECT_EQ(ledger_.received.size(), 0U);
  EXPECT_EQ(run_import(issue(amounts("5.00")) + step("BW", "cert.ship") +
                       step("BW", "cert.lost", R"(,"cause":"lost")") + replacement),
            "3 accepted, 0 known; 4 REPLACEMENT_DIFFERS usd");
}

TEST_F(ConfidentialImports, RemembersAnExpectedRefusalThatItFoundItself) {
  const std::string file = step("IN", "receipt.confirm",
                                R"(,"usd":"5.00","exporter":"BW","expect":"refused","reason":"UNKNOWN_CERTIFICATE")") +
                           issue(amounts("5.00")) + step("BW", "cert.ship");
  EXPECT_EQ(run_import(file, "a"), "2 accepted, 0 known");
  EXPECT_EQ(run_import(file, "a"), "2 accepted, 3 known");
  EXPECT_EQ(ledger_.received.size(), 2U);
}

TEST_F(ConfidentialImports, SendsTheSameEnvelopeAgainIfTheLedgerLacksIt) {
  const auto before = ledger_.state;
  const std::string file = issue(amounts("20524.27"));
  ASSERT_EQ(run_import(file, "a"), "1 accepted, 0 known");
  ledger_.state = before;
  EXPECT_EQ(run_import(file, "a"), "1 accepted, 0 known") << "the ledger overrules the journal";
  EXPECT_EQ(ledger_.received.at(0), ledger_.received.at(1));
}

TEST_F(ConfidentialImports, ResumesWithTheSeedOfAnUnansweredEnvelope) {
  can_open_ = false;
  const std::string file = issue(amounts("20524.27")) + step("BW", "cert.ship") + step("IN", "receipt.confirm");
  ledger_.verdicts_left = 0;
  EXPECT_EQ(run_import(file, "a"), "UNAVAILABLE");
  ledger_.verdicts_left = 100;
  // The ledger has the certificate, so it is neither sent again nor counted as new.
  EXPECT_EQ(run_import(file, "a"), "3 accepted, 1 known");
  EXPECT_EQ(ledger_.received.size(), ledger_.distinct_envelopes());
  EXPECT_EQ(dollars("BW-0000001", "IN"), "20524.27 20524.27");
  EXPECT_EQ(run_import(file, "a"), "3 accepted, 3 known");
  EXPECT_EQ(ledger_.distinct_envelopes(), 4U);
}

TEST_F(ConfidentialImports, ComparesALaterVersionOfTheFileByOpenedValues) {
  const std::string incident =
      row("IN", "incident.report", R"("number":"BW-0000009","kind":"FORGED_CERTIFICATE","usd":"3.00")");
  EXPECT_EQ(run_import(trade("20524.27") + incident, "a"), "4 accepted, 0 known");
  EXPECT_THAT(report_.confidential->dropped_prices, ::testing::ElementsAre(::testing::Pair("incident.report", 1U)));
  const std::size_t sent = ledger_.received.size();
  EXPECT_EQ(run_import(incident + trade("20524.27"), "a"), "4 accepted, 4 known");
  EXPECT_EQ(ledger_.received.size(), sent);
  EXPECT_EQ(run_import(incident + trade("20524.28"), "a"),
            "2 accepted, 2 known; 2 DUPLICATE_NUMBER number; 4 ALREADY_CONFIRMED number");
}

TEST_F(ConfidentialImports, ComparesWithTheLedgerOrStatesThatItCouldNot) {
  EXPECT_EQ(run_import(trade("20524.27")), "3 accepted, 0 known");
  EXPECT_EQ(run_import(trade("20524.27")), "3 accepted, 3 known");
  EXPECT_EQ(run_import(issue(amounts("20524.28"))), "0 accepted, 0 known; 1 DUPLICATE_NUMBER number");
  can_open_ = false;
  EXPECT_EQ(run_import(trade("20524.28")), "3 accepted, 3 known, 2 not compared");
}

TEST_F(ConfidentialImports, SignsACorrectionAndARecordOnlyOnceUnderVersion4) {
  auto network = stored<v1::NetworkRecord>("");
  network.mutable_rules()->set_number(4);
  network.mutable_rules()->set_before(4);
  ledger_.state["network"] = network.SerializeAsString();
  const auto record = [](const std::string& usd) {
    return row("IN", "cert.record",
               R"("number":"AO-0000001","parcels":1,"origins":["AO"],"issue_date":"2007-01-05",)"
               R"("importer_trader":"IN-TRADER-01")" +
                   amounts(usd));
  };
  const std::string correction = step("BW", "cert.correct", R"(,"usd":"6.00","cause":"valued again")");
  EXPECT_EQ(run_import(held("5.00") + correction + record("7.00")), "5 accepted, 0 known");
  EXPECT_EQ(run_import(correction + record("7.00")), "2 accepted, 2 known");
  EXPECT_EQ(ledger_.received.size(), 5U);
  EXPECT_EQ(run_import(record("8.00")), "0 accepted, 0 known; 1 DUPLICATE_NUMBER number");
  can_open_ = false;
  EXPECT_EQ(run_import(record("8.00")), "1 accepted, 1 known, 1 not compared");
}

TEST_F(ConfidentialImports, TellsCorrectionsApartByTheirPrice) {
  const auto correction = [](const std::string& usd, const std::string& serial) {
    return step("BW", "cert.correct", R"(,"cause":"valued again","usd":")" + usd + "\"") +
           row("IN", "correct.sign", R"("id":"BW-0000001-C)" + serial + "\"");
  };
  EXPECT_EQ(run_import(held("5.00") + correction("6.00", "1")), "5 accepted, 0 known");
  EXPECT_EQ(run_import(correction("7.00", "2")), "2 accepted, 0 known");
  EXPECT_EQ(run_import(correction("6.00", "1")), "2 accepted, 2 known");
  EXPECT_EQ(dollars("BW-0000001", "IN"), "7.00 0.00");
}

TEST_F(ConfidentialImports, EncryptsNoAmendmentForAnImporterThatOnlyTheNodeNames) {
  ASSERT_EQ(run_import(issue(amounts("5.00"))), "1 accepted, 0 known");
  auto certificate = stored<v1::CertificateRecord>("BW-0000001");
  certificate.set_importer("AE");
  ledger_.lies["certificate/BW-0000001"] = certificate.SerializeAsString();
  EXPECT_EQ(run_import(step("BW", "correct.certificate", R"(,"parcels":2,"cause":"counted again")")), "UNAVAILABLE");
  EXPECT_EQ(ledger_.received.size(), 1U);
}

TEST_F(ConfidentialImports, FillsNoOutdatedPriceIntoAGoodsLineWithoutDollars) {
  ASSERT_EQ(run_import(issue(amounts("5.00"))), "1 accepted, 0 known");
  const std::string outdated = ledger_.state.at("certificate/BW-0000001");
  const auto correction = [](const std::string& fields) {
    return step("BW", "correct.certificate", R"(,"cause":"mistyped",)" + fields);
  };
  ASSERT_EQ(run_import(correction(R"("usd":"6.00")")), "1 accepted, 0 known");
  ledger_.lies["certificate/BW-0000001"] = outdated;
  EXPECT_EQ(run_import(correction(R"("hs":[{"hs":"710221","carats":"0","usd":"0"}])")), "UNAVAILABLE");
}

TEST_F(ConfidentialImports, AssignsIdsThatDoNotDependOnThePrice) {
  const auto id_for = [](const std::string& usd, bool hides_prices) {
    const std::string text = step("IN", "receipt.supplement", R"(,"carats":"1.00","parcels":1,"usd":")" + usd + "\"");
    ImportFile file = parse(text);
    registers::assign_ids(file, "", kNewestRulesVersion, hides_prices);
    return file.lines.front().event->receipt_supplement().id();
  };
  EXPECT_EQ(id_for("1.00", true), id_for("2.00", true));
  EXPECT_NE(id_for("1.00", false), id_for("2.00", false));
}

TEST_F(ConfidentialImports, SendsNoPriceToANodeThatDeniesConfidentiality) {
  auto network = stored<v1::NetworkRecord>("");
  network.mutable_parameters()->clear_confidential_values();
  ledger_.lies["network"] = network.SerializeAsString();
  EXPECT_EQ(run_import(issue(amounts("5.00"))), "PROOF_INVALID");
  EXPECT_EQ(ledger_.received.size(), 0U);
}

TEST_F(ConfidentialImports, SendsNoPriceToANodeThatStatesRulesWithoutMergers) {
  auto network = stored<v1::NetworkRecord>("");
  network.mutable_rules()->set_number(1);
  ledger_.lies["network"] = network.SerializeAsString();
  EXPECT_EQ(run_import(issue(amounts("5.00"))), "PROOF_INVALID");
  EXPECT_EQ(ledger_.received.size(), 0U);
}

TEST_F(ConfidentialImports, SendsNoMotionWhoseEventHasAPrice) {
  const std::string fields = R"("id":"MO-1","closes":"2030-01-01T00:00:00Z","event":)"
                             R"({"action":"receipt.acknowledge","number":"BW-0000001","usd":"5.00"})";
  EXPECT_EQ(run_import(row("BW", "motion.open", fields)), "0 accepted, 0 known; 1 VALUE_NOT_ENCRYPTED event");
  EXPECT_EQ(ledger_.received.size(), 0U);
}

TEST_F(ConfidentialImports, SendsNoDigestOfATextThatCouldNeverBePublished) {
  EXPECT_THAT(run_import(row("IN", "review.comment", R"("id":"RV-1","text":"a\u3164b")")), HasSubstr(" text"));
  EXPECT_EQ(ledger_.received.size(), 0U);
}

TEST_F(ConfidentialImports, EncryptsToTheProvenViewingKey) {
  auto key = stored<v1::ViewingKeyRecord>("IN");
  key.set_public_key(test::viewing_key_of("AE").public_key());
  ledger_.lies["viewing-key/IN"] = key.SerializeAsString();
  EXPECT_EQ(run_import(issue(amounts("5.00"))), "1 accepted, 0 known");
  EXPECT_EQ(dollars("BW-0000001", "IN"), "5.00 0.00");
  EXPECT_EQ(dollars("BW-0000001", "AE"), "0.00 0.00");
}

TEST_F(ConfidentialImports, RegistersAViewingKeyForAnAdmittedParticipant) {
  const std::string admission =
      R"("code":"LR","name":"Liberia","member_states":1,"role":"both","decision":"Plenary","motion":"MO-1")";
  ASSERT_EQ(run_import(row("BW", "motion.open",
                           R"("id":"MO-1","closes":"2007-02-01T00:00:00Z","event":{)"
                           R"("action":"participant.admit",)" +
                               admission + "}") +
                       issue(amounts("5.00") + R"(,"expect":"refused")", "LR")),
            "1 accepted, 0 known");
  ledger_.now.value += 31 * kDayMs;
  const std::string file = row("BW", "motion.close", R"("id":"MO-1","result":"adopted")") +
                           row("BW", "participant.admit", admission) + issue(amounts("5.00"), "LR");
  EXPECT_EQ(run_import(file, "a"), "3 accepted, 0 known");
  EXPECT_EQ(report_.confidential->viewing_keys, 1U);
  Keyring keyring(genesis_.chain_id);
  ASSERT_TRUE(add_home_viewing_keys(keyring, home_viewing_keys(folder_.path()), "LR"));
  EXPECT_EQ(dollars("BW-0000001", keyring), "5.00 0.00");
  EXPECT_EQ(run_import(file, "a"), "3 accepted, 3 known");
  EXPECT_EQ(stored<v1::ViewingKeyRecord>("LR").serial(), 1U);
}

TEST_F(ConfidentialImports, SendsReviewTextsOnlyFromPublicationOn) {
  v1::ReviewRecord review;
  review.set_id("RV-1");
  review.set_participant("IN");
  review.set_leader("BW");
  review.set_state(v1::REVIEW_STATE_TEAM_NAMED);
  review.add_governments("AE");
  review.add_governments("AO");
  review.add_governments("ZA");
  ledger_.state["review/RV-1"] = review.SerializeAsString();
  const std::string report = R"("id":"RV-1","digest":")" + std::string(64, 'a') + "\"";
  const std::string texts = row("BW", "review.report",
                                report + R"(,"findings":[{"section":"IV","grade":"partly","text":"secret finding"}])") +
                            row("AE", "review.sign", report + R"(,"dissent":"secret dissent")") +
                            row("IN", "review.comment", R"("id":"RV-1","text":"secret comment")");
  const std::string publish = row("BW", "review.publish", R"("id":"RV-1")");
  EXPECT_EQ(run_import(texts + publish, "a"), "3 accepted, 0 known; 4 PERIOD_NOT_ENDED id");
  EXPECT_EQ(report_.confidential->hidden_texts, 3U);
  EXPECT_THAT(all_received(), Not(HasSubstr("secret")));

  review = stored<v1::ReviewRecord>("RV-1");
  review.add_signatures()->set_party("AO");
  review.add_signatures()->set_party("ZA");
  ledger_.state["review/RV-1"] = review.SerializeAsString();
  EXPECT_EQ(run_import("\n" + texts + publish, "a"), "4 accepted, 3 known");
  EXPECT_EQ(report_.confidential->disclosed_texts, 2U);
  EXPECT_EQ(run_import(texts + "\n" + publish, "a"), "4 accepted, 4 known");
  review = stored<v1::ReviewRecord>("RV-1");
  EXPECT_EQ(review.findings(0).text(), "secret finding");
  EXPECT_EQ(review.signatures(0).dissent(), "secret dissent");
  ASSERT_EQ(review.comments_size(), 2);
  EXPECT_EQ(review.comments(1).text(), "secret comment");
}

TEST_F(ConfidentialImports, TenTimesTheRowsTakeFewMoreRequests) {
  int next_number = 1'000'000;
  for (const int spacing : {1, 1'000}) {
    const auto requests_for = [&](int certificates) {
      std::string text;
      for (int index = 0; index < certificates; ++index, next_number += spacing)
        text += absl::StrReplaceAll(issue(amounts("100.00")) + step("BW", "cert.ship"),
                                    {{"BW-0000001", absl::StrCat("BW-", next_number)}});
      const int before = ledger_.requests;
      EXPECT_EQ(run_import(text), absl::StrCat(2 * certificates, " accepted, 0 known"));
      return ledger_.requests - before;
    };
    const int few = requests_for(10);
    EXPECT_LE(few, 30) << spacing;
    EXPECT_LE(requests_for(100), few + 20) << spacing;
  }
}

TEST_F(ConfidentialImports, RepeatedRowsTakeNoRoundTripEach) {
  constexpr int kRows = 60;
  const std::string record = row("IN", "cert.record",
                                 R"("number":"AO-0000001","parcels":1,"origins":["AO"],"issue_date":"2007-01-05",)"
                                 R"("importer_trader":"IN-TRADER-01")" +
                                     amounts("7.00"));
  const auto rows_like = [](const std::string& line) {
    std::string text;
    for (int index = 0; index < kRows; ++index)
      text += absl::StrReplaceAll(line, {{"-0000001", absl::StrCat("-", 1'000'000 + index)}});
    return text;
  };
  for (const std::string& line :
       {issue(amounts("100.00")), step("BW", "cert.ship"), step("IN", "receipt.confirm"), record}) {
    for (const int known : {0, kRows}) {
      ledger_.requests = seed_requests_ = 0;
      EXPECT_EQ(run_import(rows_like(line)), absl::StrCat(kRows, " accepted, ", known, " known")) << line;
      EXPECT_LE(seed_requests_, 2) << known << line;
      EXPECT_LT(ledger_.requests, kRows) << known << line;
    }
  }
}

TEST_F(ConfidentialImports, AReportOnANumberThatWasReadAheadConcernsItsRow) {
  std::string text;
  for (int number = 1'000'000; number < 1'000'040; ++number)
    text += absl::StrReplaceAll(issue(amounts(absl::StrCat(100 + (number % 100), ".00"))),
                                {{"BW-0000001", absl::StrCat("BW-", number)}});
  ASSERT_EQ(run_import(row("IN", "incident.report", R"("number":"BW-1000030","kind":"FORGED_CERTIFICATE")")),
            "1 accepted, 0 known");
  run_import(text);
  ASSERT_EQ(report_.advice.lines.size(), 1U);
  EXPECT_EQ(report_.advice.lines.front().subject, "BW-1000030");
  EXPECT_THAT(report_.advice.lines.front().concerns, Not(::testing::IsEmpty()));
}

}  // namespace
}  // namespace kimberlite::cli
