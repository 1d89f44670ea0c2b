// Tests epoch links that a disaster recovery produced: a valid link is accepted, and each defect gets the right error.
#include "proto/recovery/disaster_recovery.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "proto/messages/strict.h"
#include "proto/validators/epoch_chain.h"
#include "sample_proof.h"
#include "sample_recovery.h"
#include "samples.h"
#include "tests/world/must.h"

namespace kimberlite {
namespace {

using ::testing::StartsWith;

/// Returns the sample network's validators, with new keys for the last `changed` of them.
ValidatorSet nodes_with(std::size_t changed) {
  std::vector<Validator> validators = test::sample_network().validators.all();
  for (std::size_t i = 1; i <= changed; ++i)
    validators[validators.size() - i].key = test::sample_key(static_cast<unsigned char>(20 + i)).public_key();
  return ValidatorSet(std::move(validators));
}

Result<EpochSets> walk_links(const std::vector<v1::EpochLink>& links) {
  v1::EpochChain chain;
  for (const v1::EpochLink& link : links) *chain.add_links() = link;
  return verify_epoch_chain(test::sample_network(), serialize_canonical(chain));
}

const test::SampleRecovery kValidRecovery{.voters = nodes_with(0), .next = nodes_with(2)};

TEST(DisasterRecovery, RootKeysOfAQuorumLeadToTheNextSet) {
  const auto known = test::must(walk_links({test::make_recovery_link(kValidRecovery)}));
  EXPECT_EQ(known->sets.back().digest(), nodes_with(2).digest());
}

// If an epoch never certified a block, its last block builds directly on the last block of the previous epoch.
TEST(DisasterRecovery, SecondRecoveryCanFollowImmediately) {
  const v1::EpochLink first = test::make_recovery_link(kValidRecovery);
  test::SampleRecovery second{
      .voters = nodes_with(2), .next = nodes_with(3), .epoch = Epoch{2}, .base_record = first.record_leaf()};
  EXPECT_EQ(test::must(walk_links({first, test::make_recovery_link(second)}))->sets.size(), 3U);
  second.base_record.clear();  // use a base block that is signed with the previous epoch's keys
  EXPECT_FALSE(walk_links({first, test::make_recovery_link(second)}));
}

// The validators were lost after they certified the block and before they finalized it.
TEST(DisasterRecovery, RootKeysFinalizeABlockThatValidatorsCertified) {
  test::SampleRecovery sample = kValidRecovery;
  sample.made_by_nodes = true;
  const v1::EpochLink first = test::make_recovery_link(sample);
  EXPECT_EQ(test::must(walk_links({first}))->sets.back().digest(), nodes_with(2).digest());
  const v1::EpochLink second = test::make_recovery_link({.voters = nodes_with(2),
                                                         .next = nodes_with(3),
                                                         .epoch = Epoch{2},
                                                         .base_record = first.record_leaf(),
                                                         .made_by_nodes = true});
  EXPECT_EQ(test::error_of(walk_links({first, second})).field,
            "epochs[1].finalization.rescue.certificate.signatures[2]")
      << "two nodes have different keys in epoch 2, so these votes are invalid";
}

struct InvalidRecovery {
  std::string name;
  test::SampleRecovery sample;
  Reason reason;
  std::string field;  ///< the expected path, relative to the finalization
};

std::vector<InvalidRecovery> invalid_recoveries() {
  const auto with = [](auto alter) {
    test::SampleRecovery sample = kValidRecovery;
    alter(sample);
    return sample;
  };
  const auto altered = [&](std::function<void(v1::Rescue&)> alter) {
    return with([&](auto& sample) { sample.alter = alter; });
  };
  return {
      {"two of four", with([](auto& s) { s.signers = {0, 1}; }), Reason::NOT_ENOUGH_SIGNATURES, ""},
      {"one signer twice", with([](auto& s) { s.signers = {0, 1, 1}; }), Reason::FIELD_OUT_OF_RANGE, ".validators"},
      {"on another block", with([](auto& s) { s.alter_last_block = [](BlockHeader& h) { h.parent = sha256("x"); }; }),
       Reason::PROOF_INVALID, ".rescue"},
      {"not marked as a recovery",
       with([](auto& s) { s.alter_last_block = [](BlockHeader& h) { h.is_recovery = false; }; }), Reason::PROOF_INVALID,
       ".rescue"},
      {"marked as a recovery, but built by the nodes", with([](auto& s) {
         s.made_by_nodes = true;
         s.alter_last_block = [](BlockHeader& h) { h.is_recovery = true; };
       }),
       Reason::PROOF_INVALID, ".rescue"},
      {"built and nullified by the nodes", with([](auto& s) {
         s.made_by_nodes = true;
         s.alter = [](v1::Rescue& r) { r.mutable_certificate()->set_kind(v1::VOTE_KIND_NULLIFY); };
       }),
       Reason::PROOF_INVALID, ".rescue.certificate"},
      {"built by the nodes on another block", with([](auto& s) {
         s.made_by_nodes = true;
         s.alter_last_block = [](BlockHeader& h) { h.parent = sha256("x"); };
       }),
       Reason::PROOF_INVALID, ".rescue"},
      {"the root key of another participant", altered([](auto& r) { r.mutable_roots(0)->Swap(r.mutable_roots(1)); }),
       Reason::PROOF_INVALID, ".rescue.roots"},
      {"no root key", altered([](auto& r) { r.mutable_roots()->RemoveLast(); }), Reason::PROOF_INVALID, ".rescue"},
      {"a key that is not on the ledger", altered([](auto& r) { r.mutable_roots(0)->mutable_map()->clear_siblings(); }),
       Reason::PROOF_INVALID, ".rescue.roots"},
      {"an uncertified block", altered([](auto& r) { r.clear_certificate(); }), Reason::PROOF_INVALID,
       ".rescue.certificate"},
      {"certified by too few", altered([](auto& r) {
         r.mutable_certificate()->mutable_validators()->RemoveLast();
         r.mutable_certificate()->mutable_signatures()->RemoveLast();
       }),
       Reason::NOT_ENOUGH_SIGNATURES, ".rescue.certificate"},
      {"nullified instead of certified",
       altered([](auto& r) { r.mutable_certificate()->set_kind(v1::VOTE_KIND_NULLIFY); }), Reason::PROOF_INVALID,
       ".rescue.certificate"},
      {"no record", altered([](auto& r) { r.clear_record_leaf(); }), Reason::MALFORMED, ".rescue.record_leaf"},
  };
}

TEST(DisasterRecovery, ReportsEachDefect) {
  for (const InvalidRecovery& each : invalid_recoveries()) {
    const Error error = test::error_of(walk_links({test::make_recovery_link(each.sample)}));
    EXPECT_EQ(error.reason, each.reason) << each.name << ": " << error.to_string();
    EXPECT_EQ(error.field, "epochs[0].finalization" + each.field) << each.name << ": " << error.to_string();
  }
}

TEST(DisasterRecovery, RootKeyMustBeCurrentlyValid) {
  v1::KeyRecord record;
  record.set_kind(v1::KEY_KIND_ROOT);
  record.set_party("BW");
  record.set_from_ms(100);
  record.set_to_ms(200);
  EXPECT_FALSE(is_root_key(record, "BW", TimeMs{99}));
  EXPECT_TRUE(is_root_key(record, "BW", TimeMs{100}));
  EXPECT_FALSE(is_root_key(record, "BW", TimeMs{200}));
  EXPECT_FALSE(is_root_key(record, "EC", TimeMs{100}));
  record.set_revoked_ms(50);
  EXPECT_FALSE(is_root_key(record, "BW", TimeMs{100}));
}

TEST(DisasterRecovery, RecoveryBlockRequiresRootKeyProof) {
  v1::EpochLink link = test::make_recovery_link(kValidRecovery);
  link.mutable_finalization()->clear_rescue();
  EXPECT_THAT(test::error_of(walk_links({link})).field, StartsWith("epochs[0].finalization.rescue"));
}

}  // namespace
}  // namespace kimberlite
