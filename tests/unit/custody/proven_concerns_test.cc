// Tests that a proof's related records give the node's own assessment, and that no missing or forged record makes a
// certificate look better, or crashes the verifier.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/access/reader.h"
#include "node/facts/concerns/proven_records.h"
#include "node/facts/concerns/related_records.h"
#include "proto/messages/strict.h"
#include "tests/unit/custody/custody_ledger.h"

namespace kimberlite::tables {
namespace {

using facts::Facts;
using testing::Contains;
using testing::ElementsAre;

class ProvenConcernsTest : public CustodyLedgerTest {
 protected:
  /// Returns what a verifier learns from the proof that a node gives to `reader`.
  [[nodiscard]] ProvenState proof_of(const std::string& number,
                                     const access::Reader& reader = {access::AccessScope::kEverything}) const {
    ProvenState proven;
    proven.key = "certificate/" + number;
    proven.value = world_.state().get(proven.key);
    proven.block_time_ms = world_.now();
    const auto may_prove = [&](const std::string& key, const std::optional<std::string>& value) {
      return access::may_read_record(reader, key, value).has_value();
    };
    for (const std::string& key : facts::related_to_certificate(world_.state(), world_.now(), proven.key, may_prove))
      proven.related[key] = world_.state().get(key);
    return proven;
  }
  static facts::CertificateAssessment assessed(const ProvenState& proven, bool is_replay = false) {
    return facts::assess_proof(proven, is_replay).value();
  }
  template <typename Record>
  static ProvenState with_forged(ProvenState proven, const std::string& key, const auto& forge) {
    Record record;
    EXPECT_TRUE(record.ParseFromString(proven.related.at(key).value())) << key;
    forge(record);
    proven.related[key] = serialize_canonical(record);
    return proven;
  }
  /// EC-0000001 is issued, and draws on BW-0000001.
  void reexport() {
    deliver(test::production(world_, "BW-0000001", "EC"));
    by("EC", test::reexport(world_, "EC-0000001", "IN", {{"BW-0000001", 300}}, "BW"));
  }
};

TEST_F(ProvenConcernsTest, AProofHasTheVerdictOfTheNode) {
  by("BW", test::production(world_, "BW-0000001", "EC"), test::production(world_, "BW-0000002", "EC"),
     test::ship("BW-0000001"));
  EXPECT_EQ(assessed(proof_of("BW-0000001")).headline(), v1::PAPER_VERDICT_VALID);
  by("IN", R"({"action":"cert.second_paper","number":"BW-0000001","found":"at the border"})");
  world_.impose("M-BW", "BW", v1::MEASURE_KIND_EMBARGO_ORIGIN);
  EXPECT_EQ(assessed(proof_of("BW-0000001")).verdict, v1::PAPER_VERDICT_SECOND_PAPER);
  EXPECT_EQ(assessed(proof_of("BW-0000002")).verdict, v1::PAPER_VERDICT_NOT_CLEARED);
  EXPECT_TRUE(proof_of("BW-0000003").related.empty());

  ProvenState older = proof_of("BW-0000002");
  older.related.clear();
  EXPECT_EQ(assessed(older).verdict, v1::PAPER_VERDICT_VALID);
  EXPECT_EQ(assessed(older).headline(), v1::PAPER_VERDICT_PARTLY_CHECKED);
  EXPECT_THAT(assessed(older).concerns.missing, ElementsAre(Facts::kIncidents, Facts::kRestrictions));
}

TEST_F(ProvenConcernsTest, EveryRemovedOrDamagedRecordIsReportedAsNotChecked) {
  reexport();
  const ProvenState whole = proof_of("EC-0000001");
  ASSERT_EQ(assessed(whole).headline(), v1::PAPER_VERDICT_VALID);
  for (const auto& [key, value] : whole.related) {
    if (key.starts_with("notes/")) continue;  // see the next test
    ProvenState proven = whole;
    proven.related[key] = "\xff";
    EXPECT_EQ(assessed(proven).headline(), v1::PAPER_VERDICT_PARTLY_CHECKED) << key;
    proven.related.erase(key);
    EXPECT_EQ(assessed(proven).headline(), v1::PAPER_VERDICT_PARTLY_CHECKED) << key;
  }
}

TEST_F(ProvenConcernsTest, RemovedOrDamagedNotesAreReportedAsNotExamined) {
  reexport();
  by("EC", R"({"action":"cert.note","number":"EC-0000001","text":"Do not release"})");
  ProvenState damaged = proof_of("EC-0000001");
  EXPECT_EQ(assessed(damaged).headline(), v1::PAPER_VERDICT_CONCERNS);
  EXPECT_FALSE(assessed(damaged).concerns.unexamined.contains(Facts::kNotes));
  ProvenState older = damaged;
  damaged.related["notes/EC-0000001"] = "\xff";
  older.related.erase("notes/EC-0000001");
  for (const ProvenState& proven : {damaged, older}) {
    EXPECT_EQ(assessed(proven).headline(), v1::PAPER_VERDICT_VALID);
    EXPECT_THAT(assessed(proven).concerns.unexamined, Contains(Facts::kNotes));
  }
}

TEST_F(ProvenConcernsTest, OnAReplayNetworkOnlyTheClockGivesTheTime) {
  by("BW", test::production(world_, "BW-0000001", "EC"));
  ProvenState proven = proof_of("BW-0000001");
  EXPECT_EQ(assessed(proven, true).headline(), v1::PAPER_VERDICT_PARTLY_CHECKED);
  v1::ClockRecord clock;
  clock.set_now_ms(world_.now().value + 100 * kDayMs);
  proven.related["clock"] = serialize_canonical(clock);
  EXPECT_EQ(assessed(proven, true).verdict, v1::PAPER_VERDICT_EXPIRED);
}

TEST_F(ProvenConcernsTest, ATraderGetsOnlyTheRecordsThatItMayRead) {
  reexport();
  const access::Reader buyer{access::AccessScope::kOwnParcels, "IN", test::default_trader("IN")};
  const ProvenState proven = proof_of("EC-0000001", buyer);
  EXPECT_TRUE(proof_of("EC-0000001").related.contains("certificate/BW-0000001"));
  EXPECT_FALSE(proven.related.contains("certificate/BW-0000001"));
  EXPECT_FALSE(proven.related.contains("incident/BW-0000001")) << "nor a key that only the source leads to";
  EXPECT_TRUE(proven.related.contains("measures-on/BW"));
  EXPECT_THAT(assessed(proven).concerns.missing, Contains(Facts::kSources));
}

TEST_F(ProvenConcernsTest, RecordsThatTheRulesCannotWriteAreNotChecked) {
  reexport();
  const ProvenState whole = proof_of("EC-0000001");
  std::vector<ProvenState> forged{
      with_forged<v1::NetworkRecord>(whole, "network", [](auto& network) { network.add_parameter_changes(); }),
      with_forged<v1::ParticipantRecord>(whole, "participant/IN", [](auto& merged) { merged.set_successor("IN"); }),
      with_forged<v1::CertificateRecord>(whole, "certificate/BW-0000001",
                                         [](auto& source) { source.set_state(static_cast<v1::CertificateState>(99)); }),
      with_forged<v1::CertificateRecord>(whole, "certificate/BW-0000001",
                                         [](auto& source) {
                                           for (int id = 0; id < 100'000; ++id) source.add_measures(std::to_string(id));
                                         }),
      whole,
      whole};
  forged[4].related["network"] = std::nullopt;
  v1::MeasureIndex index;
  index.add_measures("M");
  forged[5].related["measures-on/BW"] = serialize_canonical(index);
  forged[5].related["measure/M"] = std::nullopt;
  for (const ProvenState& proven : forged) EXPECT_EQ(assessed(proven).headline(), v1::PAPER_VERDICT_PARTLY_CHECKED);

  ProvenState unknown_state = whole;
  unknown_state.value = forged[2].related.at("certificate/BW-0000001");
  EXPECT_FALSE(facts::assess_proof(unknown_state, false));
}

TEST_F(ProvenConcernsTest, NotesDisplaceNoOtherRecordOfALargeChain) {
  deliver(test::production(world_, "BW-0000001", "EC"));
  v1::CertificateRecord copy = world_.state().certificate("BW-0000001");
  std::vector<std::string> keys;
  // Each certificate needs its incident record, its export note and its attached notes.
  for (std::uint64_t serial = 1; serial <= kRelatedRecordsMax / 3 + 100; ++serial) {
    copy.set_number(test::certificate_number("BW", serial));
    world_.state().put(copy);
    keys.push_back("certificate/" + copy.number());
  }
  const auto related = facts::related_to_chain(world_.state(), world_.now(), keys);
  EXPECT_EQ(related.size(), kRelatedRecordsMax);
  EXPECT_TRUE(related.contains("incident/" + copy.number()));
  EXPECT_TRUE(related.contains("notes/BW-0000001"));
}

TEST_F(ProvenConcernsTest, AReexportWithTheMostSourcesIsFullyChecked) {
  std::vector<test::Draw> sources;
  deliver(test::production(world_, "BW-0000001", "EC"));
  v1::CertificateRecord copy = world_.state().certificate("BW-0000001");
  for (std::uint64_t serial = 1; serial <= kRepeatedMax; ++serial) {
    copy.set_number(test::certificate_number("BW", serial));
    world_.state().put(copy);
    sources.push_back({copy.number(), 100});
  }
  by("EC", test::reexport(world_, "EC-0000001", "IN", sources, "BW"));
  EXPECT_EQ(assessed(proof_of("EC-0000001")).headline(), v1::PAPER_VERDICT_VALID);
  copy.mutable_contest()->set_cause("not ours");
  world_.state().put(copy);
  EXPECT_EQ(assessed(proof_of("EC-0000001")).concerns.list.at(0).source, copy.number());
}

}  // namespace
}  // namespace kimberlite::tables
