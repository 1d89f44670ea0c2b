// Tests evidence files and the command `verify` on ledgers that the real rules have written.
#include <absl/strings/str_replace.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

#include "cli/run.h"
#include "kimberlite/v1/controls.pb.h"
#include "node/custody/chain_rows.h"
#include "node/facts/concerns/related_records.h"
#include "proto/messages/strict.h"
#include "tests/unit/custody/custody_ledger.h"
#include "tests/unit/custody/sample_evidence.h"

namespace kimberlite::tables {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

class EvidenceTest : public CustodyLedgerTest {
 protected:
  /// Continues mine() with a mixed re-export, a replaced one and a voided one.
  void mine_and_trade() {
    mine();
    by("EC", test::ship("EC-0000001"));
    receive("EC-0000001", "IN", 25'000);
    by("IN", test::reexport(world_, "IN-0000001", "AE", {{"EC-0000001", 10'000}}), test::ship("IN-0000001"),
       test::lost("IN-0000001"), test::replace(world_, "IN-0000002", "IN-0000001", "AE", 10'000),
       test::reexport(world_, "IN-0000003", "AE", {{"EC-0000001", 700}}),
       R"({"action":"cert.void","number":"IN-0000003","cause":"TEST"})",
       test::reexport(world_, "IN-0000004", "EC", {{"EC-0000001", 333}}));
  }

  [[nodiscard]] test::StateValues state() const {
    test::StateValues values{world_.state().records().begin(), world_.state().records().end()};
    // The network that signs the files simulates its clock.
    v1::ClockRecord clock;
    clock.set_now_ms(world_.now().value);
    values["clock"] = serialize_canonical(clock);
    return values;
  }
  [[nodiscard]] v1::CustodyEvidence evidence_for(const std::string& id) const {
    return test::make_evidence(state(), id).value();
  }
  /// Returns the file that a node writes on a request for the related records.
  [[nodiscard]] v1::CustodyEvidence with_related(v1::CustodyEvidence evidence) const {
    Lines keys = keys_of(evidence);
    keys.push_back(evidence.certificate().key());
    std::set<std::string> related = facts::related_to_chain(world_.state(), world_.now(), keys);
    related.insert("clock");
    for (const std::string& key : related)
      *evidence.mutable_certificate()->add_related() = test::make_proven_record(state(), key);
    return evidence;
  }
  /// Returns a correctly signed file with the records of `genuine`, for a state in which `forge` changed one record.
  template <typename Record>
  v1::CustodyEvidence forged(const v1::CustodyEvidence& genuine, const std::string& key, const auto& forge) const {
    test::StateValues values = state();
    Record record;
    EXPECT_TRUE(record.ParseFromString(values.at(key)));
    forge(record);
    values[key] = serialize_canonical(record);
    v1::CustodyEvidence evidence = genuine;
    *evidence.mutable_certificate() = test::make_proof_in(values, genuine.certificate().key());
    evidence.clear_records();
    for (const std::string& name : keys_of(genuine)) test::add_proven_record(evidence, values, name);
    return evidence;
  }
  static Lines keys_of(const v1::CustodyEvidence& evidence) {
    Lines keys;
    for (const v1::ProvenRecord& record : evidence.records()) keys.push_back(record.key());
    return keys;
  }
  /// Returns the error, or "verified".
  static std::string verdict_on(const v1::CustodyEvidence& evidence) {
    const auto verified = custody::verify_evidence(serialize_canonical(evidence));
    return verified ? "verified" : verified.error().to_string();
  }

  void expect_rows_of_table(const custody::ChainRows& rows, const std::string& target) {
    Lines recomputed;
    for (const boost::json::value& row : rows.rows) {
      Lines cells;
      for (const boost::json::value& cell : row.as_array())
        cells.push_back(cell.is_null() ? "" : cell.is_string() ? std::string(cell.as_string()) : serialize(cell));
      recomputed.push_back(absl::StrJoin(cells, "|"));
    }
    EXPECT_EQ(recomputed, lines(target, Lines(rows.columns.begin(), rows.columns.end()))) << target;
  }
  void expect_every_chain_to_match_the_tables() {
    for (const v1::CertificateRecord& certificate : world_.state().certificates()) {
      const std::string& id = certificate.number();
      const auto verified = custody::verify_evidence(serialize_canonical(evidence_for(id)));
      ASSERT_TRUE(verified) << id << ": " << verified.error().to_string();
      expect_rows_of_table(custody::share_rows(verified->ancestry), "shares?number=" + id);
      expect_rows_of_table(custody::link_rows(verified->ancestry, verified->reexports), "custody_links?number=" + id);
    }
  }

  struct Printed {
    int status;
    std::string text;
  };
  /// Runs `kimberlite verify` in an empty home folder.
  Printed verify_command(const std::string& bytes, const Lines& options = {}) {
    const std::string file = (home_.path() / "file").string();
    std::ofstream(file, std::ios::binary) << bytes;
    Lines arguments{"--home", home_.path().string(), "verify", file};
    arguments.insert(arguments.end(), options.begin(), options.end());
    std::ostringstream out;
    const int status = static_cast<int>(cli::run(arguments, out, out));
    return {status, out.str()};
  }

  test::TemporaryFolder home_;
};

TEST_F(EvidenceTest, HoldsEveryRecordOnTheWay) {
  mine_and_trade();
  EXPECT_THAT(
      keys_of(evidence_for("EC-0000001")),
      ElementsAre("certificate/BW-0000002", "certificate/BW-0000003", "certificate/IN-0000002",
                  "certificate/IN-0000004", "certificate/OPEN-EC-ZA", "export-note/BW-0000001",
                  "export-note/BW-0000002", "export-note/BW-0000003", "licence/L-1", "licence/L-2", "licence/L-3",
                  "lot/OPEN-EC-ZA", "trade-note/B-1", "trade-note/B-2", "trade-note/P-1", "trade-note/P-2"));
  expect_every_chain_to_match_the_tables();
}

TEST_F(EvidenceTest, CoversRecordedCertificatesAndMixedLots) {
  mix();
  expect_every_chain_to_match_the_tables();
}

TEST_F(EvidenceTest, DetectsEveryOmittedRecord) {
  mine_and_trade();
  const v1::CustodyEvidence whole = evidence_for("EC-0000001");
  for (int index = 0; index < whole.records_size(); ++index) {
    v1::CustodyEvidence evidence = whole;
    evidence.mutable_records()->DeleteSubrange(index, 1);
    const std::string key = whole.records(index).key();
    const std::string expected = key == "certificate/IN-0000002"   ? "omits re-exports that drew 100.00 ct"
                                 : key == "certificate/IN-0000004" ? "omits re-exports that drew 3.33 ct"
                                                                   : key + ": the chain of custody needs this record";
    EXPECT_THAT(verdict_on(evidence), HasSubstr(expected));
  }
}

TEST_F(EvidenceTest, DetectsAnAlteredWeightAndAFalseAbsence) {
  mine_and_trade();
  const v1::CustodyEvidence whole = evidence_for("EC-0000001");
  v1::CustodyEvidence evidence = whole;
  v1::CertificateRecord source = world_.state().certificate("BW-0000003");
  source.set_weight_centicarats(source.weight_centicarats() + 1);
  evidence.mutable_records(1)->set_value(serialize_canonical(source));
  EXPECT_THAT(verdict_on(evidence), HasSubstr("certificate/BW-0000003: this record or its proof was altered"));

  evidence = whole;
  evidence.mutable_records(5)->clear_value();
  EXPECT_THAT(verdict_on(evidence), HasSubstr("export-note/BW-0000001: this record or its proof was altered"));
}

TEST_F(EvidenceTest, RejectsARecordOfAnotherBlock) {
  mine_and_trade();
  v1::CustodyEvidence evidence = evidence_for("EC-0000001");
  by("BW", R"({"action":"licence.revoke","id":"L-1","cause":"TEST"})");
  *evidence.mutable_records(8) = evidence_for("EC-0000001").records(8);
  EXPECT_THAT(verdict_on(evidence), HasSubstr("licence/L-1: this record or its proof was altered"));
}

TEST_F(EvidenceTest, RejectsGenuineRecordsThatDoNotBelong) {
  mine_and_trade();
  const v1::CustodyEvidence whole = evidence_for("EC-0000001");
  v1::CustodyEvidence evidence = whole;
  test::add_proven_record(evidence, state(), "trade-note/P-3");
  EXPECT_THAT(verdict_on(evidence), HasSubstr("trade-note/P-3: this record is not part of the chain"));
  evidence = whole;
  test::add_proven_record(evidence, state(), "trade-note/P-2");
  EXPECT_THAT(verdict_on(evidence), HasSubstr("repeated or out of order"));
  for (const char* key : {"certificate/EC-0000009", "licence/L-1"}) {
    evidence = whole;
    *evidence.mutable_certificate() = test::make_proof_in(state(), key);
    EXPECT_THAT(verdict_on(evidence), HasSubstr("the proof of an existing certificate"));
  }
}

TEST_F(EvidenceTest, RejectsSignedRecordsThatWouldExhaustTheVerifier) {
  mine();
  const v1::CustodyEvidence genuine = evidence_for("EC-0000001");
  const auto with_area = [&](std::size_t bytes) {
    return forged<v1::LicenceRecord>(genuine, "licence/L-1",
                                     [&](auto& licence) { licence.set_area(std::string(bytes, 'A')); });
  };
  EXPECT_EQ(verdict_on(with_area(kTextBytesMax)), "verified");
  EXPECT_THAT(verdict_on(with_area(2'049)), HasSubstr("that the rules do not allow"));
  EXPECT_THAT(verdict_on(forged<v1::CertificateRecord>(genuine, "certificate/BW-0000003",
                                                       [](auto& record) { record.set_zone(std::string(2'049, 'Z')); })),
              HasSubstr("that the rules do not allow"));
  EXPECT_THAT(verdict_on(forged<v1::CertificateRecord>(genuine, "certificate/BW-0000002",
                                                       [](auto& record) { record.set_replaces("BW-0000002"); })),
              HasSubstr("for BW-0000002 that the rules do not allow"));
  const auto repeat_a_source = [](v1::CertificateRecord& record) {
    const v1::Source source = record.sources(0);
    for (int count = 0; count < 200'000; ++count) *record.add_sources() = source;
  };
  EXPECT_THAT(verdict_on(forged<v1::CertificateRecord>(genuine, "certificate/EC-0000001", repeat_a_source)),
              HasSubstr("at most 200000 links"));
}

TEST_F(EvidenceTest, RejectsEveryChangedByteAndEveryTruncation) {
  deliver(test::production(world_, "BW-0000001", "EC"));
  by("EC", test::reexport(world_, "EC-0000001", "IN", {{"BW-0000001", 300}}, "BW"));
  const std::string file = serialize_canonical(evidence_for("BW-0000001"));
  ASSERT_TRUE(custody::verify_evidence(file));
  for (std::size_t at = 0; at < file.size(); ++at) {
    std::string changed = file;
    changed[at] = static_cast<char>(changed[at] ^ (1 << (at % 8)));
    EXPECT_TRUE(custody::is_evidence_file(changed)) << at;
    EXPECT_FALSE(custody::verify_evidence(changed)) << at;
    EXPECT_FALSE(custody::verify_evidence(std::string_view(file).substr(0, at))) << at;
  }
}

TEST_F(EvidenceTest, OmitsReexportsBeyondTheLimitAndSaysSo) {
  mine_and_trade();
  EXPECT_FALSE(test::make_evidence(state(), "EC-0000001", 16)->omits_reexports());
  for (const std::size_t limit : {14U, 15U}) {
    v1::CustodyEvidence evidence = test::make_evidence(state(), "EC-0000001", limit).value();
    EXPECT_EQ(evidence.records_size(), 14);
    EXPECT_THAT(verify_command(serialize_canonical(evidence)).text,
                HasSubstr("Re-exports drew 103.33 ct from this certificate, but the file DOES NOT LIST them."));
    evidence.set_omits_reexports(false);
    EXPECT_THAT(verdict_on(evidence), HasSubstr("omits re-exports that drew 103.33 ct"));
  }
  EXPECT_THAT(test::make_evidence(state(), "EC-0000001", 13).error().message.text(), HasSubstr("more than 13 records"));
  v1::CustodyEvidence last = evidence_for("IN-0000004");
  last.set_omits_reexports(true);
  EXPECT_THAT(verdict_on(last), HasSubstr("claims to omit re-exports"));
}

TEST_F(EvidenceTest, ANodeWritesNoFileIfItsIndexMissesAReexport) {
  mine_and_trade();
  const auto finds_none = [](const Lines&, std::size_t) -> Result<Lines> { return Lines(); };
  EXPECT_EQ(custody::select_evidence(world_.state(), finds_none, "EC-0000001").error().reason, Reason::UNAVAILABLE);
}

TEST_F(EvidenceTest, TheSummaryNamesEveryStep) {
  mine_and_trade();
  const Printed printed = verify_command(serialize_canonical(evidence_for("EC-0000001")));
  EXPECT_EQ(printed.status, 0);
  for (const char* line :
       {"Chain of custody of EC-0000001: 250.00 ct, EC to IN, issue date 2007-03-01, confirmed",
        "compared with +NOTHING", "the file contains prices", "BW +200.00 +80.00", "mine +200.00 +80.00",
        "P-2 +B-1 +100.00 +authority of BW +production under the digger licence L-2 in BW-TULI, LICENCE REVOKED",
        "OPEN-EC-ZA +EC-0000001 +50.00 +opening stock +opening stock of EC, origin ZA",
        "IN-0000004 +EC-0000001 +3.33 +exporter +IN to EC"})
    EXPECT_THAT(printed.text, testing::ContainsRegex(line));
}

TEST_F(EvidenceTest, TheSummaryListsTheConcernsOfAllRecordsOnce) {
  mine_and_trade();
  by("IN", R"({"action":"cert.second_paper","number":"BW-0000003","found":"at the border"})");
  by("AE", test::seize("IN-0000002"));
  test::accept(world_, test::root("BW"), R"({"action":"area.close","zone":"BW-ORAPA","cause":"rebels"})");
  const std::string file = serialize_canonical(with_related(evidence_for("EC-0000001")));
  const Printed printed = verify_command(file);
  EXPECT_EQ(printed.status, 0);
  for (const char* line :
       {"\nGOODS MUST BE STOPPED: ", "\nSTOP: BW-0000003: IN reported a second printed certificate",
        "\nSTOP: IN-0000002: .* seized the goods", "\nCHECK: BW-0000003, licence/L-1: BW has closed the mining area",
        "\nCHECK: licence/L-2: BW revoked the licence"})
    EXPECT_THAT(printed.text, testing::ContainsRegex(line));
  EXPECT_THAT(printed.text, testing::Not(testing::ContainsRegex("Source BW-0000003|NOT FULLY CHECKED|Not checked")));

  const boost::json::value summary = boost::json::parse(verify_command(file, {"--json"}).text);
  EXPECT_EQ(summary.at("headline"), "stop");
  Lines listed;
  for (const boost::json::value& concern : summary.at("concerns").as_array())
    listed.push_back(serialize(concern.at("record")) + serialize(concern.at("code")));
  EXPECT_THAT(listed, ElementsAre(R"("BW-0000003""duplicate_reported")", R"("IN-0000002""seized")",
                                  R"("BW-0000003""area_closed")", R"("licence/L-1""area_closed")",
                                  R"("licence/L-2""licence_revoked")"));
}

TEST_F(EvidenceTest, TheHeadlineIsClearOnlyIfTheFileIsComplete) {
  deliver(test::production(world_, "BW-0000001", "EC"));
  by("EC", test::reexport(world_, "EC-0000001", "IN", {{"BW-0000001", 300}}, "BW"));
  const auto headline = [&](const v1::CustodyEvidence& evidence) {
    return boost::json::parse(verify_command(serialize_canonical(evidence), {"--json"}).text).at("headline");
  };
  const v1::CustodyEvidence whole = with_related(evidence_for("BW-0000001"));
  EXPECT_EQ(headline(whole), "clear");
  for (int index = 0; index < whole.certificate().related_size(); ++index) {
    v1::CustodyEvidence evidence = whole;
    evidence.mutable_certificate()->mutable_related()->DeleteSubrange(index, 1);
    // The files of earlier releases have no notes, and keep their headlines.
    const std::string& key = whole.certificate().related(index).key();
    const bool is_notes = key.starts_with("notes/");
    EXPECT_EQ(headline(evidence), is_notes ? "clear" : "incomplete") << key;
    EXPECT_EQ(verify_command(serialize_canonical(evidence)).text.contains("Not examined: attached notes"),
              is_notes || key == "clock")
        << key;
  }
  EXPECT_THAT(verify_command(serialize_canonical(evidence_for("BW-0000001"))).text,
              testing::ContainsRegex("NOT FULLY CHECKED: .*Not checked: incident reports; measures"));
  const v1::CustodyEvidence omitting = with_related(test::make_evidence(state(), "BW-0000001", 1).value());
  EXPECT_EQ(headline(omitting), "incomplete");
  EXPECT_THAT(verify_command(serialize_canonical(omitting)).text,
              HasSubstr("INCOMPLETE: The file omits the re-exports"));

  v1::CustodyEvidence twice = evidence_for("BW-0000001");
  *twice.mutable_certificate()->add_related() = twice.records(0);
  EXPECT_THAT(verdict_on(twice), HasSubstr("repeated or out of order"));
}

TEST_F(EvidenceTest, CaratsBeyondTheProductionNotesAreTracedToACountryOnly) {
  mine();
  by("BW", test::production(world_, "BW-0000010", "EC", 10'000),
     R"({"action":"export.note","number":"BW-0000010","sources":[{"note":"P-1","carats":"100.00"}]})",
     test::ship("BW-0000010"));
  by("EC", test::hold("BW-0000010"));
  by("BW", test::correct("BW-0000010", 11'000));
  EXPECT_THAT(shares("BW-0000010"), ElementsAre("origin|BW|11000", "voucher|exporter|11000", "zone|BW-ORAPA|10000",
                                                "zone|unknown|1000", "reach|mine|10000", "reach|country|1000"));
  EXPECT_THAT(lines("mining_trace?number=BW-0000010", {"record", "share_centicarats"}),
              ElementsAre("BW-0000010|11000", "P-1|10000"));
  EXPECT_THAT(verify_command(serialize_canonical(evidence_for("BW-0000010"))).text,
              testing::ContainsRegex("NOTE: BW-0000010: .* corrected the certificate"));
  expect_every_chain_to_match_the_tables();
}

TEST_F(EvidenceTest, AHeavierReceiptAddsNoCaratsToItsSources) {
  mine();
  by("EC", test::ship("EC-0000001"));
  receive("EC-0000001", "IN", 25'100);
  by("IN", test::reexport(world_, "IN-0000001", "AE", {{"EC-0000001", 25'100}}));
  const auto expected = testing::IsSupersetOf(
      {"origin|BW|20000", "origin|ZA|5000", "origin|BW or ZA|100", "reach|mine|20000", "reach|country|5100"});
  EXPECT_THAT(shares("IN-0000001"), expected);
  EXPECT_THAT(shares("EC-0000001"), testing::Contains("reach|mine|20000")) << "its own declared weight is covered";
  by("IN", test::void_certificate("IN-0000001"));
  EXPECT_THAT(shares("IN-0000001"), expected);
  expect_every_chain_to_match_the_tables();
}

TEST_F(EvidenceTest, TheCommandComparesTheNetwork) {
  mine();
  const std::string file = serialize_canonical(evidence_for("EC-0000001"));
  const std::string fingerprint = test::sample_network().chain_id.hex();
  EXPECT_THAT(verify_command(file, {"--json"}).text, HasSubstr(R"("chain_id_compared":false)"));
  EXPECT_THAT(verify_command(file, {"--json", "--fingerprint", fingerprint}).text,
              HasSubstr(R"("chain_id_compared":true)"));
  const Printed other = verify_command(file, {"--fingerprint", sha256("other").hex()});
  EXPECT_THAT(other.text, testing::StartsWith("error: WRONG_NETWORK"));
  EXPECT_THAT(verify_command(file, {"--fingerprint", fingerprint.substr(0, 8)}).text, HasSubstr("has 64 hexadecimal"));

  const std::filesystem::path own = home_.path() / "genesis.json";
  std::ofstream(own) << test::sample_network().bytes;
  EXPECT_THAT(verify_command(file).text, testing::ContainsRegex("compared with +[^ ]*genesis.json"));
  std::ofstream(own) << absl::StrReplaceAll(test::sample_network().bytes, {{"example/test", "example/other"}});
  EXPECT_EQ(verify_command(file).status, other.status);
  EXPECT_EQ(verify_command(file, {"--fingerprint", fingerprint}).status, 0);
  EXPECT_EQ(verify_command(file.substr(0, file.size() - 1)).status, other.status);
  EXPECT_THAT(verify_command(absl::StrReplaceAll(file, {{"\n", "\r\n"}})).text, HasSubstr("line ends were converted"));
}

}  // namespace
}  // namespace kimberlite::tables
