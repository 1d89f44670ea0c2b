// Tests following the log while nodes die: no leaf may be missed or repeated.
#include "cli/nodes/follow.h"

#include <gtest/gtest.h>
#include <signal.h>

#include <optional>

#include "cli/home/home.h"
#include "proto/log/block.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::cluster {
namespace {

constexpr std::int64_t kResponseTimeoutMs = 10'000;

class Follow : public testing::Test {
 protected:
  void SetUp() override {
    config_ = *cli::load_client_config({.home = network_.folder().string()});
    commit(1);
  }

  void commit(std::uint64_t number) {
    const std::string code = network_.runs(config_.default_node) ? config_.default_node : other();
    cluster::commit(network_, code, number);
  }

  std::string other() const { return network_.codes()[network_.codes().front() == config_.default_node ? 1 : 0]; }

  /// Checks the leaf's index and counts it. Returns false once `envelopes_wanted` envelopes have arrived.
  bool on_leaf(const v1::WatchResponse& response, std::uint64_t envelopes_wanted) {
    EXPECT_EQ(response.index(), leaves_++);
    if (!decode_block_leaf(response.leaf())) ++envelopes_;
    return envelopes_ < envelopes_wanted;
  }

  ReadyNetwork network_;
  cli::ClientConfig config_;
  std::uint64_t leaves_{};
  std::uint64_t envelopes_{};
};

TEST_F(Follow, FailsOverToAnotherNode) {
  const auto each = [&](const v1::WatchResponse& response) {
    if (leaves_ == 0) {
      network_.signal(config_.default_node, SIGKILL);
      commit(2);
    }
    return on_leaf(response, 2);
  };
  const auto interrupted = [](const Error& why, std::uint64_t) { ADD_FAILURE() << why.to_string(); };
  const auto followed = cli::follow_log(config_, kResponseTimeoutMs, 0, {each, interrupted});
  EXPECT_TRUE(followed) << followed.error().to_string();
}

TEST_F(Follow, WaitsForNodesToComeBack) {
  int interruptions = 0;
  const auto each = [&](const v1::WatchResponse& response) {
    if (leaves_ == 0) network_.kill_all();
    return on_leaf(response, 2);
  };
  const auto interrupted = [&](const Error& why, std::uint64_t next) {
    EXPECT_EQ(why.reason, Reason::UNAVAILABLE);
    EXPECT_EQ(next, leaves_);
    if (++interruptions > 1) return;
    start_ready(network_);
    commit(2);
  };
  const auto followed = cli::follow_log(config_, kResponseTimeoutMs, 0, {each, interrupted});
  EXPECT_TRUE(followed) << followed.error().to_string();
  EXPECT_GE(interruptions, 1);
}

TEST(FollowStoppedNetwork, FailsIfNoNodeEverResponded) {
  const DaemonNetwork network({});
  const cli::ClientConfig config = cli::load_client_config({.home = network.folder().string()}).value();
  const auto each = [](const v1::WatchResponse&) { return false; };
  const auto interrupted = [](const Error& why, std::uint64_t) { ADD_FAILURE() << why.to_string(); };
  for (const std::optional<std::uint64_t> from : {std::optional<std::uint64_t>(0), std::optional<std::uint64_t>()}) {
    const Error error = test::error_of(cli::follow_log(config, kResponseTimeoutMs, from, {each, interrupted}));
    EXPECT_EQ(error.reason, Reason::UNAVAILABLE) << error.to_string();
  }
}

}  // namespace
}  // namespace kimberlite::cluster
