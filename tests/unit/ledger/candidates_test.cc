// Tests candidates: registered nodes that join the validator set only after they send `node.ready`.
#include <gtest/gtest.h>

#include <string>

#include "kimberlite/v1/roll.pb.h"
#include "node/ledger/voting_set.h"
#include "tests/world/ledger.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

v1::Event ready(const std::string& key_name) {
  return with(R"({"action":"node.ready"})", {{"public_key", key_named(key_name).public_key().hex()}});
}

Signer node_named(const std::string& participant, const std::string& name) {
  return {participant, &key_named(name)};
}

bool in_set(const World& world, const std::string& key_name) {
  return voting_set(world.state()).validators.index_of(key_named(key_name).public_key()).has_value();
}

TEST(CandidateNodes, NodeVotesOnlyAfterItSendsReady) {
  World world = new_world();
  accept(world, root("BW"), register_node("BW/node2"));
  EXPECT_TRUE(in_set(world, "BW/node")) << "the old node remains a validator until the new node is ready";
  EXPECT_EQ(voting_set(world.state()).epoch, Epoch{1});
  ASSERT_EQ(candidates(world.state()).size(), 1U);
  EXPECT_EQ(candidates(world.state())[0].address, "node.BW.example:7000");
  expect_refused(world, root("BW"), ready("BW/node2"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, node("BW"), ready("BW/node2"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, node_named("BW", "BW/node2"), ready("BW/node"), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, node_named("BW", "BW/node2"), ready("BW/node2"));
  EXPECT_TRUE(in_set(world, "BW/node2"));
  EXPECT_FALSE(in_set(world, "BW/node"));
  EXPECT_TRUE(candidates(world.state()).empty());
  world.begin_next_epoch();
  expect_refused(world, node("BW"), ready("BW/node"), Reason::KEY_REVOKED);
}

// If they counted, three admissions with nodes that never run would halt a network of four healthy nodes.
TEST(CandidateNodes, CandidatesDoNotCountForQuorum) {
  World world = new_world(3);
  for (const std::string code : {"NA", "NB", "NC"})
    accept(world, root("EC"), with(admit(code), {{"motion", world.adopt("admit:" + code)}}));
  EXPECT_EQ(voting_set(world.state()).validators.size(), 8U);
  EXPECT_EQ(candidates(world.state()).size(), 3U);
}

TEST(CandidateNodes, LaterCandidateReplacesEarlierOne) {
  World world = new_world();
  accept(world, root("BW"), register_node("BW/node2"), register_node("BW/node3"));
  EXPECT_EQ(candidates(world.state()).size(), 1U);
  expect_refused(world, node_named("BW", "BW/node2"), ready("BW/node2"), Reason::KEY_REVOKED);
  accept(world, root("BW"), retire_node());
  EXPECT_TRUE(candidates(world.state()).empty());
  EXPECT_FALSE(in_set(world, "BW/node"));
}

}  // namespace
}  // namespace kimberlite::ledger
