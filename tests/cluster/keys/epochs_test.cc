// Tests validator changes on real daemons: replacing a node key as deploy/manual/operations/keys.md describes,
// recovering from a lost journal with a new key, and auditing and proving across epochs.
#include <gtest/gtest.h>
#include <signal.h>

#include <filesystem>
#include <fstream>

#include "cli/home/wallet.h"
#include "kimberlite/v1/event.pb.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::cluster {
namespace {

class EpochsTest : public ::testing::Test {
 protected:
  std::filesystem::path key_file(const std::string& code) const {
    return network_.folder() / "nodes" / code / "node.key";
  }

  void commit(const std::string& through) { cluster::commit(network_, through, ++number_); }

  /// Follows deploy/manual/operations/keys.md: creates a key, submits `node.register` and `node.ready`, and restarts
  /// the node with the key.
  void replace_key(const std::string& code, int stop_signal) {
    const auto new_key = network_.folder() / "new.key";
    std::filesystem::remove(new_key);
    run_cli_checked(network_, {"keys", "new", new_key.string()});
    for (const std::string step : {"register", "ready"})
      run_cli_checked(network_, {"node", step, new_key.string(), "--as", code});
    network_.signal(code, stop_signal);
    std::filesystem::rename(new_key, key_file(code));
    network_.start(code);
    ASSERT_TRUE(network_.wait_ready(code, kWaitTimeoutMs)) << network_.describe();
  }

  void expect_votes(const std::string& code, std::uint64_t epoch) {
    EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] {
      const auto status = network_.client(code).status();
      return status && status->validator() && status->epoch() == epoch;
    })) << network_.describe();
  }

  ReadyNetwork network_;
  std::uint64_t number_{};
};

TEST_F(EpochsTest, OneCommandReplacesAKey) {
  commit("AE");
  const std::string before = read(key_file("BW"));
  // Simulate an earlier run that was interrupted after it registered the key.
  const std::string next = key_file("BW").string() + ".next";
  run_cli_checked(network_, {"keys", "new", next});
  run_cli_checked(network_, {"node", "register", next, "--as", "BW"});
  const std::string output =
      run_cli_checked(network_, {"node", "replace", key_file("BW").string(), "--as", "BW"}).output;
  EXPECT_NE(output.find("restart the node"), std::string::npos) << output;
  EXPECT_NE(read(key_file("BW")), before);
  EXPECT_FALSE(std::filesystem::exists(next));
  network_.signal("BW", SIGTERM);
  network_.start("BW");
  ASSERT_TRUE(network_.wait_ready("BW", kWaitTimeoutMs)) << network_.describe();
  expect_votes("BW", 2);
  commit("BW");
}

TEST_F(EpochsTest, KeysAreReplacedAndTheLogIsAuditedAcrossEpochs) {
  commit("AE");
  replace_key("BW", SIGTERM);
  expect_votes("BW", 2);
  commit("BW");
  replace_key("EC", SIGKILL);
  expect_votes("EC", 3);
  commit("IN");
  ASSERT_TRUE(network_.wait_equal(5, kWaitTimeoutMs)) << network_.describe();

  run_cli_checked(network_, {"audit"});
  const auto proven =
      run_cli_checked(network_, {"prove", "BW-0000001", "--out", (network_.folder() / "proof").string()});
  EXPECT_NE(proven.output.find("each change of validators since genesis (2 in total)"), std::string::npos)
      << proven.output;
  run_cli_checked(network_, {"mirror", "--out", (network_.folder() / "mirror").string()});
  run_cli_checked(network_, {"audit", "--tiles", (network_.folder() / "mirror").string()});
  const auto links = network_.folder() / "mirror" / "epochs";
  std::fstream altered(links, std::ios::in | std::ios::out | std::ios::binary);
  const auto middle = static_cast<std::streamoff>(std::filesystem::file_size(links) / 2);
  altered.seekg(middle);
  const int byte = altered.get();
  altered.seekp(middle);
  altered.put(static_cast<char>(byte ^ 1));
  altered.close();
  const auto flipped = network_.run_cli({"audit", "--tiles", (network_.folder() / "mirror").string()});
  EXPECT_NE(flipped.exit_code, 0) << flipped.output;
  EXPECT_NE(flipped.output.find("epochs"), std::string::npos) << flipped.output;
  std::filesystem::remove(links);
  const auto without = network_.run_cli({"audit", "--tiles", (network_.folder() / "mirror").string()});
  EXPECT_NE(without.exit_code, 0) << "the genesis validators alone cannot verify a checkpoint of epoch 3";
}

// The wiped node knows only the genesis keys, none of which is still in use.
TEST_F(EpochsTest, AnEmptyNodeFindsOthersAfterAllChangedTheirKeys) {
  for (const std::string& code : network_.codes()) replace_key(code, SIGTERM);
  commit("AE");
  network_.signal("IN", SIGKILL);
  std::filesystem::remove_all(network_.node_folder("IN") / "data" / "store");
  std::filesystem::remove_all(network_.node_folder("IN") / "data" / "tables");
  network_.start("IN");
  expect_votes("IN", 5);
  EXPECT_NE(read(network_.log_file("IN")).find("keys_found"), std::string::npos);
  network_.signal("AE", SIGKILL);
  commit("IN");
}

TEST_F(EpochsTest, ANewKeyRestoresVotingAfterALostJournal) {
  commit("AE");
  network_.signal("IN", SIGKILL);
  ASSERT_TRUE(std::filesystem::remove(network_.journal_file("IN")));
  network_.start("IN");
  ASSERT_TRUE(network_.wait_ready("IN", kWaitTimeoutMs)) << network_.describe();
  replace_key("IN", SIGTERM);
  expect_votes("IN", 2);
  network_.signal("AE", SIGKILL);
  commit("IN");
}

TEST_F(EpochsTest, ANodeThatWasOfflineDuringTheChangeRejoins) {
  commit("AE");
  network_.signal("IN", SIGKILL);
  replace_key("BW", SIGTERM);
  commit("EC");
  network_.start("IN");
  expect_votes("IN", 2);
  network_.signal("AE", SIGKILL);
  commit("IN");
}

}  // namespace
}  // namespace kimberlite::cluster
