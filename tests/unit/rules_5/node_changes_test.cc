// Tests the waiting period between a participant's node changes, at several network sizes.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <string>

#include "node/ledger/voting_set.h"
#include "proto/base/civil_time.h"
#include "tests/unit/rules_4/rules_4_world.h"
#include "tests/world/genesis.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

class NodeChanges : public testing::TestWithParam<int> {
 protected:
  static std::string code(int index) {
    return {static_cast<char>('B' + index / 26), static_cast<char>('A' + index % 26)};
  }

  static World network_under(std::uint32_t rules) {
    v1::Genesis genesis = new_genesis("test.example/node-changes");
    genesis.set_rules(rules);
    for (int index = 0; index < GetParam(); ++index) add_participant(genesis, code(index));
    genesis.mutable_chair()->set_chair("BA");
    genesis.mutable_chair()->set_term(2007);
    genesis.mutable_parameters()->set_node_change_rest_hours(24);
    World world(genesis);
    world.set_time(*parse_time("2007-03-01T12:00:00Z"));
    return world;
  }

  /// Makes a new key the participant's validator. Returns the message of the refusal, or "".
  std::string replace_node(World& world, const std::string& participant = "BA") {
    const std::string name = "node" + std::to_string(++keys_);
    const Signer key = fresh_key(participant, name);
    const Outcome outcome = world.submit(root(participant), register_node(participant + "/" + name));
    if (outcome.refusal) return outcome.refusal->message.text();
    accept(world, key, event_from({{"action", "node.ready"}, {"public_key", key.public_key().hex()}}));
    world.begin_next_epoch();
    EXPECT_TRUE(voting_set(world.state()).validators.index_of(key.public_key()));
    EXPECT_EQ(static_cast<int>(voting_set(world.state()).validators.size()), GetParam());
    return "";
  }

 private:
  int keys_ = 0;
};

INSTANTIATE_TEST_SUITE_P(Validators, NodeChanges, testing::Values(4, 5, 7, 16, 60));

TEST_P(NodeChanges, ALostMachineIsReplacedAndItsAddressCorrectedOnTheDayOfAKeyChange) {
  World world = network_under(5);
  EXPECT_EQ(replace_node(world), "");
  EXPECT_EQ(replace_node(world), "");
  accept(world, root("BA"), R"({"action":"node.set_address","node_address":"spare.example:7100"})");
  world.begin_next_epoch();
  EXPECT_THAT(replace_node(world), testing::HasSubstr("after 2007-03-02T12:00:00Z"));
  expect_refused(world, root("BA"), retire_node(), Reason::TOO_MANY_CHANGES);
  EXPECT_EQ(replace_node(world, "BB"), "");
  world.set_time(*parse_time("2007-03-02T11:59:59.999Z"));
  EXPECT_NE(replace_node(world), "");
  world.set_time(*parse_time("2007-03-02T12:00:00Z"));
  EXPECT_EQ(replace_node(world), "");
}

TEST_P(NodeChanges, ConstantAttemptsGainOnlyTwoEpochsHoweverLongTheNodeHasRested) {
  constexpr int kDays = 10;
  constexpr int kAttemptsPerDay = 6;
  for (const std::uint32_t rules : {4U, 5U}) {
    World world = network_under(rules);
    EXPECT_EQ(replace_node(world), "");
    world.advance_days(100);
    int changes = 0;
    for (int attempt = 0; attempt < kDays * kAttemptsPerDay; ++attempt) {
      changes += replace_node(world).empty() ? 1 : 0;
      world.set_time(TimeMs{world.now().value + kDayMs / kAttemptsPerDay});
    }
    EXPECT_EQ(changes, rules == 4 ? kDays : kDays + 2);
  }
}

TEST_P(NodeChanges, Version4NamesTheTimeAndAnUpgradeEndsTheWait) {
  World world = network_under(4);
  EXPECT_EQ(replace_node(world), "");
  EXPECT_THAT(replace_node(world), testing::ContainsRegex("after 2007-03-02T12:00:00Z.*another participant's node"));
  accept(world, root("BA"), R"({"action":"rules.begin","number":5})");
  world.set_time(TimeMs{world.now().value + 1});
  EXPECT_EQ(replace_node(world), "");
}

}  // namespace
}  // namespace kimberlite::ledger
