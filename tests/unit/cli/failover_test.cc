// Tests the order of failover, its result, and the memory of silent nodes. The callbacks fake each response, and the
// tests supply the times, so no connection is made and nothing waits.
#include "cli/nodes/failover.h"

#include <gtest/gtest.h>

#include <chrono>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <vector>

namespace kimberlite::cli {
namespace {

class Failover : public testing::Test {
 protected:
  using Seconds = std::chrono::seconds;
  static constexpr Seconds kTimeout{600};
  static constexpr RequestKind kGrpc{NodePort::kGrpc, 600'000};
  static constexpr RequestKind kHttp{NodePort::kHttp, 600'000};

  void SetUp() override { list_.reset(&warnings_); }
  void TearDown() override { list_.reset(nullptr); }

  /// Records that a request to the node timed out at `at`.
  void time_out(std::size_t node, RequestKind kind, FailoverList::Time at) {
    const Error error{Reason::UNAVAILABLE, nodes_[node].name, ""};
    list_.record(nodes_[node], kind, &error, at - std::chrono::milliseconds(kind.timeout_ms), at);
  }

  /// Calls the nodes, which fail as given. Returns the resulting "REASON node", or "" on success.
  std::string error_from_nodes(const std::map<std::string, Reason>& failures, RequestKind kind = kGrpc) {
    called_.clear();
    const auto call = [&](const NodeAddress& node) -> Result<void> {
      called_ += node.name + " ";
      const auto failure = failures.find(node.name);
      if (failure == failures.end()) return {};
      return fail(failure->second, node.name, "");
    };
    const auto is_ready = [&](const NodeAddress& node) { return !not_ready_.contains(node.name); };
    const auto result = try_nodes<void>(nodes_, {.kind = kind, .call = call, .is_ready = is_ready});
    return result ? "" : std::string(reason_name(result.error().reason)) + " " + result.error().field;
  }

  const std::vector<NodeAddress> nodes_{{"AE", "ae:1", "ae:2"}, {"BW", "bw:1", "bw:2"}, {"EC", "ec:1", "ec:2"}};
  const FailoverList::Time now_ = std::chrono::steady_clock::now();
  FailoverList& list_ = failover_list();
  std::ostringstream warnings_;
  std::set<std::string> not_ready_;
  std::string called_;
};

TEST_F(Failover, SucceedsIfAnyNodeResponds) {
  EXPECT_EQ(error_from_nodes({}), "");
  EXPECT_EQ(error_from_nodes({{"AE", Reason::UNAVAILABLE}, {"BW", Reason::NOT_A_PARTICIPANT}}), "");
}

// Reporting UNAVAILABLE would suggest an outage, although another node has replied that the record does not exist.
TEST_F(Failover, PrefersDefiniteErrorToOfflineNode) {
  EXPECT_EQ(error_from_nodes({{"AE", Reason::UNAVAILABLE}, {"BW", Reason::NOT_FOUND}}), "NOT_FOUND BW");
  EXPECT_EQ(error_from_nodes({{"AE", Reason::UNAVAILABLE}, {"BW", Reason::OVERLOADED}, {"EC", Reason::BAD_REQUEST}}),
            "BAD_REQUEST EC");
}

TEST_F(Failover, ReturnsFirstErrorIfAllNodesAreOffline) {
  EXPECT_EQ(error_from_nodes({{"AE", Reason::UNAVAILABLE}, {"BW", Reason::OVERLOADED}, {"EC", Reason::UNAVAILABLE}}),
            "UNAVAILABLE AE");
}

TEST_F(Failover, DoesNotRememberAQuickFailure) {
  const Error refused{Reason::UNAVAILABLE, "AE", ""};
  list_.record(nodes_[0], kGrpc, &refused, now_, now_);
  EXPECT_EQ(error_from_nodes({}), "");
  EXPECT_EQ(called_, "AE ");
  EXPECT_EQ(warnings_.str(), "");
}

TEST_F(Failover, TriesASilentNodeLastOnBothPortsAndWarnsOnce) {
  time_out(0, kGrpc, now_);
  for (const RequestKind kind : {kGrpc, kHttp, kGrpc}) {
    EXPECT_EQ(error_from_nodes({}, kind), "");
    EXPECT_EQ(called_, "BW ");
  }
  time_out(0, kHttp, now_);
  EXPECT_EQ(error_from_nodes({}, kHttp), "");
  EXPECT_EQ(warnings_.str(),
            "warning: the node AE (ae:1) did not respond in time, so the other nodes are tried first.\n");
}

TEST_F(Failover, PrefersANodeThatIsNotReadyToASilentOne) {
  time_out(0, kGrpc, now_);
  not_ready_ = {"BW", "EC"};
  EXPECT_EQ(error_from_nodes({{"BW", Reason::UNAVAILABLE}}), "");
  EXPECT_EQ(called_, "BW EC ");
}

TEST_F(Failover, WaitsForASilentNodeAgainOnlyIfNoOtherResponds) {
  time_out(0, kGrpc, now_);
  EXPECT_EQ(error_from_nodes({{"BW", Reason::NOT_A_PARTICIPANT}, {"EC", Reason::UNAVAILABLE}}), "UNAVAILABLE AE");
  EXPECT_EQ(called_, "BW EC ");
  EXPECT_EQ(error_from_nodes({{"BW", Reason::UNAVAILABLE}, {"EC", Reason::UNAVAILABLE}}), "");
  EXPECT_EQ(called_, "BW EC AE ");
  EXPECT_EQ(error_from_nodes({}), "");
  EXPECT_EQ(called_, "AE ") << "a node that has responded is preferred again";
}

TEST_F(Failover, RequestForOneNodeFailsAtOnceOnlyOnItsSilentPort) {
  time_out(0, kHttp, now_);
  const auto succeed = [] { return Result<void>(); };
  EXPECT_FALSE(call_unless_silent(nodes_[0], kHttp, succeed));
  EXPECT_TRUE(call_unless_silent(nodes_[0], kGrpc, succeed));
}

TEST_F(Failover, MissedShortTimeoutSaysNothingAboutALongerOne) {
  time_out(0, {NodePort::kHttp, 2'000}, now_);
  EXPECT_TRUE(list_.is_silent(nodes_[0], 2'000, now_));
  EXPECT_FALSE(list_.is_silent(nodes_[0], 10'000, now_));
}

TEST_F(Failover, SilentNodeGetsAnotherChanceAlthoughAnotherStaysSilent) {
  const auto memory = kTimeout * kSilenceMemoryTimeouts;
  time_out(0, kGrpc, now_);
  for (int concurrent = 0; concurrent < 100; ++concurrent) time_out(1, kGrpc, now_ + memory);
  EXPECT_TRUE(list_.is_silent(nodes_[0], kGrpc.timeout_ms, now_ + memory)) << "the wait for BW does not count";
  EXPECT_FALSE(list_.is_silent(nodes_[0], kGrpc.timeout_ms, now_ + memory + kTimeout));
  EXPECT_TRUE(list_.is_silent(nodes_[1], kGrpc.timeout_ms, now_ + memory + kTimeout));
}

TEST_F(Failover, EndOfAnOlderStreamDoesNotClearASilence) {
  time_out(0, kGrpc, now_);
  list_.record(nodes_[0], kGrpc, nullptr, now_ - Seconds(1), now_ + Seconds(1));
  EXPECT_TRUE(list_.is_silent(nodes_[0], kGrpc.timeout_ms, now_));
}

}  // namespace
}  // namespace kimberlite::cli
