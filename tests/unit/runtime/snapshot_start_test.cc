// Tests a whole node that creates its store from a snapshot, starts, and votes. snapshot_sync_test.cc covers faulty
// peers.
#include "node/runtime/daemon/snapshot_start.h"

#include <gtest/gtest.h>

#include <chrono>
#include <filesystem>

#include "node/runtime/daemon/node.h"
#include "proto/base/release.h"
#include "tests/unit/runtime/test_network.h"

namespace kimberlite::runtime {
namespace {

constexpr std::uint64_t kBlocksApart = 4;

// The node has lost its disk. It rejoins with a new key, from a snapshot that the other nodes took meanwhile.
TEST(SnapshotStart, ANodeJoinsAndItsVoteCounts) {
  TestNetwork network(kFour);
  for (const auto& code : kFour) network.configuration(code).snapshot_every_blocks = kBlocksApart;
  network.start_all();
  std::uint64_t number = 0;
  const auto issue = [&](const std::string& through) {
    const auto result = network.submit(through, network.issue("BW", "EC", ++number));
    ASSERT_EQ(result.outcome, Outcome::kFinal) << network.node(through).status().core.why;
  };
  for (int i = 0; i < 5; ++i) issue("AE");
  network.stop("IN");
  std::filesystem::remove_all(network.configuration("IN").data_dir);
  const auto key = SecretKey::generate();
  ASSERT_EQ(network.submit("AE", network.register_node("IN", key.public_key())).outcome, Outcome::kFinal);
  network.set_node_key("IN", key);
  for (int i = 0; i < 10; ++i) issue("AE");

  const auto made = make_store_from_snapshot(network.configuration("IN"), node_software());
  ASSERT_TRUE(made) << made.error().to_string();
  network.start("IN");
  const auto joined_at = network.node("IN").snapshot()->tip().height.value;
  EXPECT_GE(joined_at, 2 * kBlocksApart);
  EXPECT_EQ(joined_at % kBlocksApart, 0U);
  ASSERT_TRUE(network.wait_epoch(2));
  EXPECT_TRUE(network.wait_equal(network.node("AE").snapshot()->tip().height.value));
  EXPECT_TRUE(network.wait_votes("IN"));
  network.stop("AE");
  issue("IN");
  EXPECT_TRUE(network.wait_equal(network.node("IN").snapshot()->tip().height.value));
  const auto one = network.node("IN").snapshot();
  const auto other = network.node("BW").snapshot();
  EXPECT_EQ(*one->leaves(LogIndex{}, 1'000, 1U << 30U), *other->leaves(LogIndex{}, 1'000, 1U << 30U));
  // The call does nothing if a store already exists.
  network.stop("IN");
  EXPECT_TRUE(make_store_from_snapshot(network.configuration("IN"), node_software()));
}

// AE is the only peer that the genesis document still describes, and it takes no snapshots.
TEST(SnapshotStart, ANodeFindsTheNewKeysOfThePeersThatHaveASnapshot) {
  TestNetwork network(kFour);
  for (const auto& code : kFour) network.configuration(code).snapshot_every_blocks = code == "AE" ? 0 : kBlocksApart;
  network.start_all();
  for (const std::string code : {"BW", "EC", "IN"}) {
    const auto key = SecretKey::generate();
    ASSERT_EQ(network.submit("AE", network.register_node(code, key.public_key())).outcome, Outcome::kFinal);
    network.stop(code);
    network.set_node_key(code, key);
    if (code != "IN") network.start(code);
  }
  std::filesystem::remove_all(network.configuration("IN").data_dir);
  for (std::uint64_t number = 1; number <= kBlocksApart; ++number)
    ASSERT_EQ(network.submit("AE", network.issue("BW", "EC", number)).outcome, Outcome::kFinal);

  const auto made = make_store_from_snapshot(network.configuration("IN"), node_software());
  ASSERT_TRUE(made) << made.error().to_string();
  network.start("IN");
  EXPECT_TRUE(network.wait_equal(network.node("AE").snapshot()->tip().height.value));
  EXPECT_TRUE(network.wait_votes("IN"));
}

// After a disaster, a single peer may be left. The limit only tells the node's two waits apart.
TEST(SnapshotStart, ANodeOfASmallNetworkDoesNotWaitForASnapshot) {
  TestNetwork network(kFour);
  network.start("BW");
  const auto began = std::chrono::steady_clock::now();
  ASSERT_TRUE(make_store_from_snapshot(network.configuration("IN"), node_software()));
  EXPECT_LT(std::chrono::steady_clock::now() - began, std::chrono::seconds(59));
}

}  // namespace
}  // namespace kimberlite::runtime
