// Tests the newest rules version on real nodes: activating it on a running network, the validator changes that it adds,
// and the genesis time.
#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/civil_time.h"
#include "proto/genesis/parameter_defaults.h"
#include "proto/rules_features.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"
#include "tests/cluster/harness/rules_upgrade.h"
#include "tests/unit/api/http_client.h"

namespace kimberlite::cluster {
namespace {

/// Runs `kimberlite` with the words of `command`, and returns its output. Throws if it fails.
std::string output_of_command(const DaemonNetwork& network, const std::string& command) {
  return run_cli_checked(network, absl::StrSplit(command, ' ')).output;
}

/// Waits until the node of `code` is in `epoch`, and returns the participants that have a validator in it.
std::string validators_in_epoch(DaemonNetwork& network, const std::string& code, std::uint64_t epoch) {
  std::string codes;
  wait_until(kWaitTimeoutMs, [&] {
    const auto status = network.client(code).status();
    if (!status || status->epoch() != epoch) return false;
    for (const auto& validator : status->validator_rules()) codes.append(validator.participant()).append(" ");
    return true;
  });
  return codes;
}

/// The parameter is the rules version under which the network starts.
class NewestRulesActivation : public testing::TestWithParam<std::uint32_t> {};

TEST_P(NewestRulesActivation, AnOpenMotionAndReviewAreFinishedAfterwards) {
  ReadyNetwork network({.clock = "replay", .begin = *parse_time("2007-01-01T00:00:00Z"), .rules = GetParam()});
  const auto type = [&](const std::string& command) { return output_of_command(network, command); };
  const std::string measure = "measure impose M-AE --target AE --kind suspension --imposed-by PLENARY";
  const std::string deadline = " --closes 2007-01-20T00:00:00Z --as BW";
  const bool carries_event = has_feature(GetParam(), RulesFeature::kMotionCarriesEvent);
  type((carries_event ? measure + " --propose MO-1" : "motion open MO-1 --subject suspension:AE") + deadline);
  type("motion support MO-1 --as BW");
  type("review invite RV-1 --as BW --round 1 --from-date 2007-01-10 --to-date 2007-01-12");
  type("review team RV-1 --as EC --leader IN --government AE --observer WDC --observer CSC");

  ASSERT_TRUE(wait_rules_known(network, "BW", kNewestRulesVersion, kWaitTimeoutMs));
  type("rules begin " + std::to_string(kNewestRulesVersion));
  type("motion support MO-1 --as EC");
  type("motion support MO-1 --as IN");
  type("clock advance 2007-01-21T00:00:00Z");
  ASSERT_EQ(test::must(network.client("BW").status())->rules(), kNewestRulesVersion);

  const std::string digest = " --digest " + std::string(64, 'a');
  type("review report RV-1 --as IN --finding Exports:compliant:None" + digest);
  for (const std::string member : {"AE", "WDC", "CSC"})
    type(std::string("review sign RV-1 --as ").append(member).append(digest));
  type("review comment RV-1 --as BW --text Accepted");
  type("review publish RV-1 --as IN");
  type("motion close MO-1 --result adopted --as EC");
  if (carries_event) {
    type("motion carry-out MO-1 --as IN");
  } else {
    const auto refused = network.run_cli(absl::StrSplit(measure + " --motion MO-1 --as EC", ' '));
    EXPECT_TRUE(refused.output.contains("NO_ADOPTED_MOTION")) << refused.output;
  }

  ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs)) << network.describe();
  EXPECT_TRUE(type("--json show review/RV-1").contains(R"("state":"published")"));
  EXPECT_TRUE(type("--json show motion/MO-1").contains(R"("state":"adopted")"));
  EXPECT_EQ(type("membership show").contains("suspended"), carries_event);
  type("audit");
}

TEST_P(NewestRulesActivation, GoodsInTransitArriveAndEarlierMistakesAreCorrected) {
  ReadyNetwork network({.clock = "replay", .begin = *parse_time("2007-01-01T00:00:00Z"), .rules = GetParam()});
  const auto type = [&](const std::string& command) { return output_of_command(network, command); };
  const std::string in_transit = "BW-0000001";
  const std::string refused = "BW-0000002";
  const std::string misdirected = "BW-0000003";
  const std::string mistyped = "BW-0000004";
  for (const std::string& number : {in_transit, refused, misdirected, mistyped}) {
    std::vector<std::string> issue = issue_command();
    issue.at(1) = number;
    run_cli_checked(network, issue);
    type("ship " + number);
  }
  const auto confirm = [&](const std::string& number) { type("confirm " + number + " --carats 10 --cause inspected"); };
  const auto reexport = [&](const std::string& number, const std::string& carats) {
    const std::string command =
        absl::StrCat("issue ", number, " --importer AE --basis reexport --origin BW --source ", mistyped, ":", carats,
                     " --carats ", carats, " --usd 9 --parcels 1 --hs 710231:", carats, ":9");
    return network.run_cli(absl::StrSplit(command, ' '));
  };
  EXPECT_TRUE(type("refuse " + refused + " --cause slip").contains("cannot undo this step"));
  confirm(mistyped);
  ASSERT_EQ(reexport("IN-0000001", "1").exit_code, 0);
  const std::string undo = "correct undo " + refused + " --step refusal --cause slip --as IN";
  EXPECT_TRUE(network.run_cli(absl::StrSplit(undo, ' ')).output.contains("NOT_YET_IN_FORCE"));

  ASSERT_TRUE(wait_rules_known(network, "BW", kNewestRulesVersion, kWaitTimeoutMs));
  type("rules begin " + std::to_string(kNewestRulesVersion));
  type("clock advance 2007-01-10T00:00:00Z");
  type(undo);
  type("correct certificate " + misdirected + " --importer AE --cause slip");
  for (const std::string& number : {in_transit, refused, misdirected}) confirm(number);
  type("correct certificate " + mistyped + " --carats 2 --with-receipt --cause slip");
  type("correct sign " + mistyped + "-C1 --as IN");
  EXPECT_TRUE(reexport("IN-0000002", "1.01").output.contains("SOURCE_OVERDRAWN"));
  EXPECT_EQ(reexport("IN-0000002", "1").exit_code, 0);

  ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs)) << network.describe();
  EXPECT_TRUE(type("--json show " + misdirected).contains(R"("receiving_body":"AE-AUTHORITY")"));
  type("audit");
}

INSTANTIATE_TEST_SUITE_P(From, NewestRulesActivation, testing::Values(2U, 3U, 4U), testing::PrintToStringParamName());

TEST(NewestRules, PeersConnectToAValidatorsNewAddress) {
  ReadyNetwork network({.rules = kNewestRulesVersion});
  // Of two validators, the one with the smaller key connects. All others must therefore find the one that moves.
  const std::string moved =
      std::ranges::max(network.codes(), {}, [&](const auto& code) { return network.node_key(code); });
  const std::string before = network.peer_address(moved);
  constexpr int kUnusedPortOffset = 50;
  const std::string after =
      "127.0.0.1:" + std::to_string(std::stoi(before.substr(before.rfind(':') + 1)) + kUnusedPortOffset);
  output_of_command(network, "node set-address " + after + " --as " + moved);

  network.signal(moved, SIGTERM);
  write(network.configuration(moved), absl::StrReplaceAll(read(network.configuration(moved)), {{before, after}}));
  network.start(moved);
  ASSERT_TRUE(network.wait_ready(moved, kWaitTimeoutMs)) << network.describe();
  EXPECT_EQ(validators_in_epoch(network, moved, 2), "AE BW EC IN ");
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] {
    const auto status = network.client(moved).status();
    return status && std::ranges::count_if(status->peers(), [](const auto& peer) { return peer.connected(); }) == 3;
  }));
  // Without one of the others, a quorum needs the vote of the validator that moved.
  network.signal(moved == "AE" ? "EC" : "AE", SIGKILL);
  commit(network, moved, 1);
}

TEST(NewestRules, AValidatorLeavesWithTheFirstEnvelopeAfterItsWithdrawalTakesEffect) {
  ReadyNetwork network(
      {.nodes = 5, .clock = "replay", .begin = *parse_time("2007-01-01T00:00:00Z"), .rules = kNewestRulesVersion});
  const auto type = [&](const std::string& command) { return output_of_command(network, command); };
  const TimeMs end{network.genesis().genesis->genesis_time_ms() + kKeyDelayDaysDefault * kDayMs};
  type("participant withdraw decided --as ZA");
  type("clock advance " + format_time(TimeMs{end.value - 1'000}));
  EXPECT_EQ(validators_in_epoch(network, "BW", 1), "AE BW EC IN ZA ");
  const std::string pending = type("membership show");
  EXPECT_TRUE(pending.contains("active, withdraws at " + format_time(end))) << pending;
  EXPECT_TRUE(pending.contains("5 participants")) << pending;
  EXPECT_TRUE(type("--json membership show").contains(R"("withdraws":")" + format_time(end)));

  type("clock advance " + format_time(end));
  run_cli_checked(network, issue_command());
  EXPECT_EQ(validators_in_epoch(network, "BW", 2), "AE BW EC IN ");
  const std::string left = type("membership show");
  EXPECT_TRUE(left.contains("withdrawn") && left.contains("4 participants")) << left;
  // Three validators are a quorum of four, but not of five.
  network.signal("ZA", SIGKILL);
  network.signal("AE", SIGKILL);
  type("clock advance " + format_time(TimeMs{end.value + kDayMs}));
}

TEST(GenesisTime, NodesRefuseEnvelopesUntilThenUnderEveryRulesVersion) {
  for (std::uint32_t rules = kFirstRulesVersion; rules <= kNewestRulesVersion; ++rules) {
    ReadyNetwork network({.nodes = 3, .voters = 1, .begin = *parse_time("2099-01-01T00:00:00Z"), .rules = rules});
    const auto response = test::must(network.client("BW").submit(network.issue("BW", "IN", 1), kWaitTimeoutMs));
    EXPECT_EQ(response->refusal().reason(), "NOT_YET_IN_FORCE") << rules;
    EXPECT_TRUE(response->refusal().message().contains("the network begins at 2099-01-01T00:00:00Z"))
        << rules << ": " << response->refusal().message();

    const std::string& http = network.address("BW").http;
    api::HttpClient client(static_cast<std::uint16_t>(std::stoi(http.substr(http.rfind(':') + 1))));
    const std::string key = test::must(network.wallet().office("BW", "BW-AUTHORITY"))->key->public_key().hex();
    v1::SignedEnvelope envelope;
    ASSERT_TRUE(envelope.ParseFromString(network.issue("BW", "IN", 1)));
    client.send(absl::StrCat("POST /v1/dry-run?key=", key, " HTTP/1.1\r\nHost: ", http,
                             "\r\nContent-Length: ", envelope.payload().size(), "\r\n\r\n", envelope.payload()));
    const std::string dry_run = client.read().value().body;
    EXPECT_TRUE(dry_run.contains("the network begins at 2099")) << rules << ": " << dry_run;

    std::vector<std::string> command = issue_command();
    command.emplace_back("--dry-run");
    const std::string printed = network.run_cli(command).output;
    EXPECT_TRUE(printed.contains("the network begins at 2099")) << rules << ": " << printed;
  }
}

}  // namespace
}  // namespace kimberlite::cluster
