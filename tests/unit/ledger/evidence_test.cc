// Tests `evidence.report`: who may report an equivocation, and that it is recorded once per key.
// tests/unit/proto/evidence_test.cc tests which pairs of signatures are valid evidence.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "kimberlite/v1/consensus.pb.h"
#include "node/ledger/state_key.h"
#include "tests/world/evidence.h"
#include "tests/world/ledger.h"

namespace kimberlite::test {

using namespace ledger;

namespace {

const std::string kPair = "events[0].evidence_report.pair.";

v1::Event votes() {
  return report_evidence(votes_of_ae('a', 'b'));
}

v1::Event checkpoints() {
  const SecretKey& key = *node("AE").key;
  const auto checkpoint = [&](char root) { return signed_checkpoint(key, small_genesis().network_name(), 5, root); };
  return report_evidence(evidence_pair("AE", key.public_key(), checkpoint('a'), checkpoint('b')));
}

std::string record_key() {
  return evidence_key(node("AE").public_key().view());
}

TEST(EvidenceReport, RecordsEquivocationWithoutPenalty) {
  World world;
  const StateChanges before = world.state().records();
  accept(world, office_key("EC"), votes());
  EXPECT_EQ(world.state().changed_since(before), std::vector{record_key()});
  const auto record = world.state().record<v1::EvidenceRecord>(record_key());
  EXPECT_EQ(record.participant(), "AE");
  EXPECT_EQ(record.epoch(), 1U);
  EXPECT_EQ(record.view(), 7U);
  EXPECT_EQ(record.reported_by(), "EC");
  EXPECT_EQ(record.at_ms(), world.now().value);
  EXPECT_EQ(record.envelope_id().size(), Digest::kSize);
}

TEST(EvidenceReport, RefusesSecondProofAgainstSameKey) {
  World world;
  accept(world, root("IN"), checkpoints());
  EXPECT_EQ(world.state().record<v1::EvidenceRecord>(record_key()).log_size(), 5U);
  expect_refused(world, root("EC"), votes(), Reason::KNOWN_EVIDENCE, kPair + "node_key");
}

/// A replaced key may still be in use somewhere, or may have equivocated before it was replaced.
TEST(EvidenceReport, AcceptsEvidenceAgainstReplacedKey) {
  World world;
  accept(world, root("AE"), register_node("AE/node2"));
  accept(world, root("IN"), votes());
}

TEST(EvidenceReport, GuardsInOrder) {
  World world;
  v1::Event event = votes();
  v1::EvidencePair& pair = *event.mutable_evidence_report()->mutable_pair();
  pair.mutable_second()->set_block(std::string(Digest::kSize, 'c'));
  pair.set_participant("IN");
  pair.set_node_key(root("AE").public_bytes());
  expect_refused(world, root("LR"), event, Reason::NOT_A_PARTICIPANT);
  expect_refused(world, observer("WDC"), event, Reason::NOT_A_PARTICIPANT);
  expect_refused(world, node("EC"), event, Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, trader("EC", "EC-TRADER-01"), event, Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("EC"), event, Reason::UNKNOWN_KEY, kPair + "node_key");
  pair.set_node_key(node("AE").public_bytes());
  expect_refused(world, root("EC"), event, Reason::WRONG_PARTY, kPair + "participant");
  pair.set_participant("AE");
  expect_refused(world, root("EC"), event, Reason::PROOF_INVALID, kPair + "second");
}

}  // namespace
}  // namespace kimberlite::test
