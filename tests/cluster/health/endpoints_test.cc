// Tests how a node reports its health over HTTP, over gRPC and through the command-line client.
#include <gtest/gtest.h>
#include <signal.h>

#include <algorithm>
#include <sstream>

#include "cli/nodes/http_get.h"
#include "proto/log/signed_note.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"
#include "tests/cluster/harness/raw_call.h"

namespace kimberlite::cluster {
namespace {

using RunningNetwork = SharedNetworkTest;

/// Returns the raw gRPC health response for a service. "" means the whole server.
std::string health_of(const std::string& node, const std::string& service) {
  std::string request;
  if (!service.empty()) request = "\x0a" + std::string(1, static_cast<char>(service.size())) + service;
  return raw_call(node, "/grpc.health.v1.Health/Check", request).bytes;
}

constexpr const char* kServing = "\x08\x01";
constexpr const char* kNotServing = "\x08\x02";

TEST_F(RunningNetwork, HealthAndReflection) {
  const std::string& node = network_.address("BW").grpc;
  for (const char* service : {"", "kimberlite.v1.Ledger", "kimberlite.v1.Node"})
    EXPECT_EQ(health_of(node, service), kServing) << service;
  // The request bytes encode list_services = "".
  const auto services =
      raw_call(network_.address("BW").grpc, "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo",
               std::string("\x3a\x00", 2));
  EXPECT_EQ(services.status, 0);
  EXPECT_NE(services.bytes.find("kimberlite.v1.Ledger"), std::string::npos);
  EXPECT_NE(services.bytes.find("kimberlite.v1.Node"), std::string::npos);
}

TEST(Operator, HttpEndpointsServeLogMetricsAndHealth) {
  ReadyNetwork network;
  commit(network, "BW", 1);
  ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs)) << network.describe();
  const auto status = test::must(network.client("BW").status());
  const std::string width = std::to_string(status->log_size());
  cli::HttpGet http(network.address("BW").http, kHttpMs);

  const auto checkpoint = test::must(http.get("/checkpoint"));
  EXPECT_TRUE(checkpoint->starts_with(status->network_name() + "\n" + width + "\n")) << *checkpoint;
  const auto hashes = test::must(http.get("/tile/0/000.p/" + width));
  EXPECT_EQ(hashes->size(), status->log_size() * 32);
  EXPECT_TRUE(http.get("/tile/entries/000.p/" + width));
  // The log policy and keys that the node serves must match those that the client derives from genesis.
  EXPECT_EQ(http.get("/log-policy").value_or(""), network.run_cli({"log-policy"}).output);
  std::istringstream keys(http.get("/log-keys").value_or(""));
  const std::string listed = network.run_cli({"log-keys"}).output;
  std::string key;
  for (int line = 0; line < 4; ++line) {
    ASSERT_TRUE(std::getline(keys, key) && NoteVerifier::from_string(key)) << key;
    EXPECT_NE(listed.find(key), std::string::npos) << listed;
  }
  for (const char* absent : {"/tile/0/000", "/tile/entries/000", "/tile/1/000", "/tile/0/x001/000", "/nothing"})
    EXPECT_EQ(test::error_of(http.get(absent)).reason, Reason::NOT_FOUND) << absent;
  const auto metrics = test::must(http.get("/metrics"));
  EXPECT_NE(metrics->find("\nkimberlite_final_height "), std::string::npos);
  EXPECT_EQ(http.get("/livez").value_or(""), "alive\n");
  EXPECT_EQ(http.get("/readyz").value_or(""), "ready\n");

  network.signal("EC", SIGKILL);
  network.signal("IN", SIGKILL);
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] {
    const auto readiness = http.get("/readyz");
    return !readiness && readiness.error().message.text().find("503") != std::string::npos;
  }));
  EXPECT_EQ(http.get("/livez").value_or(""), "alive\n");
  const std::string& node = network.address("BW").grpc;
  EXPECT_EQ(health_of(node, ""), kNotServing);
  EXPECT_EQ(health_of(node, "kimberlite.v1.Ledger"), kNotServing);
  EXPECT_EQ(health_of(node, "kimberlite.v1.Node"), kServing) << "the Node service stays available to report the cause";
}

TEST(Operator, StatusFollowsEachValidatorsHeight) {
  ReadyNetwork network;
  // Returns EC's state as BW reports it: whether it is offline, and its height.
  const auto seen = [&] {
    const auto status = test::must(network.client("BW").status());
    const auto ec = std::ranges::find(status->validators(), "EC", &v1::ValidatorStatus::participant);
    return std::pair(ec->away(), ec->final_height());
  };
  const auto own_height = [&] { return test::must(network.client("BW").status())->final_height(); };
  const auto is_level = [&] { return seen() == std::pair(false, own_height()); };
  commit(network, "BW", 1);
  ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs) && wait_until(kWaitTimeoutMs, is_level)) << network.describe();
  const std::uint64_t last_height = own_height();

  network.signal("EC", SIGKILL);
  for (const std::uint64_t number : {2, 3, 4}) commit(network, "BW", number);
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return seen().first; }));
  EXPECT_EQ(seen().second, last_height);
  EXPECT_GT(own_height(), last_height);

  // The network is idle now, so no new block reveals that EC has caught up.
  network.start("EC");
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, is_level)) << network.describe();
}

TEST(Operator, StalledNetworkIsReportedAlthoughAllNodesRespond) {
  constexpr int kExitStandsStill = 8;
  ReadyNetwork network;
  commit(network, "BW", 1);
  EXPECT_EQ(network.run_cli({"status"}).exit_code, 0);
  for (const char* code : {"EC", "IN"}) {
    network.signal(code, SIGTERM);
    ASSERT_TRUE(std::filesystem::remove(network.journal_file(code)));
    network.start(code);
    ASSERT_TRUE(network.wait_ready(code, kWaitTimeoutMs, false));
  }
  // A newly connected peer counts as voting until it reports otherwise, so wait until all four nodes have both reports.
  const auto knows_both = [&](const char* code) {
    const auto status = network.client(code).status();
    return status && std::ranges::count_if(status->validators(), [](const v1::ValidatorStatus& one) {
                       return one.away() && one.why() == "online, but not voting";
                     }) == 2;
  };
  for (const char* code : {"AE", "BW", "EC", "IN"})
    ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return knows_both(code); })) << code << "\n" << network.describe();
  const auto readiness = cli::HttpGet(network.address("BW").http, kHttpMs).get("/readyz");
  EXPECT_NE(test::error_of(readiness).message.text().find("EC (online, but not voting), IN (online, but not voting)"),
            std::string::npos);
  const auto shown = run_cli_checked(network, {"status"}, kExitStandsStill);
  EXPECT_NE(shown.output.find("IN cannot vote, because its node is unreachable or is not voting"), std::string::npos)
      << shown.output;
  const auto shipped = sign_and_time_out(network, {"ship", "BW-0000001", "--yes"});
  EXPECT_NE(shipped.output.find("not final yet. Waiting up to 24 s"), std::string::npos) << shipped.output;
}

}  // namespace
}  // namespace kimberlite::cluster
