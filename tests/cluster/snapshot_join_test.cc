// Tests that a new node joins from a snapshot although it is repeatedly killed while doing so.
#include <gtest/gtest.h>
#include <signal.h>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>
#include <thread>

#include "cli/home/wallet.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::cluster {
namespace {

constexpr int kEveryBlocks = 5;
constexpr int kBlocks = 23;

// Returns the store's height at the first "started" line in the node's log, which is 0 for a sync from genesis. The
// test cannot rely on the line that reports a completed snapshot, because the node may be killed just before it logs
// that.
std::uint64_t first_height(const std::string& log) {
  constexpr std::string_view kField = " height=";
  const auto started = log.find(" started ");
  const auto field = started == std::string::npos ? started : log.find(kField, started);
  return field == std::string::npos ? 0 : std::stoull(log.substr(field + kField.size()));
}

TEST(SnapshotJoin, ResumesAfterKillsAndEventuallyVotes) {
  DaemonNetwork network({});
  const std::string joiner = "IN";
  for (const auto& code : network.codes())
    std::ofstream(network.configuration(code), std::ios::app)
        << "\n[sync]\nsnapshot_every_blocks = " << kEveryBlocks << "\nfrom = \""
        << (code == joiner ? "snapshot" : "genesis") << "\"\n";
  for (const auto& code : network.codes())
    if (code != joiner) network.start(code);
  for (const auto& code : network.codes()) {
    if (code == joiner) continue;
    ASSERT_TRUE(network.wait_ready(code, kWaitTimeoutMs)) << network.describe();
  }
  std::uint64_t number = 0;
  const auto commit = [&](const std::string& through) {
    const auto response =
        test::must(network.client(through).submit(network.issue("BW", "EC", ++number), kWaitTimeoutMs));
    ASSERT_EQ(response->outcome(), v1::OUTCOME_FINAL) << response->refusal().message() << network.describe();
  };
  const std::string& other = network.codes().front();
  ASSERT_NE(other, joiner);
  for (int i = 0; i < kBlocks; ++i) commit(other);

  // Kill the node a little later each time, to interrupt every stage.
  for (int delay_ms = 100; delay_ms <= 1'900; delay_ms += 200) {
    network.start(joiner);
    std::this_thread::sleep_for(std::chrono::milliseconds(delay_ms));
    if (network.runs(joiner)) network.signal(joiner, SIGKILL);
  }
  network.start(joiner);
  ASSERT_TRUE(network.wait_ready(joiner, kWaitTimeoutMs)) << network.describe() << read(network.log_file(joiner));
  EXPECT_GE(first_height(read(network.log_file(joiner))), std::uint64_t{kEveryBlocks})
      << "the node synced from genesis instead of a snapshot";
  ASSERT_TRUE(network.wait_equal(kBlocks, kWaitTimeoutMs)) << network.describe();
  network.signal(other, SIGTERM);
  commit(joiner);  // Only three of four nodes run, so this needs the joiner's vote.
}

}  // namespace
}  // namespace kimberlite::cluster
