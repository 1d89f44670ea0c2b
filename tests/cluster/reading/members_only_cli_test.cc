// Tests the command-line client on a members-only network. access_control_test.cc covers the node's access rules in
// full.
#include <gtest/gtest.h>
#include <signal.h>

#include <algorithm>
#include <tuple>

#include "cli/nodes/http_get.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::cluster {
namespace {

TEST(Members, OnlyAuthorizedReadersGetEntriesAndState) {
  ReadyNetwork network({.voters = 1, .members_only = true});
  std::ignore = test::must(network.client("BW").submit(network.issue("BW", "IN", 1), kWaitTimeoutMs));
  ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs)) << network.describe();
  run_cli_checked(network, {"show", "BW-0000001"});
  run_cli_checked(network, {"audit"});

  network.signal("BW", SIGTERM);
  const auto configuration = network.configuration("BW");
  write(configuration, read(configuration) + "\n[access]\nreaders = [\"192.0.2.1\"]\n");
  network.start("BW");
  ASSERT_TRUE(network.wait_ready("BW", kWaitTimeoutMs)) << network.describe();
  cli::HttpGet http(network.address("BW").http, kHttpMs);
  ASSERT_FALSE(http.get("/v1/certificates"));
  const auto metrics = test::must(http.get("/metrics"));
  EXPECT_NE(metrics->find("\nkimberlite_reads_refused_total 1\n"), std::string::npos) << *metrics;

  // A registered key can read from any address, within its access scope.
  const std::string bw = network.address("BW").grpc;
  const std::string bw_http = network.address("BW").http;
  const auto as = [&](const std::string& who, std::vector<std::string> command) {
    command.insert(command.end(), {"--read-as", who, "--node", bw, "--http", bw_http});
    return network.run_cli(command);
  };
  const auto rows = [&](const std::string& who, const std::string& table) {
    const auto printed = as(who, {"query", table, "--csv"});
    EXPECT_EQ(printed.exit_code, 0) << printed.output;
    EXPECT_TRUE(printed.output.contains("\nConcerns were not checked")) << printed.output;
    return std::ranges::count(printed.output, '\n') - 2;  // The heading and that warning are no rows.
  };
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return rows("EC", "certificates") == 1; }))
      << "the tables must catch up with the log";
  EXPECT_EQ(rows("IN/IN-TRADER-01", "certificates"), 1) << "the certificate names this trader";
  EXPECT_EQ(rows("IN/IN-TRADER-02", "certificates"), 0);
  EXPECT_EQ(rows("WDC", "certificates"), 1);
  EXPECT_EQ(as("EC", {"audit"}).exit_code, 0);
  EXPECT_EQ(as("IN/IN-TRADER-01", {"show", "BW-0000001"}).exit_code, 0);
  const auto proven = as("IN/IN-TRADER-01", {"prove", "BW-0000001", "--out", (network.folder() / "proof").string()});
  EXPECT_EQ(proven.exit_code, 0) << "a trader can prove its own certificate: " << proven.output;
  EXPECT_TRUE(as("IN/IN-TRADER-02", {"check", "BW-0000001", "--revision", "1"}).output.contains("query check number="));
  EXPECT_EQ(as("BW", {"cert", "note", "BW-0000001", "--as", "BW", "--text", "Suspect", "--yes"}).exit_code, 0);
  const auto noted = as("EC", {"prove", "BW-0000001", "--out", (network.folder() / "noted").string()});
  EXPECT_TRUE(noted.output.contains("notes that traders and banks may not read")) << noted.output;
  const auto foreign = as("IN/IN-TRADER-02", {"show", "BW-0000001"});
  EXPECT_NE(foreign.exit_code, 0);
  EXPECT_NE(foreign.output.find("a trader named on the certificate"), std::string::npos) << foreign.output;
  for (const char* query : {"history", "trace"}) {
    const auto hidden = as("IN/IN-TRADER-02", {query, "BW-0000001"});
    EXPECT_EQ(hidden.exit_code, 1) << query;
    EXPECT_NE(hidden.output.find("this certificate exists, but you are not allowed to read it"), std::string::npos)
        << hidden.output;
    const auto nowhere = as("IN/IN-TRADER-02", {query, "BW-0000009"});
    EXPECT_EQ(nowhere.output.find("this certificate exists"), std::string::npos) << nowhere.output;
  }
  const auto own_keys = network.run_cli({"whoami", "--node", bw});
  EXPECT_NE(own_keys.output.find("BW-AUTHORITY"), std::string::npos)
      << "whoami needs no --read-as: " << own_keys.output;
  std::filesystem::rename(network.folder() / "keys", network.folder() / "lent");
  for (const std::vector<std::string>& follow : {std::vector<std::string>{"watch"}, {"watch", "--alerts"}}) {
    std::vector<std::string> command = follow;
    command.insert(command.end(), {"--node", bw, "--http", bw_http});
    const auto anonymous = run_cli_checked(network, command, 1);
    EXPECT_NE(anonymous.output.find("use the key of a participant"), std::string::npos) << anonymous.output;
  }
  std::filesystem::rename(network.folder() / "lent", network.folder() / "keys");
  for (const std::vector<std::string>& command :
       {std::vector<std::string>{"audit"}, {"mirror", "--out", (network.folder() / "copy").string()}}) {
    const auto refused = as("WDC", command);
    EXPECT_NE(refused.exit_code, 0) << "log entries reveal values";
    EXPECT_NE(refused.output.find("Only a network with confidential values"), std::string::npos) << refused.output;
  }
  const auto observed = as("WDC", {"show", "BW-0000001"});
  EXPECT_EQ(observed.exit_code, 0) << observed.output;
  EXPECT_NE(observed.output.find("10000.00"), std::string::npos) << observed.output;
  EXPECT_EQ(observed.output.find("1000000.00"), std::string::npos)
      << "an observer must not see the value: " << observed.output;
  EXPECT_NE(as("WDC", {"list", "certificates"}).output.find("BW-0000001"), std::string::npos);
  const auto genuine = test::must(http.get("/v1/check?number=BW-0000001"));
  EXPECT_NE(genuine->find(R"("genuine":"yes")"), std::string::npos) << *genuine;
}

}  // namespace
}  // namespace kimberlite::cluster
