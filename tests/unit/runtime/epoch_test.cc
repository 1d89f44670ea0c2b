// Tests of epoch changes with real nodes in one process: replacing node keys, retiring nodes, admitting participants,
// and catching up across several epochs.
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <thread>

#include "kimberlite/v1/proof.pb.h"
#include "node/runtime/daemon/node.h"
#include "node/runtime/daemon/startup.h"
#include "proto/validators/epoch_chain.h"
#include "tests/unit/runtime/test_network.h"

namespace kimberlite::runtime {
namespace {

class EpochTest : public ::testing::Test {
 protected:
  EpochTest() : network_(kFour) { network_.start_all(); }

  // Registers a new key for a node through the node `by`, installs the key, and restarts the node.
  void replace_key(const std::string& code, const std::string& by) {
    const auto key = SecretKey::generate();
    ASSERT_EQ(network_.submit(by, network_.register_node(code, key.public_key())).outcome, Outcome::kFinal);
    network_.stop(code);
    network_.set_node_key(code, key);
    network_.start(code);
  }

  void issue(const std::string& through) {
    const auto result = network_.submit(through, network_.issue("BW", "EC", ++number_));
    ASSERT_EQ(result.outcome, Outcome::kFinal)
        << through << " " << result.refusal.message.text() << " " << network_.node(through).status().core.why;
  }

  std::uint64_t height(const std::string& code) { return network_.node(code).snapshot()->tip().height.value; }

  TestNetwork network_;
  std::uint64_t number_{};
};

TEST_F(EpochTest, AReplacedKeyBeginsAnEpochAndVotesInIt) {
  issue("AE");
  replace_key("BW", "AE");
  ASSERT_TRUE(network_.wait_epoch(2));
  issue("BW");
  EXPECT_TRUE(network_.wait_votes("BW"));
  EXPECT_TRUE(network_.wait_equal(height("BW")));
  const auto has_all_peers = [&](const std::string& code) {
    const auto peers = network_.node(code).status().peers;
    return peers.size() == 3 && std::ranges::all_of(peers, &net::PeerState::connected);
  };
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(kTestTimeoutMs);
  while (!std::ranges::all_of(kFour, has_all_peers) && std::chrono::steady_clock::now() < deadline)
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  EXPECT_TRUE(std::ranges::all_of(kFour, has_all_peers)) << "a node still waits for the replaced key";
  // With one of the other three nodes offline, the quorum needs the new key's vote.
  network_.stop("IN");
  issue("EC");
}

TEST_F(EpochTest, TheOldKeyBecomesAFollowerAndReportsWhy) {
  const auto key = SecretKey::generate();
  ASSERT_EQ(network_.submit("AE", network_.register_node("BW", key.public_key())).outcome, Outcome::kFinal);
  ASSERT_TRUE(network_.wait_epoch(2));
  const auto status = network_.node("BW").status();
  EXPECT_FALSE(status.core.votes);
  EXPECT_TRUE(status.core.role.starts_with("KEY_REVOKED node.key_file: BW replaced")) << status.core.role;
  issue("AE");
  EXPECT_TRUE(network_.wait_equal(height("AE"))) << "the node with the old key still follows";
}

// As a validator, the node with the greatest key opens no connection. Its peers have no address for a replaced key.
TEST_F(EpochTest, ANodeThatMissedItsReplacementConnectsAndReportsIt) {
  const auto& validators = network_.genesis().validators.all();
  const std::string offline = std::ranges::max_element(validators, {}, &Validator::key)->participant;
  const std::string online = std::ranges::min_element(validators, {}, &Validator::key)->participant;
  issue(online);
  network_.stop(offline);
  const auto registration = network_.register_node(offline, SecretKey::generate().public_key());
  ASSERT_EQ(network_.submit(online, registration).outcome, Outcome::kFinal);
  issue(online);
  network_.start(offline);
  ASSERT_TRUE(network_.wait_equal(height(online)));
  ASSERT_TRUE(network_.wait_epoch(2));
  const std::string role = network_.node(offline).status().core.role;
  EXPECT_TRUE(role.starts_with("KEY_REVOKED")) << role;
}

TEST_F(EpochTest, ANodeCatchesUpAcrossSeveralEpochs) {
  issue("AE");
  ASSERT_TRUE(network_.wait_equal(1));
  network_.stop("IN");
  for (int i = 0; i < 3; ++i) {
    replace_key("BW", "AE");
    issue("EC");
  }
  network_.start("IN");
  ASSERT_TRUE(network_.wait_epoch(4));
  EXPECT_TRUE(network_.wait_equal(height("EC")));
  issue("IN");
}

TEST_F(EpochTest, AnEpochSurvivesARestartOfAllNodes) {
  replace_key("BW", "AE");
  ASSERT_TRUE(network_.wait_epoch(2));
  for (const auto& code : kFour) network_.stop(code);
  network_.start_all();
  ASSERT_TRUE(network_.wait_epoch(2));
  issue("IN");
  EXPECT_TRUE(network_.wait_equal(height("IN")));
}

TEST_F(EpochTest, ANewKeyRestoresVotingAfterALostJournal) {
  network_.stop("IN");
  const auto& configuration = network_.configuration("IN");
  const auto old_key = read_key_file(configuration.key_file);
  ASSERT_TRUE(std::filesystem::remove(journal_path(configuration.data_dir, old_key->public_key())));
  network_.start("IN");
  ASSERT_FALSE(network_.node("IN").status().core.votes);
  replace_key("IN", "IN");
  ASSERT_TRUE(network_.wait_epoch(2));
  EXPECT_TRUE(network_.wait_votes("IN"));
  network_.stop("AE");
  issue("IN");
}

TEST_F(EpochTest, AnAdmittedParticipantCatchesUpAndVotes) {
  issue("AE");
  network_.add_node("NA", *test::node("NA").key);
  v1::Event event = test::admit("NA");
  event.mutable_participant_admit()->set_node_address(network_.configuration("NA").listen_peer);
  ASSERT_EQ(network_.submit("IN", network_.sign(test::root("AE"), event)).outcome, Outcome::kFinal);
  network_.start("NA");
  ASSERT_TRUE(network_.wait_epoch(2));
  EXPECT_EQ(network_.node("NA").status().core.validators, 5U);
  issue("NA");
  EXPECT_TRUE(network_.wait_votes("NA"));
  network_.stop("BW");
  issue("EC");
}

TEST_F(EpochTest, ARetiredNodeIsNotNeededForAQuorum) {
  ASSERT_EQ(network_.submit("AE", network_.sign(test::root("IN"), test::retire_node())).outcome, Outcome::kFinal);
  ASSERT_TRUE(network_.wait_epoch(2));
  EXPECT_EQ(network_.node("AE").status().core.validators, 3U);
  network_.stop("IN");
  issue("AE");
}

TEST_F(EpochTest, EpochLinksProveTheCurrentValidatorsFromGenesis) {
  replace_key("BW", "AE");
  issue("EC");
  replace_key("EC", "AE");
  issue("BW");
  const auto state = network_.node("AE").snapshot();
  v1::EpochChain chain;
  for (Epoch epoch{1}; const auto link = state->epoch_link(epoch); ++epoch.value)
    ASSERT_TRUE(chain.add_links()->ParseFromString(*link));
  const auto known = verify_epoch_chain(network_.genesis(), chain.SerializeAsString());
  ASSERT_TRUE(known) << known.error().to_string();
  ASSERT_EQ(known->sets.size(), 3U);
  EXPECT_EQ(known->sets.back().digest(), validators_of(network_.genesis(), *state, Epoch{3}).digest());
}

}  // namespace
}  // namespace kimberlite::runtime
