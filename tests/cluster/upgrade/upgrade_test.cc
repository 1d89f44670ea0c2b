// A network of the last release is upgraded to this build, one node after another, under load. Meanwhile two rules
// versions begin, the second being that release's newest, so that both builds must agree under three versions. A
// version that the release lacks can begin only after the last upgrade. This is a program of its own, because it needs
// that release's daemon:
//   KIMBERLITE_PREVIOUS=$(tests/cluster/previous-daemon) build/release/tests/cluster/upgrade_tests
#include <absl/strings/str_split.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <cstdint>
#include <cstdlib>
#include <string>
#include <vector>

#include "cli/nodes/http_get.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/civil_time.h"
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

/// Each party signs through its own node, which may not have the last block yet when the previous command returns.
void run_in_turn(DaemonNetwork& network, const std::vector<std::string>& commands) {
  for (const std::string& command : commands) {
    run_cli_checked(network, absl::StrSplit(command, ' '));
    ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs)) << command << network.describe();
  }
}

/// Sends the four events that rules version 5 turns into proposals. Before that version, each takes effect at once.
void correct_with_one_key(DaemonNetwork& network) {
  const TimeMs now{test::must(network.client("BW").status())->ledger_time_ms()};
  const std::string goods = " --carats 10 --usd 100 --parcels 1 --hs 710231:10:100";
  const std::string record = "record AO-0000001 --as IN --issue-date " + format_date(day_of(now)) + goods;
  const std::vector<std::string> commands{
      "issue BW-9000001 --importer IN --basis production --origin BW" + goods,
      "ship BW-9000001",
      "hold BW-9000001 --cause heavier",
      "correct BW-9000001 --carats 10.5 --usd 100 --hs 710231:10.5:100 --cause slip",
      "confirm BW-9000001 --carats 10.5 --cause inspected",
      "receipt withdraw BW-9000001 --cause slip",
      record + " --origin AO,BW",
      "confirm AO-0000001 --carats 10 --cause inspected",
      "cert amend-record AO-0000001 --parcels 2 --cause slip",
      record + " --origin AO --replaces AO-0000001",
      "cert void-record AO-0000001 --cause slip"};
  run_in_turn(network, commands);
}

/// Makes corrections of rules version 5: one that takes effect at once, one that is signed, and one that is rejected.
void correct_by_proposal(DaemonNetwork& network) {
  const std::vector<std::string> commands{
      "issue BW-9000001 --importer IN --basis production --origin BW --carats 10 --usd 100 --parcels 1"
      " --hs 710231:10:100",
      "ship BW-9000001",
      "arrive BW-9000001",
      "refuse BW-9000001 --cause invoice",
      "correct undo BW-9000001 --step refusal --cause slip",
      "correct certificate BW-9000001 --carats 8 --cause slip",
      "correct sign BW-9000001-C2 --as IN",
      "correct certificate BW-9000001 --carats 9 --cause slip",
      "correct reject BW-9000001-C3 --cause weighed --as IN",
      "confirm BW-9000001 --carats 8"};
  run_in_turn(network, commands);
}

/// Runs `work` on a network of both builds under the rules version `rules`, and checks that all nodes get the same log.
void expect_both_builds_to_agree(std::uint32_t rules, void (*work)(DaemonNetwork&)) {
  const char* previous = std::getenv("KIMBERLITE_PREVIOUS");
  ASSERT_NE(previous, nullptr) << "set KIMBERLITE_PREVIOUS to what tests/cluster/previous-daemon prints";
  ReadyNetwork network({.rules = rules, .daemon = previous, .unconnected = {"AO"}});
  // With two nodes of each build, every block needs a vote from both.
  for (const std::string code : {"AE", "BW"}) {
    ASSERT_EQ(network.signal(code, SIGTERM), 0) << code;
    network.upgrade(code);
    network.start(code);
    ASSERT_TRUE(network.wait_ready(code, kWaitTimeoutMs)) << code << network.describe();
  }
  work(network);
  ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs)) << network.describe();
  for (const auto& code : network.codes()) EXPECT_EQ(peer_faults(network, code), "kimberlite_peer_faults 0") << code;
  run_cli_checked(network, {"audit"});
}

TEST(Upgrade, BothBuildsAgreeOnTheCorrectionsOfVersion4) {
  expect_both_builds_to_agree(4, correct_with_one_key);
}

TEST(Upgrade, BothBuildsAgreeOnTheCorrectionsOfVersion5) {
  expect_both_builds_to_agree(5, correct_by_proposal);
}

TEST(Upgrade, BothBuildsAgreeWhileTheRulesVersionRises) {
  const char* previous = std::getenv("KIMBERLITE_PREVIOUS");
  ASSERT_NE(previous, nullptr) << "set KIMBERLITE_PREVIOUS to what tests/cluster/previous-daemon prints";
  constexpr std::size_t kFirstNumber = 1;
  constexpr std::size_t kEnvelopes = 20'000;  // More than the test consumes.
  constexpr std::size_t kBetweenSteps = 50;
  ReadyNetwork network({.rules = kRulesBeforeUpgrade, .daemon = previous});
  Load load(network, kFirstNumber, kEnvelopes);
  ASSERT_TRUE(load.wait_more(kBetweenSteps)) << network.describe();

  const std::string& last = network.codes().back();
  const std::uint32_t newest_of_both = test::must(network.client(last).status())->rules_known();
  const auto begin_rules = [&](const std::string& through, std::uint32_t version) {
    ASSERT_TRUE(wait_rules_known(network, through, version, kWaitTimeoutMs)) << network.describe();
    ASSERT_EQ(submit_for_outcome(network, through, sign_rules_begin(network, version)), "final");
    ASSERT_TRUE(load.wait_more(kBetweenSteps)) << version << network.describe();
  };
  const auto upgrade = [&](const std::string& code) {
    ASSERT_EQ(network.signal(code, SIGTERM), 0) << code;
    network.upgrade(code);
    network.start(code);
    ASSERT_TRUE(network.wait_ready(code, kWaitTimeoutMs)) << code << network.describe();
    // Readiness needs only a quorum. This waits for the Hello of every peer, so neither build has refused the other.
    ASSERT_TRUE(wait_rules_known(network, code, newest_of_both, kWaitTimeoutMs)) << network.describe();
    ASSERT_TRUE(load.wait_more(kBetweenSteps)) << code << network.describe();
    run_cli_checked(network, {"status"});
  };
  // Check the nodes of the previous release too, because they disconnect a peer that sends an unknown message.
  const auto expect_no_faults = [&] {
    for (const auto& each : network.codes()) EXPECT_EQ(peer_faults(network, each), "kimberlite_peer_faults 0") << each;
  };
  const auto expect_meeting = [&](const std::string& upgraded, const std::string& outcome) {
    for (const std::string& through : {upgraded, last})
      EXPECT_EQ(submit_for_outcome(network, through, sign_meeting_convene(network, through, "AT-" + through)), outcome);
  };

  ASSERT_NO_FATAL_FAILURE(upgrade(network.codes()[0]));
  expect_meeting(network.codes()[0], "NOT_YET_IN_FORCE");
  expect_no_faults();

  ASSERT_NO_FATAL_FAILURE(upgrade(network.codes()[1]));
  ASSERT_NO_FATAL_FAILURE(begin_rules(network.codes()[1], kRulesAfterUpgrade));
  expect_meeting(network.codes()[1], "final");
  ASSERT_NO_FATAL_FAILURE(begin_rules(last, newest_of_both));
  expect_no_faults();

  ASSERT_NO_FATAL_FAILURE(upgrade(network.codes()[2]));
  const bool has_new_rules = kNewestRulesVersion > newest_of_both;
  if (has_new_rules)
    for (const std::string& through : {network.codes()[2], last})
      EXPECT_EQ(submit_for_outcome(network, through, sign_rules_begin(network, kNewestRulesVersion)), "NODES_NOT_READY")
          << through;
  expect_no_faults();

  ASSERT_NO_FATAL_FAILURE(upgrade(last));
  if (has_new_rules) ASSERT_NO_FATAL_FAILURE(begin_rules(last, kNewestRulesVersion));
  EXPECT_EQ(test::must(network.client(last).status())->rules(), kNewestRulesVersion);

  load.stop();
  EXPECT_EQ(load.refusals(), std::vector<std::string>{});
  ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs)) << network.describe();
  expect_no_faults();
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
