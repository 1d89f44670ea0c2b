// Tests `kimberlite verify --tiles` and fork files. A folder with a node's paths plays a node that can lie. The cluster
// tests cover real nodes and their access rules.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "cli/home/files.h"
#include "cli/nodes/proven_records.h"
#include "cli/run.h"
#include "kimberlite/v1/genesis.pb.h"
#include "node/facts/concerns/related_records.h"
#include "node/ledger/rules.h"
#include "proto/base/civil_time.h"
#include "proto/log/checkpoint.h"
#include "proto/messages/file_kind.h"
#include "proto/messages/strict.h"
#include "proto/state/outside_signatures.h"
#include "proto/validators/vote_payload.h"
#include "tests/unit/cli/test_log.h"
#include "tests/unit/custody/sample_evidence.h"
#include "tests/world/events.h"
#include "tests/world/genesis.h"

namespace kimberlite::cli {
namespace {

using ::testing::AllOf;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

class ComparedFile : public ::testing::Test {
 protected:
  using Words = std::vector<std::string>;
  static constexpr const char* kKey = "certificate/BW-0000001";
  static constexpr const char* kServedProof = "node/v1/proof/certificate/BW-0000001?related=1";
  static constexpr const char* kServedCheck = "node/v1/check?number=BW-0000001";

  struct Shown {
    int code{};
    std::string text;
    boost::json::value json;
    /// Returns the JSON text at a pointer, without the quotes of a string, or "absent".
    std::string operator[](const char* pointer) const {
      boost::system::error_code error;
      const boost::json::value* value = json.find_pointer(pointer, error);
      return value == nullptr ? "absent" : value->is_string() ? std::string(value->get_string()) : serialize(*value);
    }
  };

  ComparedFile() {
    save("genesis.json", log_.genesis().bytes);
    for (TestLog* log : {&log_, &other_}) log->add_block({log->issue("BW-0000001")});
  }

  [[nodiscard]] std::string path(const std::string& name) const { return (folder_.path() / name).string(); }
  void save(const std::string& name, const std::string& bytes) const {
    std::filesystem::create_directories((folder_.path() / name).parent_path());
    std::ofstream(path(name), std::ios::binary) << bytes;
  }
  static test::StateValues state_of(const TestLog& log) {
    test::StateValues state;
    log.state().committed().for_each([&](std::string_view key, std::string_view value) { state.emplace(key, value); });
    return state;
  }
  static v1::StateProof proof_of(const TestLog& log, const std::string& key = kKey) {
    v1::StateProof proof = log.prove(key);
    for (const std::string& related :
         facts::related_to_certificate(log.state(), {}, key, [](const auto&, const auto&) { return true; }))
      *proof.add_related() = test::make_proven_record(state_of(log), related);
    return proof;
  }
  static v1::CustodyEvidence evidence_of(const TestLog& log) {
    v1::CustodyEvidence evidence = test::make_evidence(state_of(log), "BW-0000001").value();
    evidence.set_genesis(log.genesis().bytes);
    *evidence.mutable_certificate() = log.prove(kKey);
    Words keys{kKey};
    for (const v1::ProvenRecord& record : evidence.records()) keys.push_back(record.key());
    for (const std::string& related : facts::related_to_chain(log.state(), {}, keys))
      *evidence.mutable_certificate()->add_related() = test::make_proven_record(state_of(log), related);
    evidence.set_format(std::string(custody::required_format(evidence)));
    return evidence;
  }
  void save_files(const TestLog& log) const {
    save("proof", serialize_canonical(proof_of(log)));
    save("evidence", serialize_canonical(evidence_of(log)));
  }
  /// Writes `log_` as the folders "mirror" and "node".
  void publish() const {
    log_.write(path("mirror"));
    log_.write(path("node"));
    std::filesystem::remove_all(path("node/tile/entries"));
    save("node/v1/status", R"({"chain_id":"","progressing":true})");
    save(kServedProof, serialize_canonical(proof_of(log_)));
    save("node/v1/custody/BW-0000001?related=1", serialize_canonical(evidence_of(log_)));
    // A node of release 0.5.0 has no list "not_examined". This one also calls every certificate valid.
    save(kServedCheck, R"({"rows":[{"verdict":"valid","headline":"valid"}],"concerns":[],"unchecked":[]})");
  }
  [[nodiscard]] Shown verify(const std::string& file, const std::string& tiles = "", Words words = {}) const {
    words.insert(words.begin(), {"--home", path(""), "verify", path(file)});
    if (!tiles.empty()) words.insert(words.end(), {"--tiles", path(tiles)});
    std::ostringstream text;
    std::ostringstream json;
    std::ostringstream errors;
    const ExitCode code = run(words, text, text);
    words.emplace_back("--json");
    EXPECT_EQ(run(words, json, errors), code);
    return {static_cast<int>(code), text.str(), json.str().empty() ? nullptr : boost::json::parse(json.str())};
  }
  static void void_certificate(TestLog& log) {
    log.add_block({log.sign(test::office_key("BW"), test::void_certificate("BW-0000001"))});
  }
  /// Adds a block that gives every validator a new key, and returns its epoch link.
  static v1::EpochChain retire_keys(TestLog& log, const std::string& new_keys = "new ") {
    v1::EpochChain chain;
    v1::EpochLink& link = *chain.add_links();
    std::vector<Validator> next;
    for (const Validator& old : log.genesis().validators.all()) {
      next.push_back({old.participant, test::node(new_keys + old.participant).public_key()});
      v1::EpochValidator& listed = *link.add_validators();
      listed.set_participant(old.participant);
      listed.set_node_key(std::string(next.back().key.view()));
    }
    log.alter_header = [&](BlockHeader& header) { header.next_validators = ValidatorSet(next).digest(); };
    log.add_block({});
    log.alter_header = nullptr;
    link.set_record_leaf(log.leaves().back());
    const Digest block = block_digest(link.record_leaf());
    v1::QuorumCertificate& votes = *link.mutable_finalization();
    votes.set_kind(v1::VOTE_KIND_FINALIZE);
    votes.set_epoch(1);
    votes.set_view(9);
    votes.set_block(std::string(block.view()));
    const auto payload = vote_payload(log.genesis().chain_id, Epoch{1}, View{9}, block);
    for (std::uint32_t index = 0; index < next.size(); ++index) {
      votes.add_validators(index);
      votes.add_signatures(
          std::string(test::node(next[index].participant).key->sign_tagged(kFinalizeTag, payload).view()));
    }
    return chain;
  }
  /// Returns the checkpoint of `log_` with three validators' cosignatures and many outside signatures.
  [[nodiscard]] std::string witnessed_checkpoint() const {
    SignedNote note = parse_note(log_.checkpoint()).value();
    const std::string origin = log_.genesis().genesis->network_name();
    std::uint64_t time_s = 0;
    for (const char* code : {"AE", "BW", "EC", "outsider"}) {
      const test::Signer signer = test::node(code);
      time_s += 86'400;
      note.signatures.push_back(cosignature_line(cosigner_key({code, signer.public_key()}, origin),
                                                 cosign_note(note.text, time_s, *signer.key)));
      note.signatures.push_back(note.signatures.back());
    }
    note.signatures.push_back(sign_note(note.text, origin, *test::node("outsider").key));
    note.signatures.resize(kNoteSignaturesMax, {"witness.example", 7, "a signature of an unknown kind"});
    return format_note(note);
  }

  TemporaryFolder folder_;
  TestLog log_{test_genesis()};
  TestLog other_{test_genesis()};  ///< starts like `log_`
};

TEST_F(ComparedFile, MirrorThatHasSeenForkVouchesForNothing) {
  void_certificate(other_);
  other_.write(path("other"));
  log_.add_block({});
  save_files(log_);
  publish();
  const auto output_of = [this](Words words, ExitCode expected) {
    words.insert(words.begin(), {"--home", path("")});
    std::ostringstream text;
    EXPECT_EQ(run(words, text, text), expected) << text.str();
    return text.str();
  };
  output_of({"mirror", "--tiles", path("other"), "--out", path("mirror")}, ExitCode::kVerificationFailed);
  const Shown shown = verify("proof", "mirror");
  EXPECT_EQ(shown.code, 4);
  EXPECT_THAT(shown.text, AllOf(StartsWith("COMPARISON FAILED"), Not(HasSubstr("GENUINE"))));
  EXPECT_THAT(output_of({"audit", "--tiles", path("mirror")}, ExitCode::kOk), HasSubstr("evidence of a fork"));
  EXPECT_THAT(output_of({"monitor", "--once", "--state", path("state"), "--tiles", path("mirror"), "--tiles",
                         path("mirror/"), "--accept-recovery", "9"},
                        ExitCode::kVerificationFailed),
              AllOf(HasSubstr("alert fork"), HasSubstr("of 1 sources"), HasSubstr("ended epoch 9")));
}

TEST_F(ComparedFile, WithoutALogNothingIsCalledGenuine) {
  save_files(log_);
  for (const char* file : {"proof", "evidence"}) {
    const Shown shown = verify(file);
    EXPECT_EQ(shown.code, 0);
    EXPECT_THAT(shown.text, AllOf(StartsWith("Signed by the validators of epoch 1; not compared with the current log."),
                                  Not(HasSubstr("GENUINE"))));
    EXPECT_EQ(shown["/comparison/status"], "not_compared");
  }
  EXPECT_EQ(verify("proof")["/paper/verdict"], "valid");
}

TEST_F(ComparedFile, OtherTradeLeavesAFileCurrent) {
  save_files(log_);
  log_.add_block({log_.issue("BW-0000002"), log_.advance_clock(ledger::ledger_time(log_.state(), {}).value + 1)});
  publish();
  for (const char* source : {"node", "mirror"}) {
    for (const char* file : {"proof", "evidence"}) {
      const Shown shown = verify(file, source);
      EXPECT_EQ(shown.code, 0);
      EXPECT_EQ(shown["/comparison/records"], "current") << shown.text;
      EXPECT_THAT(shown.text, HasSubstr("reaches block 2, 2023-11-14T22:13:22Z"));
    }
    EXPECT_THAT(verify("proof", source).text, HasSubstr("GENUINE AND VALID"));
  }
  save("node/v1/status", R"({"chain_id":"","progressing":false})");
  EXPECT_EQ(verify("proof", "node")["/comparison/records"], "unknown");
}

TEST_F(ComparedFile, AnOutdatedFileShowsOnlyTheCurrentVerdict) {
  save_files(log_);
  void_certificate(log_);
  publish();
  for (const char* source : {"node", "mirror"}) {
    for (const char* file : {"proof", "evidence"}) {
      const Shown shown = verify(file, source);
      EXPECT_EQ(shown.code, 0);
      EXPECT_THAT(shown.text,
                  AllOf(StartsWith("OUTDATED"), HasSubstr("\nVOID: "), Not(ContainsRegex("VALID|no concern"))));
      EXPECT_EQ(shown["/comparison/changed/0/key"], kKey);
      EXPECT_EQ(shown["/comparison/now/state"], "voided");
    }
    EXPECT_EQ(verify("proof", source)["/paper/verdict"], "outdated");
    EXPECT_EQ(verify("evidence", source)["/headline"], "outdated");
  }
}

TEST_F(ComparedFile, TheEvidenceOfAVoidCertificateIsNotClear) {
  void_certificate(log_);
  save_files(log_);
  const Shown shown = verify("evidence");
  EXPECT_EQ(shown["/headline"], "unusable");
  EXPECT_THAT(shown.text, AllOf(HasSubstr("NOT VALID FOR A SHIPMENT"), Not(HasSubstr("no concern"))));
}

TEST_F(ComparedFile, AnOldLogDoesNotShowThatAFileIsCurrent) {
  TestLog old(test::document_of(test::network_of({"AE", "BW", "EC", "IN"})));
  old.add_block({});
  old.write(path("mirror"));
  save("genesis.json", old.genesis().bytes);
  save("proof", serialize_canonical(old.prove(kKey)));
  const Shown shown = verify("proof", "mirror");
  EXPECT_EQ(shown["/comparison/records"], "unknown");
  EXPECT_THAT(shown.text, AllOf(HasSubstr("more than a day old"), Not(HasSubstr("up to date"))));
  std::ostringstream audit;
  EXPECT_EQ(run(Words{"--home", path(""), "audit", "--tiles", path("mirror")}, audit, audit), ExitCode::kOk);
  EXPECT_THAT(audit.str(), HasSubstr("warning: that log is more than a day old"));
}

TEST_F(ComparedFile, ANewConcernOutdatesUnchangedRecords) {
  save_files(log_);
  log_.add_block({log_.advance_clock(ledger::ledger_time(log_.state(), {}).value + 90 * kDayMs)});
  publish();
  for (const char* source : {"node", "mirror"})
    for (const char* file : {"proof", "evidence"}) {
      const Shown shown = verify(file, source);
      EXPECT_EQ(shown["/comparison/changed"], "[]");
      EXPECT_EQ(shown["/comparison/records"], "outdated") << shown.text;
      EXPECT_EQ(shown["/comparison/now/paper/verdict"], "expired");
    }
}

TEST_F(ComparedFile, AnAbsentRecordNowExists) {
  save("proof", serialize_canonical(log_.prove("certificate/BW-0000002")));
  log_.add_block({log_.issue("BW-0000002")});
  publish();
  const Shown shown = verify("proof", "mirror");
  EXPECT_EQ(shown["/comparison/changed"], R"([{"key":"certificate/BW-0000002","change":"added","related":false}])");
  EXPECT_EQ(shown["/comparison/now/state"], "issued");
}

TEST_F(ComparedFile, ANodeCannotHideAChange) {
  save_files(log_);
  const v1::StateProof old = proof_of(log_);
  void_certificate(log_);
  publish();
  v1::StateProof altered = proof_of(log_);
  altered.set_value(old.value());
  for (const v1::StateProof& served : {old, altered, log_.prove("network")}) {
    save(kServedProof, serialize_canonical(served));
    const Shown shown = verify("proof", "node");
    EXPECT_EQ(shown["/comparison/records"], "unknown");
    EXPECT_THAT(shown.text, AllOf(HasSubstr("Could not tell whether"), Not(HasSubstr("GENUINE"))));
  }
  other_.add_block({other_.issue("BW-0000002")});
  save(kServedProof, serialize_canonical(proof_of(other_)));
  EXPECT_EQ(verify("proof", "node")["/comparison/status"], "fork");
}

TEST_F(ComparedFile, AnUnusableCheckIsNeverValid) {
  save_files(log_);
  publish();
  EXPECT_EQ(verify("proof", "node")["/paper/not_examined/0"], "comparisons");
  for (const char* response : {"", "{}", R"({"rows":[7],"concerns":[],"unchecked":[]})",
                               R"({"rows":[{"headline":"valid"}],"concerns":[7],"unchecked":[]})"}) {
    save(kServedCheck, response);
    const Shown shown = verify("proof", "node");
    EXPECT_EQ(shown.code, 0);
    EXPECT_EQ(shown["/paper/headline"], "cannot_tell");
    EXPECT_THAT(shown.text, AllOf(HasSubstr("CANNOT TELL: The check failed"), Not(HasSubstr("VALID"))));
    EXPECT_EQ(verify("evidence", "node")["/headline"], "incomplete");
  }
  save(kServedCheck, R"({"rows":[{"headline":"of_newer_release"}],"concerns":[],"unchecked":[]})");
  EXPECT_EQ(verify("proof", "node")["/paper/headline"], "of_newer_release");
}

TEST_F(ComparedFile, RecordsThatANodeOmitsAreRequestedOneByOne) {
  save_files(log_);
  publish();
  save(kServedProof, serialize_canonical(log_.prove(kKey)));
  EXPECT_EQ(verify("proof", "node")["/comparison/records"], "unknown");
  EXPECT_EQ(verify(kServedProof, "node")["/comparison/records"], "unknown") << "neither would show an embargo";
  const v1::StateProof proof = proof_of(log_);
  for (const v1::ProvenRecord& record : proof.related())
    save("node/v1/proof/" + record.key(), serialize_canonical(log_.prove(record.key())));
  EXPECT_EQ(verify("proof", "node")["/comparison/records"], "current");
}

TEST_F(ComparedFile, HashesAloneShowThePrefixAndTheLogsAge) {
  save_files(log_);
  void_certificate(log_);
  publish();
  std::filesystem::remove_all(path("mirror/tile/entries"));
  save("mirror/checkpoint", witnessed_checkpoint());
  const Shown shown = verify("proof", "mirror");
  EXPECT_EQ(shown["/comparison/status"], "in_log");
  EXPECT_EQ(shown["/comparison/records"], "unknown");
  EXPECT_EQ(shown["/comparison/signed_at"], "1970-01-03T00:00:00Z") << "the second newest validator's time";
}

TEST_F(ComparedFile, AShortOrDamagedLogIsNoComparisonAndNoFork) {
  publish();
  void_certificate(log_);
  save_files(log_);
  const Shown behind = verify("proof", "mirror");
  EXPECT_EQ(behind.code, 3);
  EXPECT_EQ(behind["/comparison/status"], "log_behind");
  EXPECT_THAT(behind.text, HasSubstr("not compared with the current log"));
  log_.add_block({});
  publish();
  save("mirror/tile/0/000.p/5", std::string(5 * Digest::kSize, 'x'));
  const Shown damaged = verify("proof", "mirror");
  EXPECT_EQ(damaged.code, 4);
  EXPECT_EQ(damaged["/comparison/status"], "failed");
  EXPECT_FALSE(std::filesystem::exists(path("split-view")));
}

TEST_F(ComparedFile, RetiredKeysCannotExtendTheLog) {
  save("mirror/epochs", serialize_canonical(retire_keys(log_)));
  publish();
  log_.add_block({});
  save_files(log_);
  const Shown shown = verify("evidence", "mirror");
  EXPECT_EQ(shown.code, 4);
  EXPECT_EQ(shown["/verified"], "false");
  EXPECT_EQ(shown["/comparison/status"], "retired_keys");

  const v1::EpochChain forged = retire_keys(other_, "forger ");
  other_.add_block({});
  v1::StateProof proof = other_.prove(kKey);
  *proof.mutable_epochs() = forged.links();
  proof.set_checkpoint(other_.checkpoint({"forger AE", "forger BW"}));
  save("proof", serialize_canonical(proof));
  EXPECT_EQ(verify("proof").code, 0);
  EXPECT_EQ(verify("proof", "mirror")["/comparison/status"], "fork");
}

TEST_F(ComparedFile, AContradictionLeavesAForkFileThatNeverPassesAsAProof) {
  other_.add_block({other_.issue("BW-0000002")});
  save_files(other_);
  void_certificate(log_);
  save("mirror/epochs", serialize_canonical(retire_keys(log_)));
  publish();
  save("mirror/checkpoint", log_.checkpoint({"BW", "IN"}));
  const Shown rejected = verify("proof", "mirror");
  EXPECT_EQ(rejected.code, 4);
  EXPECT_EQ(rejected["/verified"], "false");
  EXPECT_EQ(rejected["/paper"], "absent");

  const std::string file = rejected["/comparison/fork_file"];
  const Shown fork = verify(file);
  EXPECT_EQ(fork.code, 4);
  EXPECT_EQ(fork["/verified"], "false");
  EXPECT_THAT(fork.text, AllOf(StartsWith("FORK PROVEN"), HasSubstr("log B has retired them")));
  EXPECT_EQ(fork["/fork/signed_both/1/key"], test::node("IN").public_key().hex());
  EXPECT_EQ(fork["/fork/logs/0/retired_signers/0/participant"], "AE");
  EXPECT_EQ(fork["/fork/logs/1/retired_signers"], "[]");
  EXPECT_EQ(verify(file, "", {"--fingerprint", std::string(64, '0')})["/reason"], "WRONG_NETWORK");

  const std::string bytes = read_file(file).value();
  EXPECT_THAT(describe_wrong_file(bytes, FileKind::kGenesis).text(), StartsWith("this is the evidence of a fork"));
  save("cut", bytes.substr(0, bytes.size() / 2));
  EXPECT_EQ(verify("cut").code, 4);
  EXPECT_EQ(verify("cut")["/fork"], "absent");
}

TEST_F(ComparedFile, OnlyAFingerprintLetsTheLogSupplyTheGenesisDocument) {
  save_files(log_);
  publish();
  std::filesystem::remove(path("genesis.json"));
  const Words trusted{"--fingerprint", log_.genesis().chain_id.hex()};
  EXPECT_EQ(verify("proof", "mirror", trusted).code, 0);
  EXPECT_EQ(verify("proof", "", trusted).code, 2);
  EXPECT_EQ(verify("proof", "mirror").code, 2);
  EXPECT_EQ(verify("proof", "mirror", {"--fingerprint", std::string(64, '0')}).code, 2);
  TestLog namesake(test::document_of(test::network_of({"AE", "BW", "EC", "IN"})));
  namesake.add_block({});
  namesake.write(path("namesake"));
  EXPECT_EQ(verify("evidence", "namesake")["/comparison/status"], "other_network");
}

TEST_F(ComparedFile, OutsideSignaturesAreRemovedFromResponsesButRejectedInFiles) {
  v1::StateProof proof = proof_of(log_);
  v1::CustodyEvidence evidence = evidence_of(log_);
  proof.set_checkpoint(witnessed_checkpoint());
  evidence.mutable_certificate()->set_checkpoint(witnessed_checkpoint());
  EXPECT_EQ(verify_fetched_proof(serialize_canonical(proof), log_.genesis(), kKey, "node").value().proof,
            serialize_canonical(proof_of(log_)));
  EXPECT_EQ(evidence_without_outside_signatures(serialize_canonical(evidence)), serialize_canonical(evidence_of(log_)));
  save_files(log_);
  publish();
  save(kServedProof, serialize_canonical(proof));
  save("node/v1/custody/BW-0000001?related=1", serialize_canonical(evidence));
  save("mirror/checkpoint", witnessed_checkpoint());
  for (const char* source : {"node", "mirror"}) EXPECT_EQ(verify("evidence", source)["/comparison/records"], "current");
  EXPECT_EQ(verify(kServedProof).code, 4);
  EXPECT_EQ(verify("node/v1/custody/BW-0000001?related=1").code, 4);
}

}  // namespace
}  // namespace kimberlite::cli
