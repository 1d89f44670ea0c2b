// Tests that a network survives killed and paused nodes, the loss of its quorum, and a crash of all nodes. After each
// scenario, every envelope that was reported final must be on every node, exactly once and at its reported position.
// Logs and states must be equal, and an audit from genesis must pass.
#include <gtest/gtest.h>
#include <signal.h>

#include <boost/json.hpp>
#include <map>
#include <random>
#include <set>

#include "cli/home/signing.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"
#include "tests/cluster/harness/load.h"

namespace kimberlite::cluster {
namespace {

constexpr std::size_t kPlenty = 1'500;  // More envelopes than any scenario uses.

/// Returns how many of the envelopes are final on the node.
std::size_t count_final(cli::NodeClient& node, const std::vector<Digest>& ids) {
  std::size_t count = 0;
  for (const auto& id : ids) {
    const auto found = node.envelope(id);
    if (found && found->outcome() == v1::OUTCOME_FINAL) ++count;
  }
  return count;
}

/// Checks that every node has each finalized envelope at its reported position.
void expect_finality_holds(DaemonNetwork& network, const std::vector<FinalResponse>& responses) {
  std::set<std::uint64_t> places;
  for (const auto& response : responses)
    EXPECT_TRUE(places.insert(response.log_index).second) << "two envelopes at " << response.log_index;
  for (const auto& code : network.codes()) {
    for (const auto& response : responses) {
      const auto found = network.client(code).envelope(response.id);
      ASSERT_TRUE(found) << code << ": " << found.error().to_string();
      ASSERT_EQ(found->outcome(), v1::OUTCOME_FINAL) << code << " lost " << response.id.hex();
      EXPECT_EQ(found->height(), response.height) << code;
      EXPECT_EQ(found->log_index(), response.log_index) << code;
    }
  }
}

/// Audits every node's log, and checks that it contains exactly `envelopes` envelopes.
void expect_audit(DaemonNetwork& network, std::size_t envelopes) {
  for (const auto& code : network.codes()) {
    const auto printed = run_cli_checked(network, {"--json", "audit", "--tiles", "http://" + network.address(code).http,
                                                   "--genesis", (network.folder() / "genesis.json").string()});
    const auto report = boost::json::parse(printed.output).as_object();
    EXPECT_TRUE(report.at("verified").as_bool());
    EXPECT_EQ(report.at("envelopes").to_number<std::size_t>(), envelopes) << code;
    EXPECT_EQ(report.at("certificate_count").to_number<std::size_t>(), envelopes) << code;
  }
}

/// Stops the load and runs all final checks. REQUIRES: all nodes are running.
void expect_consistent(DaemonNetwork& network, Load& load) {
  load.stop();
  EXPECT_TRUE(load.refusals().empty()) << load.refusals().front();
  ASSERT_FALSE(load.final_responses().empty());
  // Envelopes that got no response also become final, so the pools must drain.
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] {
    for (const auto& code : network.codes()) {
      const auto status = network.client(code).status();
      if (!status || status->pool_envelopes() > 0) return false;
    }
    return true;
  })) << network.describe();
  ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs)) << network.describe();
  expect_finality_holds(network, load.final_responses());
  const std::size_t total = count_final(network.client(network.codes().front()), load.ids());
  EXPECT_GE(total, load.final_responses().size());
  expect_audit(network, total);
}

TEST(Cluster, CommitsOnFourNodes) {
  ReadyNetwork network;
  std::vector<FinalResponse> responses;
  std::uint64_t number = 0;
  for (int round = 0; round < 3; ++round) {
    for (const auto& code : network.codes()) {
      const std::string envelope = network.issue(code, code == "BW" ? "IN" : "BW", ++number);
      const auto response = test::must(network.client(code).submit(envelope, kWaitTimeoutMs));
      ASSERT_EQ(response->outcome(), v1::OUTCOME_FINAL) << response->refusal().reason();
      responses.push_back({cli::id_of_signed_bytes(envelope), response->height(), response->log_index()});
    }
  }
  ASSERT_TRUE(network.wait_equal(responses.back().height, kWaitTimeoutMs)) << network.describe();
  expect_finality_holds(network, responses);
  expect_audit(network, responses.size());
}

TEST(Cluster, KilledNodeCatchesUp) {
  ReadyNetwork network;
  const std::string victim = network.codes()[1];
  Load load(network, 1, kPlenty);
  ASSERT_TRUE(load.wait_more(20));
  network.signal(victim, SIGKILL);
  ASSERT_TRUE(load.wait_more(40)) << network.describe();
  const auto status_output = network.run_cli({"status"});
  EXPECT_NE(
      status_output.output.find(victim + " will be skipped in its next turn as leader, because it did not respond"),
      std::string::npos)
      << status_output.output;
  network.start(victim);
  ASSERT_TRUE(load.wait_more(20)) << network.describe();
  ASSERT_TRUE(network.wait_ready(victim, kWaitTimeoutMs)) << network.describe();
  expect_consistent(network, load);
}

TEST(Cluster, PausedNodeResumes) {
  ReadyNetwork network;
  const std::string victim = network.codes()[2];
  Load load(network, 1, kPlenty);
  ASSERT_TRUE(load.wait_more(20));
  network.signal(victim, SIGSTOP);
  ASSERT_TRUE(load.wait_more(20)) << network.describe();
  network.signal(victim, SIGCONT);
  ASSERT_TRUE(load.wait_more(20)) << network.describe();
  expect_consistent(network, load);
}

TEST(Cluster, TwoOfFourDown) {
  ReadyNetwork network;
  Load load(network, 1, 40);
  ASSERT_TRUE(load.wait_more(40));
  load.stop();
  ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs)) << network.describe();
  const auto& codes = network.codes();
  auto& survivor = network.client(codes[0]);
  const auto before = test::must(survivor.status());
  network.signal(codes[2], SIGKILL);
  network.signal(codes[3], SIGKILL);

  const std::string envelope = network.issue(codes[0], codes[1], 1'000);
  const Digest id = cli::id_of_signed_bytes(envelope);
  const auto response = survivor.submit(envelope, 5'000);
  EXPECT_TRUE(!response || response->outcome() == v1::OUTCOME_PENDING);
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] {
    const auto status = survivor.status();
    return status && !status->progressing() && status->why().find(codes[2]) != std::string::npos &&
           status->why().find(codes[3]) != std::string::npos;
  })) << network.describe();
  const auto during = test::must(survivor.status());
  EXPECT_EQ(during->final_height(), before->final_height());
  EXPECT_EQ(during->state_root(), before->state_root());
  const auto waiting = test::must(survivor.envelope(id));
  EXPECT_EQ(waiting->outcome(), v1::OUTCOME_PENDING);
  const auto printed = run_cli_checked(network, {"status"}, 5);
  const auto reason = printed.output.find("3 are required; waiting for ");
  ASSERT_NE(reason, std::string::npos) << printed.output;
  for (const auto& down : {codes[2], codes[3]})
    EXPECT_NE(printed.output.find(" " + down, reason), std::string::npos) << printed.output;

  network.start(codes[2]);
  network.start(codes[3]);
  for (const auto& code : codes) {
    EXPECT_TRUE(wait_until(kWaitTimeoutMs,
                           [&] {
                             const auto found = network.client(code).envelope(id);
                             return found && found->outcome() == v1::OUTCOME_FINAL;
                           }))
        << code << network.describe();
  }
  ASSERT_TRUE(network.wait_equal(before->final_height() + 1, kWaitTimeoutMs)) << network.describe();
  expect_finality_holds(network, load.final_responses());
  expect_audit(network, load.final_responses().size() + 1);
}

TEST(Cluster, AllKilledAtOnce) {
  ReadyNetwork network;
  Load load(network, 1, kPlenty);
  ASSERT_TRUE(load.wait_more(30));
  network.kill_all();
  start_ready(network);
  ASSERT_TRUE(load.wait_more(20)) << network.describe();
  expect_consistent(network, load);
}

TEST(Cluster, RandomKillLoop) {
  constexpr std::uint32_t kSeed = 20070101;
  constexpr int kCycles = 5;
  std::mt19937 random(kSeed);
  ReadyNetwork network;
  Load load(network, 1, kPlenty);
  for (int cycle = 0; cycle < kCycles; ++cycle) {
    const std::string victim = network.codes()[random() % network.codes().size()];
    const int number = random() % 3 == 0 ? SIGTERM : SIGKILL;
    const std::size_t before = random() % 10;
    const std::size_t during = 1 + random() % 10;
    SCOPED_TRACE("cycle " + std::to_string(cycle) + ": signal " + std::to_string(number) + " to " + victim);
    ASSERT_TRUE(load.wait_more(before));
    network.signal(victim, number);
    ASSERT_TRUE(load.wait_more(during)) << network.describe();
    network.start(victim);
    ASSERT_TRUE(network.wait_ready(victim, kWaitTimeoutMs)) << network.describe();
  }
  expect_consistent(network, load);
}

}  // namespace
}  // namespace kimberlite::cluster
