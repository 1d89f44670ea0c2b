// Tests activating a rules version that one node's release does not support. That node must exit with a clear error,
// lose nothing, and resume after its upgrade. kimberlited_next stands in for the next release.
#include <gtest/gtest.h>
#include <signal.h>
#include <sys/wait.h>

#include <filesystem>
#include <optional>
#include <string>

#include "proto/rules_features.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"
#include "tests/cluster/harness/rules_upgrade.h"

namespace kimberlite::cluster {
namespace {

constexpr int kExitTooOld = 3;
constexpr std::uint32_t kNextVersion = kNewestRulesVersion + 1;

TEST(TooOldNode, BlocksActivationOfNewRulesWhileConnected) {
  DaemonNetwork network({.daemon = KIMBERLITED_NEXT_PATH});
  const std::string& late = network.codes().front();
  const std::string& through = network.codes().back();
  network.upgrade(late);  // This build supports one rules version fewer than the others.
  start_ready(network);
  ASSERT_TRUE(wait_rules_known(network, through, kNewestRulesVersion, kWaitTimeoutMs));
  EXPECT_EQ(submit_for_outcome(network, through, sign_rules_begin(network, kNextVersion)), "NODES_NOT_READY");
}

TEST(TooOldNode, ExitsWithAReasonAndResumesAfterUpgrade) {
  ReadyNetwork network({.daemon = KIMBERLITED_NEXT_PATH});
  const std::string& late = network.codes().front();
  const std::string& through = network.codes().back();
  ASSERT_TRUE(wait_rules_known(network, through, kNextVersion, kWaitTimeoutMs));
  network.signal(late, SIGKILL);
  ASSERT_EQ(submit_for_outcome(network, through, sign_rules_begin(network, kNextVersion)), "final");
  ASSERT_EQ(submit_for_outcome(network, through, network.issue("BW", "EC", 1)), "final");

  // The node discovers the new rules version in the blocks that it missed.
  network.upgrade(late);
  const auto ends = [&] {
    network.start(late);
    std::optional<int> ended;
    wait_until(kWaitTimeoutMs, [&] { return (ended = network.reap(late)).has_value(); });
    return ended && WIFEXITED(*ended) ? WEXITSTATUS(*ended) : -1;
  };
  for (int start = 1; start <= 2; ++start) {
    std::filesystem::remove(network.log_file(late));
    EXPECT_EQ(ends(), kExitTooOld) << "start " << start;
    const std::string log = read(network.log_file(late));
    EXPECT_NE(log.find("RULES_TOO_NEW"), std::string::npos) << log;
    EXPECT_NE(log.find("Install release 9.9.0 or a newer release"), std::string::npos) << log;
  }

  network.set_launch(late, {});
  network.start(late);
  ASSERT_TRUE(network.wait_ready(late, kWaitTimeoutMs)) << network.describe();
  EXPECT_EQ(submit_for_outcome(network, late, network.issue("BW", "EC", 2)), "final");
  ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs)) << network.describe();
}

}  // namespace
}  // namespace kimberlite::cluster
