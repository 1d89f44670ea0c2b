// A network of the last release is upgraded to this build, one node after another, under load. Halfway, the next rules
// version begins, so that both builds must agree under both versions. The newest version, which that release lacks,
// can begin only after the last upgrade. This is a program of its own, because it needs that release's daemon:
//   KIMBERLITE_PREVIOUS=$(tests/cluster/previous-daemon) build/release/tests/cluster/upgrade_tests
#include <gtest/gtest.h>
#include <signal.h>

#include <cstdlib>
#include <string>
#include <vector>

#include "cli/nodes/http_get.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/log/checkpoint.h"
#include "proto/rules_features.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"
#include "tests/cluster/harness/load.h"
#include "tests/cluster/harness/rules_upgrade.h"

namespace kimberlite::cluster {
namespace {

/// Returns the node's metric line that counts peers disconnected for protocol violations.
std::string peer_faults(DaemonNetwork& network, const std::string& code) {
  const auto metrics = cli::HttpGet(network.address(code).http, kHttpMs).get("/metrics");
  if (!metrics) return metrics.error().to_string();
  const std::size_t name = metrics->find("\nkimberlite_peer_faults ");
  return name == std::string::npos ? "" : metrics->substr(name + 1, metrics->find('\n', name + 1) - name - 1);
}

TEST(Upgrade, BothBuildsAgreeUnderBothRulesVersions) {
  const char* previous = std::getenv("KIMBERLITE_PREVIOUS");
  ASSERT_NE(previous, nullptr) << "set KIMBERLITE_PREVIOUS to what tests/cluster/previous-daemon prints";
  constexpr std::size_t kFirstNumber = 1;
  constexpr std::size_t kEnvelopes = 20'000;  // More than the test consumes.
  constexpr std::size_t kBetweenSteps = 50;
  ReadyNetwork network({.rules = kRulesBeforeUpgrade, .daemon = previous});
  Load load(network, kFirstNumber, kEnvelopes);
  ASSERT_TRUE(load.wait_more(kBetweenSteps)) << network.describe();

  const std::string& halfway = network.codes()[1];
  const std::string& last = network.codes().back();
  std::string expected = "NOT_YET_IN_FORCE";
  for (const auto& code : network.codes()) {
    ASSERT_EQ(network.signal(code, SIGTERM), 0) << code;
    network.upgrade(code);
    network.start(code);
    ASSERT_TRUE(network.wait_ready(code, kWaitTimeoutMs)) << code << network.describe();
    ASSERT_TRUE(load.wait_more(kBetweenSteps)) << code << network.describe();
    EXPECT_EQ(submit_for_outcome(network, code, sign_meeting_convene(network, code, "AT-" + code)), expected) << code;
    run_cli_checked(network, {"status"});
    if (code == halfway) {
      ASSERT_TRUE(wait_rules_known(network, code, kRulesAfterUpgrade, kWaitTimeoutMs)) << network.describe();
      ASSERT_EQ(submit_for_outcome(network, code, sign_rules_begin(network, kRulesAfterUpgrade)), "final");
      ASSERT_TRUE(load.wait_more(kBetweenSteps)) << code << network.describe();
      expected = "final";
      EXPECT_EQ(submit_for_outcome(network, last, sign_meeting_convene(network, last, "AT-OLD-NODE")), expected);
    }
    if (code != last) {
      ASSERT_TRUE(wait_rules_known(network, code, kRulesAfterUpgrade, kWaitTimeoutMs)) << network.describe();
      for (const std::string& through : {code, last})
        EXPECT_EQ(submit_for_outcome(network, through, sign_rules_begin(network, kNewestRulesVersion)),
                  "NODES_NOT_READY")
            << through;
    }
    // Check the nodes of the previous release too, because they disconnect a peer that sends an unknown message.
    for (const auto& each : network.codes()) EXPECT_EQ(peer_faults(network, each), "kimberlite_peer_faults 0") << each;
  }

  ASSERT_TRUE(wait_rules_known(network, last, kNewestRulesVersion, kWaitTimeoutMs)) << network.describe();
  ASSERT_EQ(submit_for_outcome(network, last, sign_rules_begin(network, kNewestRulesVersion)), "final");
  ASSERT_TRUE(load.wait_more(kBetweenSteps)) << network.describe();
  EXPECT_EQ(test::must(network.client(last).status())->rules(), kNewestRulesVersion);

  load.stop();
  EXPECT_EQ(load.refusals(), std::vector<std::string>{});
  ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs)) << network.describe();
  for (const auto& code : network.codes()) EXPECT_EQ(peer_faults(network, code), "kimberlite_peer_faults 0") << code;
  for (const auto& code : network.codes()) {
    const auto note = cli::HttpGet(network.address(code).http, kHttpMs).get("/checkpoint");
    ASSERT_TRUE(note) << note.error().to_string();
    const std::string& origin = network.genesis().genesis->network_name();
    std::vector<NoteVerifier> cosigners;
    for (const Validator& each : network.genesis().validators.all()) cosigners.push_back(cosigner_key(each, origin));
    EXPECT_EQ(verify_note(*parse_note(*note), cosigners).value().size(), cosigners.size()) << *note;
  }
  run_cli_checked(network, {"audit"});
}

}  // namespace
}  // namespace kimberlite::cluster
