// Tests of real nodes in one process: finality, repeated submissions, rejections, restarts, catch-up, idling, and
// startup errors.
#include "node/runtime/daemon/node.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <functional>
#include <future>
#include <set>
#include <thread>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/runtime/daemon/startup.h"
#include "proto/base/release.h"
#include "proto/log/block.h"
#include "tests/unit/runtime/test_network.h"
#include "tests/world/must.h"

namespace kimberlite::runtime {
namespace {

// Describes every node's status, for failure messages.
std::string describe(TestNetwork& network) {
  std::string out;
  for (const auto& code : kFour) {
    const auto status = network.node(code).status();
    out += "\n" + code + ": height " + std::to_string(status.tip.height.value) + " view " +
           std::to_string(status.core.replica.view.value) + " pool " + std::to_string(status.core.pool_envelopes) +
           " " + status.core.replica.wait_reason + "; " + status.core.why;
  }
  return out;
}

TEST(Node, SingleNodeNetworkRejectsAnExportToItself) {
  TestNetwork network({"BW"});
  network.start_all();
  const auto result = network.submit("BW", network.issue("BW", "BW", 1));
  // A network with one participant has no other participant to export to.
  ASSERT_EQ(result.outcome, Outcome::kRefused);
  EXPECT_EQ(result.refusal.reason, Reason::INTRA_PARTICIPANT);
}

TEST(Node, FourAgreeOnEvents) {
  TestNetwork network(kFour);
  network.start_all();
  for (std::uint64_t i = 1; i <= 10; ++i) {
    const auto& from = kFour[i % 4];
    const auto result = network.submit(kFour[(i + 1) % 4], network.issue(from, kFour[(i + 2) % 4], i));
    ASSERT_EQ(result.outcome, Outcome::kFinal)
        << i << " " << result.refusal.message.text() << " " << network.node("BW").status().core.replica.wait_reason;
  }
  EXPECT_TRUE(network.wait_equal(1));
  const auto value = test::must(network.node("IN").snapshot()->get("certificate/BW-0000001"));
  v1::CertificateRecord record;
  ASSERT_TRUE(record.ParseFromString(*value));
  EXPECT_EQ(record.state(), v1::CERTIFICATE_STATE_ISSUED);
}

TEST(Node, RepeatedSubmissionReturnsTheFirstResult) {
  TestNetwork network(kFour);
  network.start_all();
  const auto envelope = network.issue("BW", "EC", 7);
  const auto first = network.submit("BW", envelope);
  const auto again = network.submit("BW", envelope);
  const auto elsewhere = network.submit("IN", envelope);
  ASSERT_EQ(first.outcome, Outcome::kFinal);
  ASSERT_EQ(again.outcome, Outcome::kFinal);
  ASSERT_EQ(elsewhere.outcome, Outcome::kFinal);
  EXPECT_EQ(again.location.index, first.location.index);
  EXPECT_EQ(elsewhere.location.index, first.location.index);
}

TEST(Node, FinalEnvelopeIsReadableWhenTheClientIsNotified) {
  TestNetwork network(kFour);
  network.start_all();
  for (std::uint64_t number = 1; number <= 5; ++number) {
    const auto envelope = test::must(open_envelope(network.issue("BW", "EC", number), network.genesis().chain_id));
    std::promise<std::pair<SubmitResult, std::uint64_t>> answered;
    network.node("BW").submit(*envelope, std::chrono::steady_clock::now() + std::chrono::milliseconds(kTestTimeoutMs),
                              [&](const SubmitResult& result) {
                                answered.set_value({result, network.node("BW").snapshot()->tip().log_size.value});
                              });
    const auto [result, log_size] = answered.get_future().get();
    ASSERT_EQ(result.outcome, Outcome::kFinal);
    EXPECT_GT(log_size, result.location.index.value);
  }
}

TEST(Node, ReturnsRejectionsWithoutChangingTheState) {
  TestNetwork network(kFour);
  network.start_all();
  ASSERT_EQ(network.submit("BW", network.issue("BW", "EC", 1)).outcome, Outcome::kFinal);
  const auto tip = network.node("BW").snapshot()->tip();
  auto other = network.issue("BW", "IN", 1);
  const auto result = network.submit("BW", other);
  ASSERT_EQ(result.outcome, Outcome::kRefused);
  EXPECT_EQ(network.node("BW").snapshot()->tip().state_root, tip.state_root);
}

TEST(Node, RestartedNodeCatchesUp) {
  TestNetwork network(kFour);
  network.start_all();
  ASSERT_EQ(network.submit("BW", network.issue("BW", "EC", 1)).outcome, Outcome::kFinal);
  network.stop("IN");
  for (std::uint64_t i = 2; i <= 60; ++i)
    ASSERT_EQ(network.submit("BW", network.issue("BW", "EC", i)).outcome, Outcome::kFinal) << i;
  network.start("IN");
  EXPECT_TRUE(network.wait_equal(59)) << network.node("IN").status().core.why;
  // With another node stopped, the quorum needs the restarted node's vote.
  network.stop("AE");
  EXPECT_EQ(network.submit("IN", network.issue("IN", "EC", 61)).outcome, Outcome::kFinal)
      << network.node("IN").status().core.replica.wait_reason;
}

TEST(Node, TwoOfFourDownNothingIsFinalAndNothingLost) {
  TestNetwork network(kFour);
  network.start_all();
  ASSERT_EQ(network.submit("BW", network.issue("BW", "EC", 1)).outcome, Outcome::kFinal);
  network.stop("IN");
  network.stop("AE");
  const auto pending = network.issue("BW", "EC", 2);
  EXPECT_EQ(network.submit("BW", pending, 1'500).outcome, Outcome::kPending);
  const auto status = network.node("BW").status();
  EXPECT_FALSE(status.core.progressing);
  EXPECT_NE(status.core.why.find("IN"), std::string::npos) << status.core.why;
  network.start("IN");
  EXPECT_EQ(network.submit("BW", pending).outcome, Outcome::kFinal);
}

/// Returns the participants that proposed a block in the node's log.
std::set<std::string> proposers(Node& node) {
  std::set<std::string> all;
  const auto snapshot = node.snapshot();
  for (Height height = snapshot->tip().height; height.value > 0; --height.value)
    all.insert(decode_block_leaf(*snapshot->record_leaf(height))->proposer);
  return all;
}

// The two wiped nodes are connected and up to date but cannot vote. The others must not count them towards a quorum.
TEST(Node, NonVotingValidatorCountsAsOffline) {
  TestNetwork network(kFour);
  network.start_all();
  for (std::uint64_t number = 1; proposers(network.node("AE")).size() < kFour.size(); ++number)
    ASSERT_EQ(network.submit("AE", network.issue("BW", "EC", number)).outcome, Outcome::kFinal);
  const std::vector<std::string> emptied{"EC", "IN"};
  for (const auto& code : emptied) {
    network.stop(code);
    network.wipe(code);
    network.start(code);
  }
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(kTestTimeoutMs);
  const auto knows = [&](const std::string& code) {
    const CoreStatus status = network.node(code).status().core;
    return !status.progressing && status.offline == emptied &&
           status.why.find("EC (online, but not voting), IN (online, but not voting)") != std::string::npos;
  };
  while (!std::ranges::all_of(kFour, knows) && std::chrono::steady_clock::now() < deadline)
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  for (const auto& code : kFour) EXPECT_TRUE(knows(code)) << code << ": " << network.node(code).status().core.why;
  const std::string metrics = network.node("AE").metrics();
  EXPECT_NE(metrics.find("kimberlite_validator_away{participant=\"EC\"} 1"), std::string::npos) << metrics;
}

// A common operator mistake: the node has a new key file, but the key was never registered.
TEST(Node, APeerThatRefusesOurKeyIsNamedAsTheReason) {
  TestNetwork network(kFour);
  network.set_node_key("BW", SecretKey::generate());
  network.start_all();
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(kTestTimeoutMs);
  const auto why = [&] { return network.node("BW").status().core.why; };
  constexpr const char* kWanted = "EC (the peer rejected this node's key)";
  while (why().find(kWanted) == std::string::npos && std::chrono::steady_clock::now() < deadline)
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  EXPECT_NE(why().find(kWanted), std::string::npos) << why();
}

TEST(Node, WholeNetworkRestarts) {
  TestNetwork network(kFour);
  network.start_all();
  for (std::uint64_t i = 1; i <= 5; ++i)
    ASSERT_EQ(network.submit("EC", network.issue("BW", "EC", i)).outcome, Outcome::kFinal);
  for (const auto& code : kFour) network.stop(code);
  network.start_all();
  EXPECT_EQ(network.submit("AE", network.issue("AE", "EC", 1)).outcome, Outcome::kFinal);
  EXPECT_TRUE(network.wait_equal(2));
}

TEST(Node, QuietWhenIdle) {
  TestNetwork network(kFour);
  network.start_all();
  ASSERT_EQ(network.submit("BW", network.issue("BW", "EC", 1)).outcome, Outcome::kFinal);
  ASSERT_TRUE(network.wait_equal(1));
  // A late connection causes some initial traffic, so wait for one interval without any.
  constexpr int kSpansMax = 20;
  NodeStatus before;
  NodeStatus after = network.node("BW").status();
  for (int span = 0; span < kSpansMax; ++span) {
    before = std::exchange(after, {});
    std::this_thread::sleep_for(std::chrono::milliseconds(1'500));
    after = network.node("BW").status();
    if (after.synced_writes == before.synced_writes && after.peer_totals.bytes_sent == before.peer_totals.bytes_sent)
      return;
  }
  ADD_FAILURE() << after.synced_writes - before.synced_writes << " writes and "
                << after.peer_totals.bytes_sent - before.peer_totals.bytes_sent << " bytes to peers in the last span";
}

TEST(Node, HeartbeatBlocksAppearWithoutEvents) {
  TestNetwork network(kFour, 400);
  network.start_all();
  EXPECT_TRUE(network.wait_equal(3));
  EXPECT_GE(network.node("BW").snapshot()->tip().height.value, 3U);
}

// Stops a node that has voted, lets `tamper` modify its vote journal, and expects it to restart as a follower.
void expect_follower(TestNetwork& network, const std::function<void(const std::filesystem::path&)>& tamper) {
  network.start_all();
  ASSERT_EQ(network.submit("BW", network.issue("BW", "EC", 1)).outcome, Outcome::kFinal);
  network.stop("IN");
  const auto key = read_key_file(network.configuration("IN").key_file);
  tamper(journal_path(network.configuration("IN").data_dir, key->public_key()));
  network.start("IN");
  const auto status = network.node("IN").status();
  EXPECT_FALSE(status.core.votes);
  EXPECT_NE(status.core.role.find("JOURNAL_MISSING"), std::string::npos) << status.core.role;
}

TEST(Node, LostJournalMakesAFollower) {
  TestNetwork network(kFour);
  expect_follower(network, [](const auto& journal) { ASSERT_TRUE(std::filesystem::remove(journal)); });
  ASSERT_EQ(network.submit("IN", network.issue("BW", "EC", 2)).outcome, Outcome::kFinal) << describe(network);
  EXPECT_TRUE(network.wait_equal(2));
}

// A sparse-file backup or a file system repair can replace the journal's content with zeros.
TEST(Node, AJournalOfZerosMakesAFollower) {
  TestNetwork network(kFour);
  expect_follower(network, [](const auto& journal) {
    const auto size = std::filesystem::file_size(journal);
    std::filesystem::resize_file(journal, 0);
    std::filesystem::resize_file(journal, size);
  });
}

// Submits certificates, numbered after `number`, until the node `code` has proposed a new final block. That can take
// hundreds of blocks, because the others skip a leader that is behind.
void submit_until_proposed_by(TestNetwork& network, const std::string& code, std::uint64_t& number) {
  const auto begun = network.node("BW").snapshot()->tip().height;
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(kTestTimeoutMs);
  for (bool proposed = false; !proposed;) {
    ASSERT_LT(std::chrono::steady_clock::now(), deadline)
        << "the node did not get a turn as leader; " << describe(network);
    ASSERT_EQ(network.submit("BW", network.issue("BW", "EC", ++number)).outcome, Outcome::kFinal) << describe(network);
    const auto state = network.node("BW").snapshot();
    for (Height height = state->tip().height; height > begun; --height.value)
      proposed = proposed || decode_block_leaf(*state->record_leaf(height))->proposer == code;
  }
}

// The node lost its disk but kept its key. Its new journal is empty, but the log has blocks that the key proposed. The
// key must stay retired across restarts.
TEST(Node, WipedNodeThatProposedBeforeNeverVotesAgain) {
  TestNetwork network(kFour);
  network.start_all();
  std::uint64_t number = 0;
  submit_until_proposed_by(network, "AE", number);
  const auto height = network.node("BW").snapshot()->tip().height.value;
  network.stop("AE");
  network.wipe("AE");
  for (int start = 0; start < 2; ++start) {
    network.start("AE");
    ASSERT_TRUE(network.wait_equal(height));
    const auto has_noticed = [&] {
      const auto status = network.node("AE").status();
      EXPECT_FALSE(status.core.votes);
      return status.core.role.find("JOURNAL_ROLLED_BACK") != std::string::npos;
    };
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(kTestTimeoutMs);
    while (!has_noticed() && std::chrono::steady_clock::now() < deadline)
      std::this_thread::sleep_for(std::chrono::milliseconds(20));
    EXPECT_TRUE(has_noticed()) << network.node("AE").status().core.role;
    ASSERT_EQ(network.submit("AE", network.issue("BW", "IN", ++number)).outcome, Outcome::kFinal)
        << "the node still accepts submissions as a follower";
    network.stop("AE");
  }
  for (const auto& code : kFour) {
    if (code == "AE") continue;
    EXPECT_TRUE(network.node(code).evidence().empty());
  }
}

// The key voted in a view that is still open and never proposed a block, so only the peers that received its votes can
// reveal them.
TEST(Node, WipedNodeLearnsOfItsOwnVotesFromPeers) {
  TestNetwork network(kFour);
  network.start_all();
  ASSERT_TRUE(network.wait_votes("AE") && network.wait_votes("BW"));
  network.stop("EC");
  network.stop("IN");
  const auto waits_for_votes = [&] {
    return network.node("AE").status().core.replica.wait_reason.starts_with("waiting for votes");
  };
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(kTestTimeoutMs);
  // AE is the only peer left, so a signature that BW verifies from now on is AE's vote.
  const auto verified_by_bw = [&] {
    constexpr std::string_view kMetric = "\nkimberlite_signatures_verified_total ";
    const std::string metrics = network.node("BW").metrics();
    return std::stod(metrics.substr(metrics.find(kMetric) + kMetric.size()));
  };
  const double verified_before = verified_by_bw();
  network.submit("BW", network.issue("BW", "EC", 1), 100);
  while ((!waits_for_votes() || verified_by_bw() == verified_before) && std::chrono::steady_clock::now() < deadline)
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  ASSERT_TRUE(waits_for_votes()) << network.node("AE").status().core.replica.wait_reason;
  ASSERT_GT(verified_by_bw(), verified_before);
  network.stop("AE");
  network.wipe("AE");
  network.start("EC");
  network.start("AE");
  const auto retired = [&] {
    return network.node("AE").status().core.role.find("JOURNAL_ROLLED_BACK") != std::string::npos;
  };
  while (!retired() && std::chrono::steady_clock::now() < deadline)
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  EXPECT_TRUE(retired()) << network.node("AE").status().core.role;
}

// The restored node never receives its own later votes, because the network has moved on. The log still contains the
// blocks that it proposed later.
TEST(Node, AnOldBackupIsNoticedInTheLog) {
  TestNetwork network(kFour);
  network.start_all();
  std::uint64_t number = 0;
  submit_until_proposed_by(network, "AE", number);
  network.stop("AE");
  const auto data = network.configuration("AE").data_dir;
  const auto backup = network.folder() / "backup";
  std::filesystem::copy(data, backup, std::filesystem::copy_options::recursive);
  network.start("AE");
  ASSERT_TRUE(network.wait_votes("AE"));
  submit_until_proposed_by(network, "AE", number);
  ASSERT_TRUE(network.wait_equal(network.node("BW").snapshot()->tip().height.value));
  network.stop("AE");
  const auto submit = [&] {
    ASSERT_EQ(network.submit("BW", network.issue("BW", "EC", ++number)).outcome, Outcome::kFinal) << describe(network);
  };
  for (int more = 0; more < 8; ++more) submit();
  std::filesystem::remove_all(data);
  std::filesystem::copy(backup, data, std::filesystem::copy_options::recursive);
  network.start("AE");
  ASSERT_TRUE(network.wait_equal(network.node("BW").snapshot()->tip().height.value));
  const auto status = network.node("AE").status();
  EXPECT_FALSE(status.core.votes);
  EXPECT_NE(status.core.role.find("JOURNAL_ROLLED_BACK"), std::string::npos) << status.core.role;
  submit();
  ASSERT_TRUE(network.wait_equal(network.node("BW").snapshot()->tip().height.value))
      << "the node still follows the log";
}

// Deleting RocksDB's newest write-ahead log loses the latest blocks. The node must log that and fetch them again.
TEST(Node, ADeletedLogIsNoticedAndItsBlocksComeBack) {
  TestNetwork network(kFour);
  network.start_all();
  std::uint64_t number = 0;
  submit_until_proposed_by(network, "AE", number);
  ASSERT_TRUE(network.wait_equal(1));
  const Height height = network.node("AE").snapshot()->tip().height;
  network.stop("AE");
  std::filesystem::path newest;
  for (const auto& file : std::filesystem::directory_iterator(network.configuration("AE").data_dir / "store"))
    if (file.path().extension() == ".log") newest = std::max(newest, file.path());
  ASSERT_TRUE(std::filesystem::remove(newest));
  testing::internal::CaptureStderr();
  network.start("AE");
  const std::string log_output = testing::internal::GetCapturedStderr();
  EXPECT_NE(log_output.find("store_cut_short"), std::string::npos) << log_output;
  EXPECT_NE(log_output.find("had_reached=" + std::to_string(height.value)), std::string::npos) << log_output;
  ASSERT_TRUE(network.wait_equal(height.value)) << describe(network);
  submit_until_proposed_by(network, "AE", number);
  EXPECT_TRUE(network.node("AE").status().core.votes) << "the node's journal is intact";
  for (const auto& code : kFour) EXPECT_TRUE(network.node(code).evidence().empty());
}

// Only the journal is restored from a backup. The store has later blocks by this key, so the node notices without any
// peer.
TEST(Node, AnOldJournalIsNoticedAtTheStart) {
  TestNetwork network(kFour);
  network.start_all();
  std::uint64_t number = 0;
  submit_until_proposed_by(network, "AE", number);
  network.stop("AE");
  const auto& configuration = network.configuration("AE");
  const auto key = test::must(read_key_file(configuration.key_file));
  const auto journal = journal_path(configuration.data_dir, key->public_key());
  std::filesystem::copy_file(journal, network.folder() / "old");
  network.start("AE");
  ASSERT_TRUE(network.wait_votes("AE"));
  submit_until_proposed_by(network, "AE", number);
  ASSERT_TRUE(network.wait_equal(network.node("BW").snapshot()->tip().height.value));
  for (const auto& code : kFour) network.stop(code);
  std::filesystem::copy_file(network.folder() / "old", journal, std::filesystem::copy_options::overwrite_existing);
  network.start("AE");
  const auto status = network.node("AE").status();
  EXPECT_FALSE(status.core.votes);
  EXPECT_NE(status.core.role.find("JOURNAL_ROLLED_BACK"), std::string::npos) << status.core.role;
}

TEST(Node, NewKeyWaitsForAQuorumBeforeVoting) {
  TestNetwork network(kFour);
  network.start("AE");
  network.start("BW");
  std::this_thread::sleep_for(std::chrono::seconds(1));
  EXPECT_FALSE(network.node("AE").status().core.votes);
  EXPECT_NE(network.node("AE").status().core.role.find("has not voted yet"), std::string::npos);
  network.start("EC");
  ASSERT_EQ(network.submit("AE", network.issue("BW", "EC", 1)).outcome, Outcome::kFinal) << describe(network);
  EXPECT_TRUE(network.wait_votes("AE"));
}

TEST(Node, RetiredKeyStaysAFollowerAcrossRestarts) {
  TestNetwork network(kFour);
  network.start_all();
  ASSERT_EQ(network.submit("BW", network.issue("BW", "EC", 1)).outcome, Outcome::kFinal);
  ASSERT_TRUE(network.wait_equal(1));  // a store without blocks could be reopened only with the genesis state
  network.stop("AE");
  const auto& configuration = network.configuration("AE");
  const auto key = test::must(read_key_file(configuration.key_file));
  {
    auto store = storage::Store::open({configuration.data_dir / "store", network.genesis().chain_id, {}});
    ASSERT_TRUE(store) << store.error().to_string();
    ASSERT_TRUE((*store)->retire_key(key->public_key()));
  }
  for (int start = 0; start < 2; ++start) {
    network.start("AE");
    const auto status = network.node("AE").status();
    EXPECT_FALSE(status.core.votes);
    EXPECT_NE(status.core.role.find("JOURNAL_ROLLED_BACK"), std::string::npos) << status.core.role;
    network.stop("AE");
  }
}

TEST(Node, SecondProcessOnTheSameDataIsRefused) {
  TestNetwork network(kFour);
  network.start("BW");
  auto second = network.configuration("BW");
  second.listen_peer = "127.0.0.1:0";
  const Error error = test::error_of(Node::start(second, node_software()));
  EXPECT_EQ(error.reason, Reason::STORE_LOCKED) << error.to_string();
}

TEST(Node, KeyOfAnotherParticipantIsRefused) {
  TestNetwork network(kFour);
  auto configuration = network.configuration("BW");
  configuration.participant = "EC";
  EXPECT_EQ(test::error_of(Node::start(configuration, node_software())).reason, Reason::UNKNOWN_KEY);
}

}  // namespace
}  // namespace kimberlite::runtime
