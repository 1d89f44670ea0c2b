// Tests rules version 3 through the command-line client on real nodes: decisions during a Plenary, and the write quota.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "proto/base/civil_time.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"
#include "tests/cluster/harness/rules_upgrade.h"
#include "tests/world/keys.h"

namespace kimberlite::cluster {
namespace {

TEST(Plenary, AdoptsMotionsDuringAMeetingAndAnyParticipantCarriesThemOut) {
  ReadyNetwork network({.voters = 1, .clock = "replay", .begin = *parse_time("2006-11-06T08:00:00Z")});
  ASSERT_TRUE(wait_rules_known(network, "BW", 3, kWaitTimeoutMs));
  const auto type = [&](const std::vector<std::string>& words) {
    const auto printed = network.run_cli(words);
    EXPECT_EQ(printed.exit_code, 0) << words.front() << " " << words[1] << ": " << printed.output;
    return printed.output;
  };
  type({"rules", "begin", "3"});
  type({"meeting", "convene", "PLENARY-2006", "--kind", "plenary", "--place", "Gaborone", "--begins",
        "2006-11-06T08:00:00Z", "--ends", "2006-11-09T18:00:00Z"});
  for (const char* code : {"BW", "EC", "IN"}) type({"meeting", "sign-in", "PLENARY-2006", "--as", code});
  type({"measure", "impose", "M-AE", "--target", "AE", "--kind", "monitored_export", "--imposed-by", "PLENARY",
        "--approver", "WDC", "--propose", "MO-2006-01", "--meeting", "PLENARY-2006", "--as", "BW"});
  const auto is_asked = [&] {  // True once the tables have caught up.
    return network.run_cli({"today", "IN"}).output.find("0 of 2 required supporters") != std::string::npos;
  };
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, is_asked));
  for (const char* code : {"BW", "IN"}) type({"motion", "support", "MO-2006-01", "--as", code});
  type({"clock", "advance", "2006-11-06T09:00:00Z"});
  type({"motion", "close", "MO-2006-01", "--result", "adopted", "--as", "IN"});
  type({"motion", "carry-out", "MO-2006-01", "--as", "IN"});
  EXPECT_NE(type({"show", "measure/M-AE"}).find("WDC"), std::string::npos);

  int hour = 9;
  const auto decide = [&](const std::string& id, std::vector<std::string> event) {
    event.insert(event.end(), {"--propose", id, "--meeting", "PLENARY-2006", "--as", "EC"});
    type(event);
    for (const char* code : {"BW", "EC"}) type({"motion", "support", id, "--as", code});
    type({"clock", "advance", "2006-11-06T" + std::to_string(++hour) + ":00:00Z"});
    type({"motion", "close", id, "--result", "adopted", "--as", "BW"});
    type({"motion", "carry-out", id, "--as", "BW"});
  };
  // Admit Liberia with an opening stock.
  decide("MO-2006-02",
         {"participant", "admit", "LR", "--name", "Liberia", "--member-states", "1", "--role", "producer", "--root-key",
          test::key_named("LR root").public_key().hex(), "--decision", "adopted", "--stock", "OPEN-LR:LR:1000.00"});
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] {
    const std::string stock = network.run_cli({"query", "stock", "participant=LR"}).output;
    return stock.find("2006-11-06T10:00:00Z  1,000.00") != std::string::npos;
  }));
  // After the Chair's term ends, the Vice-Chair can take over without the Chair's signature.
  decide("MO-2006-03", {"chair", "select-vice", "IN"});
  type({"clock", "advance", "2008-01-01T00:00:01Z"});
  type({"chair", "handover", "IN", "--as", "IN"});
}

// A wall-clock network has a write quota by default.
TEST(Plenary, StatusShowsTheWriteQuota) {
  ReadyNetwork network;
  EXPECT_EQ(network.run_cli({"status"}).output.find("Write quota"), std::string::npos);
  ASSERT_TRUE(wait_rules_known(network, "BW", 3, kWaitTimeoutMs));
  ASSERT_EQ(submit_for_outcome(network, "BW", sign_rules_begin(network, 3)), "final");
  const std::string status = network.run_cli({"status"}).output;
  EXPECT_NE(status.find("Write quota of BW: 273,750,000 bytes available, refilled by 750,000 bytes per day."),
            std::string::npos)
      << status;
}

}  // namespace
}  // namespace kimberlite::cluster
