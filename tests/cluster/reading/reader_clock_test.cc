// The command line reads a members-only log from a machine whose clock is wrong.
#include <gtest/gtest.h>

#include <cstdint>
#include <cstdlib>
#include <string>

#include "tests/cluster/chaos/node_clock.h"
#include "tests/cluster/harness/cluster_test.h"

namespace kimberlite::cluster {
namespace {

TEST(ReaderClock, MayBeWrongByUpToADay) {
  ReadyNetwork network({.nodes = 2, .voters = 1, .members_only = true});
  auto clock = chaos::NodeClock::make(network.folder() / "reader-clock").value();
  const std::string folder = network.folder().string();
  const auto succeeds = [&](const std::string& arguments) {
    std::string command = "cd '" + folder + "' && env";
    for (const std::string& variable : clock.environment()) command += " '" + variable + "'";
    command += " " KIMBERLITE_CLI_PATH " --home . --read-as BW " + arguments + " >output 2>&1";
    return std::system(command.c_str()) == 0;
  };
  run_cli_checked(network, {"key", "revoke", network.wallet().trader("BW", "BW-TRADER-01")->key->public_key().hex(),
                            "--as", "BW", "-y"});
  ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs)) << network.describe();
  constexpr std::int64_t kMsPerHour = 3'600'000;
  for (const std::int64_t hours : {1, -1}) {
    clock.set_ahead(hours * kMsPerHour);
    for (const std::string& arguments : {std::string("list"), std::string("query certificates"), std::string("audit"),
                                         "mirror --out mirror" + std::to_string(hours)})
      EXPECT_TRUE(succeeds(arguments)) << arguments << ", " << hours << " h: " << read(network.folder() / "output");
  }
  clock.set_ahead(-48 * kMsPerHour);
  EXPECT_FALSE(succeeds("list")) << "a node must not obtain a token that is valid days later";
  EXPECT_TRUE(read(network.folder() / "output").contains("PASS_REFUSED")) << read(network.folder() / "output");
}

}  // namespace
}  // namespace kimberlite::cluster
