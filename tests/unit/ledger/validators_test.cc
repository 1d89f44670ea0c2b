// Tests changes to the validator set: registering, replacing and retiring nodes, admission and withdrawal, and the
// limit on changes per epoch. The test network has 8 validators, so f = 2.
#include <gtest/gtest.h>

#include <string>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/membership/validators.h"
#include "node/ledger/state_key.h"
#include "node/ledger/voting_set.h"
#include "tests/world/ledger.h"

namespace kimberlite::test {

using namespace ledger;

namespace {

VotingSet set_of(const World& world) {
  return voting_set(world.state());
}

bool in_set(const World& world, const std::string& key_name) {
  return set_of(world).validators.index_of(key_named(key_name).public_key()).has_value();
}

TEST(Validators, GenesisGivesTheSetOfEpochOne) {
  const World world;
  EXPECT_EQ(set_of(world).epoch, Epoch{1});
  EXPECT_EQ(set_of(world).validators.size(), 8U);
}

TEST(Validators, NewNodeKeyReplacesOldOneInNextEpoch) {
  World world;
  accept(world, root("BW"), register_node("BW/node2"));
  EXPECT_EQ(set_of(world).epoch, Epoch{2});
  EXPECT_EQ(set_of(world).validators.size(), 8U);
  EXPECT_TRUE(in_set(world, "BW/node2"));
  EXPECT_FALSE(in_set(world, "BW/node"));
  const auto old_key = world.state().record<v1::KeyRecord>(signing_key_key(node("BW").public_key().view()));
  EXPECT_EQ(old_key.revoked_ms(), world.now().value);
}

TEST(Validators, NodeKeyCannotBeRegisteredTwice) {
  World world;
  expect_refused(world, root("BW"), register_node("BW/node"), Reason::KEY_EXISTS, "events[0].node_register.public_key");
  expect_refused(world, root("BW"), register_node("EC/root"), Reason::KEY_EXISTS, "events[0].node_register.public_key");
  accept(world, root("BW"), register_node("BW/node2"));
  world.begin_next_epoch();
  expect_refused(world, root("BW"), register_node("BW/node"), Reason::KEY_EXISTS, "events[0].node_register.public_key");
}

TEST(Validators, OnlyRootKeyChangesTheNode) {
  World world;
  expect_refused(world, node("BW"), register_node("BW/node2"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, office_key("BW"), register_node("BW/node2"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, office_key("BW"), retire_node(), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, office_key("BW"), withdraw(), Reason::SIGNER_NOT_AUTHORISED);
}

TEST(Validators, FutureMemberCannotRegisterNode) {
  World world;  // LR is admitted only on 4 May.
  expect_refused(world, root("LR"), register_node("LR/node2"), Reason::NOT_A_PARTICIPANT);
}

TEST(Validators, EpochAllowsAtMostFChanges) {
  World world;
  accept(world, root("BW"), register_node("BW/node2"));
  accept(world, root("EC"), register_node("EC/node2"));
  expect_refused(world, root("IN"), register_node("IN/node2"), Reason::TOO_MANY_CHANGES);
  expect_refused(world, root("IN"), retire_node(), Reason::TOO_MANY_CHANGES);
  expect_refused(world, root("IN"), withdraw(), Reason::TOO_MANY_CHANGES);
  expect_refused(world, root("EC"), admit("NA"), Reason::TOO_MANY_CHANGES);
  world.begin_next_epoch();
  EXPECT_EQ(set_of(world).epoch, Epoch{2});
  accept(world, root("IN"), register_node("IN/node2"));
  EXPECT_EQ(set_of(world).epoch, Epoch{3});
}

TEST(Validators, NodeChangesRespectWaitingPeriod) {
  v1::Genesis genesis = small_genesis();
  genesis.mutable_parameters()->set_node_change_rest_hours(24);
  World world(genesis);
  accept(world, root("BW"), register_node("BW/node2"));
  world.begin_next_epoch();
  expect_refused(world, root("BW"), register_node("BW/node3"), Reason::TOO_MANY_CHANGES);
  expect_refused(world, root("BW"), retire_node(), Reason::TOO_MANY_CHANGES);
  accept(world, root("IN"), register_node("IN/node2"));
  world.begin_next_epoch();
  world.advance_days(1);
  accept(world, root("BW"), retire_node());
  world.begin_next_epoch();
  expect_refused(world, root("BW"), register_node("BW/node3"), Reason::TOO_MANY_CHANGES);
  accept(world, root("BW"), withdraw());  // The waiting period does not apply to a withdrawal.
}

TEST(Validators, EnvelopeWithTooManyChangesAppliesNone) {
  World world;
  const StateChanges before = world.state().records();
  const Outcome outcome =
      world.submit(root("BW"), {register_node("BW/n2"), register_node("BW/n3"), register_node("BW/n4")});
  EXPECT_EQ(outcome.verdict(), "TOO_MANY_CHANGES");
  EXPECT_EQ(outcome.refusal->event_index, 2U);
  EXPECT_TRUE(world.state().changed_since(before).empty());
}

TEST(Validators, RetiringNodeKeepsMembership) {
  World world;
  accept(world, root("BW"), retire_node());
  EXPECT_FALSE(in_set(world, "BW/node"));
  world.begin_next_epoch();
  expect_refused(world, root("BW"), retire_node(), Reason::NO_VOTING_NODE);
  accept(world, office_key("BW"), production(world, "BW-0000001", "EC"));
  expect_refused(world, root("BW"), register_node("BW/node2"), Reason::MISSING_FIELD,
                 "events[0].node_register.node_address");
  accept(world, root("BW"), register_node("BW/node2", "node.example:7000"));
}

TEST(Validators, AtLeastFourRemain) {
  World world;
  for (const std::string code : {"BW", "EC", "IN", "AE"}) {
    accept(world, root(code), retire_node());
    world.begin_next_epoch();
  }
  ASSERT_EQ(set_of(world).validators.size(), 4U);
  expect_refused(world, root("ZA"), retire_node(), Reason::TOO_FEW_VALIDATORS);
  expect_refused(world, root("ZA"), withdraw(), Reason::TOO_FEW_VALIDATORS);
  accept(world, root("ZA"), register_node("ZA/node2"));
}

TEST(Validators, DevelopmentNetworkMayShrinkToOne) {
  v1::Genesis genesis = small_genesis();
  genesis.set_development(true);
  World world(genesis);
  for (const std::string code : {"BW", "EC", "IN", "AE", "ZA", "CI", "GH"}) {
    accept(world, root(code), retire_node());
    world.begin_next_epoch();
  }
  world.set_time(TimeMs{world.now().value + 200 * kDayMs});
  expect_refused(world, root("LR"), retire_node(), Reason::TOO_FEW_VALIDATORS);
}

TEST(Participants, TheChairAdmitsWithRootKeyAndNode) {
  World world;
  accept(world, root("EC"), admit("NA"));
  EXPECT_TRUE(in_set(world, "NA/node"));
  EXPECT_EQ(set_of(world).addresses.at("NA"), "node.NA.example:7000");
  accept(world, root("NA"), register_office("NA", "NA-AUTHORITY"));
  world.begin_next_epoch();
  expect_refused(world, root("EC"), admit("NA"), Reason::PARTICIPANT_EXISTS, "events[0].participant_admit.code");
}

TEST(Participants, AdmissionWithoutNodeKeepsValidatorSet) {
  World world;
  accept(world, root("EC"), admit("NA", false));
  EXPECT_EQ(set_of(world).epoch, Epoch{1});
}

TEST(Participants, OnlyTheChairAdmits) {
  World world;
  expect_refused(world, root("BW"), admit("NA"), Reason::NOT_CHAIR);
  expect_refused(world, office_key("EC"), admit("NA"), Reason::NOT_CHAIR);
}

TEST(Participants, AdmissionRequiresUnusedKeys) {
  World world;
  expect_refused(world, root("EC"), with(admit("NA"), {{"root_key", root("BW").public_key().hex()}}),
                 Reason::KEY_EXISTS, "events[0].participant_admit.root_key");
  for (const Signer& taken : {node("BW"), root("NA")})
    expect_refused(world, root("EC"), with(admit("NA"), {{"node_key", taken.public_key().hex()}}), Reason::KEY_EXISTS,
                   "events[0].participant_admit.node_key");
}

TEST(Participants, WithdrawnParticipantCannotImportOrVote) {
  World world;
  accept(world, root("ZA"), withdraw());
  EXPECT_FALSE(in_set(world, "ZA/node"));
  expect_refused(world, office_key("BW"), production(world, "BW-0000001", "ZA"), Reason::IMPORTER_NOT_PARTICIPANT);
  world.begin_next_epoch();
  expect_refused(world, root("ZA"), withdraw(), Reason::NOT_A_PARTICIPANT);
  expect_refused(world, root("EC"), admit("ZA"), Reason::PARTICIPANT_EXISTS);
}

}  // namespace
}  // namespace kimberlite::test
