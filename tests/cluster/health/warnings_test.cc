// Tests that nodes warn when their data may be stale or they need an operator: when cut off, with a wrong clock, or
// with an unreachable port. Not covered: tables locked by another program (see table_writer_test.cc).
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <algorithm>
#include <chrono>
#include <string>
#include <thread>

#include "cli/nodes/http_get.h"
#include "node/net/hello.h"
#include "node/runtime/core/core.h"
#include "proto/base/civil_time.h"
#include "tests/cluster/chaos/node_clock.h"
#include "tests/cluster/harness/byzantine_peer.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/load.h"
#include "tests/unit/net/raw_peer.h"
#include "tests/world/must.h"

namespace kimberlite::cluster {
namespace {

using testing::HasSubstr;
using testing::Not;

/// Returns the response body for `path`, or the error message if the request fails.
std::string response_text(const DaemonNetwork& network, const std::string& code, const std::string& path) {
  cli::HttpGet http(network.address(code).http, kHttpMs);
  const auto response = http.get(path);
  return response ? *response : response.error().message.text();
}

TEST(Warnings, IsolatedNodeReportsUnknownRatherThanNotIssued) {
  ReadyNetwork network;
  network.signal("EC", SIGTERM);
  commit(network, "BW", 1);
  for (const char* code : {"AE", "BW", "IN"}) network.signal(code, SIGTERM);
  network.start("EC");
  ASSERT_TRUE(network.wait_ready("EC", kWaitTimeoutMs, false));
  EXPECT_THAT(response_text(network, "EC", "/v1/check?number=BW-0000001"), HasSubstr("\"genuine\":\"unknown\""));

  const std::string& node = network.address("EC").grpc;
  const std::string& http = network.address("EC").http;
  // On a loaded machine, the first build can take longer than a request waits.
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return cli::HttpGet(http, kHttpMs).get("/v1/tables").has_value(); }));
  const auto run_query = [&](const std::vector<std::string>& query) {
    std::vector<std::string> command{"--node", node, "--http", http};
    command.insert(command.end(), query.begin(), query.end());
    return network.run_cli(command).output;
  };
  EXPECT_THAT(run_query({"query", "certificates", "--csv"}), HasSubstr("this data may be out of date"));
  const std::string shown = run_query({"show", "BW-0000001"});
  EXPECT_THAT(shown, HasSubstr("has received no updates yet. The certificate may be newer than its data."));
  EXPECT_THAT(shown, Not(testing::AnyOf(HasSubstr("never issued"), HasSubstr("has no such record"))));
  const std::string today = run_query({"today", "EC"});
  EXPECT_THAT(today, HasSubstr("No rows were found, but this node's data may be out of date."));
  EXPECT_THAT(today, HasSubstr("waiting for AE, BW"));
  EXPECT_THAT(run_query({"due"}), HasSubstr("this data may be out of date"));
  EXPECT_THAT(run_query({"list", "certificates"}), HasSubstr("this data may be out of date"));
}

TEST(Warnings, WrongClockIsReportedByItsNodeAndByPeers) {
  DaemonNetwork network({});
  auto clock = test::must(chaos::NodeClock::make(network.folder() / "clock"));
  network.set_launch("AE", {.environment = clock->environment()});
  start_ready(network);
  commit(network, "BW", 1);

  clock->set_ahead(kHourMs);
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] {
    return response_text(network, "AE", "/readyz").find("this node's clock is 60 min ahead") != std::string::npos;
  })) << response_text(network, "AE", "/readyz");
  // The other nodes detect the offset with the next block.
  std::uint64_t number = 1;
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] {
    commit(network, "BW", ++number);
    return response_text(network, "BW", "/readyz").find("the clock of AE is 60 min ahead") != std::string::npos;
  })) << response_text(network, "BW", "/readyz");
  EXPECT_THAT(response_text(network, "BW", "/readyz"), testing::StartsWith("ready\n"));
  EXPECT_THAT(response_text(network, "BW", "/metrics"), HasSubstr("kimberlite_validator_away{participant=\"AE\"} 1"));
  EXPECT_THAT(network.run_cli({"status"}).output, HasSubstr("cannot vote: its clock is 60 min ahead"));

  clock->set_ahead(0);
  EXPECT_TRUE(network.wait_ready("AE", kWaitTimeoutMs)) << network.describe();
}

TEST(Warnings, UnreachablePeerPortIsReported) {
  DaemonNetwork network({});
  // In each pair, the node with the smaller key connects, so the node with the largest key has only inbound
  // connections.
  const std::string called =
      *std::ranges::max_element(network.codes(), {}, [&](const std::string& code) { return network.node_key(code); });
  const std::string address = network.peer_address(called);
  std::string settings = read(network.configuration(called));
  const std::size_t at = settings.find("\"" + address + "\"");
  ASSERT_NE(at, std::string::npos) << settings;
  write(network.configuration(called), settings.replace(at, address.size() + 2, "\"127.0.0.1:0\""));
  network.start_all();
  const auto warning = [&] {
    const auto status = network.client(called).status();
    return status && !status->warnings().empty() ? status->warnings(status->warnings_size() - 1) : std::string();
  };
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return !warning().empty(); }));
  EXPECT_THAT(warning(), testing::EndsWith("Check that they can reach this node's peer port at " + address + "."));
}

TEST(Warnings, AnOldPeerIsReportedAsTooOldAndNotAsAFirewallFault) {
  DaemonNetwork network({});
  const auto [caller, called] =
      std::ranges::minmax(network.codes(), {}, [&](const std::string& code) { return network.node_key(code); });
  // The node must have voted before, or its status would say only that it has not.
  network.start_all();
  ASSERT_TRUE(network.wait_all_ready(kWaitTimeoutMs)) << network.describe();
  commit(network, called, 1);
  network.kill_all();
  network.start(called);
  ASSERT_TRUE(network.wait_ready(called, kWaitTimeoutMs, false));
  const auto started = std::chrono::steady_clock::now();
  const std::size_t logged_before = read(network.log_file(called)).size();
  const ByzantinePeer old(network, caller);
  const auto connect_until_logged = [&](const std::string& text, const std::string& hello) {
    return wait_until(kWaitTimeoutMs, [&] {
      net::RawPeer peer(port_of(network.peer_address(called)));
      if (peer.handshake(old.key()) && !hello.empty()) {
        peer.write_frame(hello);
        EXPECT_TRUE(peer.wait_closed());
      }
      return read(network.log_file(called)).substr(logged_before).contains(text);
    });
  };
  ASSERT_TRUE(connect_until_logged(
      "RELEASE_TOO_OLD", net::encode_hello(network.genesis().chain_id, "kimberlited 0.3.0, rules 3", TimeMs{}, 0)));
  // A later attempt that fails for another reason must not hide the cause.
  ASSERT_TRUE(connect_until_logged("participant=" + caller + " why=\"UNAVAILABLE", ""));
  std::this_thread::sleep_until(started + std::chrono::milliseconds(runtime::kNoInboundWarningMs));

  const auto status = *test::must(network.client(called).status());
  EXPECT_THAT(std::ranges::find(status.validators(), caller, &v1::ValidatorStatus::participant)->why(),
              HasSubstr("runs release 0.3.0"));
  EXPECT_THAT(status.why(), HasSubstr(caller + " (its release is too old)"));
  EXPECT_THAT(status.warnings(), Not(testing::Contains(HasSubstr("peer port"))));
}

}  // namespace
}  // namespace kimberlite::cluster
