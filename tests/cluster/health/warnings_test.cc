// Tests that nodes warn when their data may be stale or they need an operator: when cut off, with a wrong clock, with
// an unreachable port, or without a margin. Not covered: tables locked by another program (see table_writer_test.cc).
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <algorithm>
#include <string>

#include "cli/nodes/http_get.h"
#include "node/net/hello.h"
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

// Without a quorum, no block tells the peers the new time.
TEST(Warnings, PeersBelieveACorrectedClockWithoutABlock) {
  DaemonNetwork network({});
  auto clock = test::must(chaos::NodeClock::make(network.folder() / "clock"));
  clock->set_ahead(3 * kHourMs);
  network.set_launch("AE", {.environment = clock->environment()});
  for (const char* code : {"AE", "BW", "EC"}) network.start(code);
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] {
    return response_text(network, "BW", "/readyz").contains("its clock is 3 h ahead");
  })) << response_text(network, "BW", "/readyz");
  clock->set_ahead(0);
  for (const char* code : {"AE", "BW", "EC"}) EXPECT_TRUE(network.wait_ready(code)) << network.describe();
  EXPECT_EQ(test::must(network.client("BW").status())->final_height(), 0U);
}

DaemonNetwork::CommandResult run_doctor(const DaemonNetwork& network, const std::string& code) {
  return DaemonNetwork::run_daemon({"doctor", "--config", network.configuration(code).string()});
}

// All peers would connect to the greatest key, and none would ever try the address of the smallest.
TEST(Warnings, AnUnreachableValidatorVotesAndDoctorNamesItsAddress) {
  for (const bool has_greatest_key : {true, false}) {
    DaemonNetwork network({});
    const auto [smallest, greatest] =
        std::ranges::minmax(network.codes(), {}, [&](const std::string& code) { return network.node_key(code); });
    const std::string& hidden = has_greatest_key ? greatest : smallest;
    const std::string& other = has_greatest_key ? smallest : greatest;
    const std::string address = network.peer_address(hidden);
    std::string settings = read(network.configuration(hidden));
    const std::size_t at = settings.find("\"" + address + "\"");
    ASSERT_NE(at, std::string::npos) << settings;
    write(network.configuration(hidden), settings.replace(at, address.size() + 2, "\"127.0.0.1:0\""));
    start_ready(network);
    // Founders check their firewalls before the first block.
    EXPECT_THAT(run_doctor(network, other).output, HasSubstr("ok    address"));
    commit(network, other, 1);
    ASSERT_TRUE(network.wait_equal(1)) << network.describe();
    EXPECT_THAT(
        run_doctor(network, hidden).output,
        HasSubstr("note  address      this machine cannot reach the node at its registered address, " + address));
    network.signal(other, SIGTERM);
    commit(network, hidden, 2);
  }
}

TEST(Warnings, TheLastBearableFailureIsReportedAndChangesNoExitCode) {
  ReadyNetwork network;
  const std::string warning =
      "one more failure stops the network: only the required 3 of 4 validators can vote. Ask AE";
  const auto warns = [&] { return response_text(network, "BW", "/readyz").contains(warning); };
  network.signal("AE", SIGTERM);
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, warns)) << response_text(network, "BW", "/readyz");
  EXPECT_THAT(run_cli_checked(network, {"--node", network.address("BW").grpc, "status"}).output,
              HasSubstr("WARNING from BW: " + warning));
  EXPECT_THAT(run_doctor(network, "BW").output,
              testing::AllOf(HasSubstr("note  network      " + warning), Not(HasSubstr("MEND  node"))));
  network.start("AE");
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return !warns(); }));
}

TEST(Warnings, AnOldPeerIsReportedAsTooOld) {
  DaemonNetwork network({});
  const auto [caller, called] =
      std::ranges::minmax(network.codes(), {}, [&](const std::string& code) { return network.node_key(code); });
  // The node has never voted, as on the day of founding, and must still say what it is waiting for.
  network.start(called);
  ASSERT_TRUE(network.wait_ready(called, kWaitTimeoutMs, false));
  const ByzantinePeer old(network, caller);
  const auto connect_until_logged = [&](const std::string& text, const std::string& hello) {
    return wait_until(kWaitTimeoutMs, [&] {
      net::RawPeer peer(port_of(network.peer_address(called)));
      if (peer.handshake(old.key()) && !hello.empty()) {
        peer.write_frame(hello);
        EXPECT_TRUE(peer.wait_closed());
      }
      return read(network.log_file(called)).contains(text);
    });
  };
  ASSERT_TRUE(connect_until_logged(
      "RELEASE_TOO_OLD", net::encode_hello(network.genesis().chain_id, "kimberlited 0.3.0, rules 3", TimeMs{}, 0)));
  // A later attempt that fails for another reason must not hide the cause.
  ASSERT_TRUE(connect_until_logged("participant=" + caller + " why=\"UNAVAILABLE", ""));

  const auto status = *test::must(network.client(called).status());
  EXPECT_THAT(std::ranges::find(status.validators(), caller, &v1::ValidatorStatus::participant)->why(),
              HasSubstr("runs release 0.3.0"));
  EXPECT_THAT(status.why(),
              testing::AllOf(HasSubstr("has not voted yet"), HasSubstr(caller + " (its release is too old)")));
}

}  // namespace
}  // namespace kimberlite::cluster
