// Tests bad input on a node's peer port, from anonymous clients and from a Byzantine validator. The node must keep
// serving and count what it rejects, and the other nodes must be unaffected.
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <memory>

#include "cli/nodes/http_get.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/peer.pb.h"
#include "node/net/hello.h"
#include "tests/cluster/harness/byzantine_peer.h"
#include "tests/cluster/harness/cluster_test.h"

namespace kimberlite::cluster {
namespace {

/// Returns the value of a metric, named with its labels, or 0 if it is absent.
double metric(const DaemonNetwork& network, const std::string& code, const std::string& sample) {
  cli::HttpGet http(network.address(code).http, kHttpMs);
  const auto page = http.get("/metrics");
  if (!page) return 0;
  const std::size_t at = page->find("\n" + sample + " ");
  return at == std::string::npos ? 0 : std::stod(page->substr(at + sample.size() + 2));
}

class HostilePeers : public testing::Test {
 protected:
  void expect_serving(std::uint64_t number) { commit(network_, target_, number); }

  std::uint16_t target_port() const { return port_of(network_.peer_address(target_)); }

  /// Connects to the target as the attacker and exchanges Hello messages. Retries while the target backs off.
  std::unique_ptr<net::RawPeer> establish(const ByzantinePeer& byzantine) {
    std::unique_ptr<net::RawPeer> peer;
    wait_until(kWaitTimeoutMs,
               [&] { return (peer = byzantine.connect(target_, std::chrono::seconds(30))) != nullptr; });
    return peer;
  }

  /// Sends notarize votes for two different blocks in one view.
  static void vote_twice(net::RawPeer& peer, const ByzantinePeer& byzantine, std::uint64_t view) {
    for (const char* block : {"one", "another"})
      EXPECT_TRUE(peer.write(
          byzantine.vote_frame(v1::VOTE_KIND_NOTARIZE, kFirstEpoch, view, std::string(sha256(block).view()))));
  }

  /// Sends checkpoint signatures for two different roots at log size 1.
  static void sign_twice(net::RawPeer& peer, const ByzantinePeer& byzantine) {
    for (const char* root : {"one", "another"})
      EXPECT_TRUE(peer.write(byzantine.checkpoint_frame(LogSize{1}, sha256(root))));
  }

  /// Waits until the target has stored `pairs` pairs of evidence. Then checks that the metric, `kimberlite evidence`
  /// and `kimberlite status` report them.
  void expect_evidence(std::size_t pairs) {
    EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] {  // The metric rises before the evidence is stored.
      const auto kept = network_.client(target_).evidence();
      return kept && static_cast<std::size_t>(kept->pairs_size()) == pairs;
    }));
    EXPECT_EQ(metric(network_, target_, "kimberlite_evidence"), static_cast<double>(pairs));
    const auto printed = network_.run_cli({"evidence"});
    EXPECT_NE(printed.output.find(attacker_), std::string::npos) << printed.output;
    EXPECT_NE(printed.output.find("A proven pair shows that one node key signed two conflicting messages"),
              std::string::npos)
        << printed.output;
    EXPECT_EQ(printed.output.find("NO: "), std::string::npos) << printed.output;
    const auto all = network_.run_cli({"status"});
    EXPECT_NE(all.output.find("A validator signed conflicting messages"), std::string::npos) << all.output;
  }

  void restart_target() {
    network_.signal(target_, SIGKILL);
    network_.start(target_);
    network_.start(attacker_);
    ASSERT_TRUE(network_.wait_all_ready(kWaitTimeoutMs)) << network_.describe();
  }

  ReadyNetwork network_;
  const std::string attacker_ = in_connection_order(network_).front();  // Every other node accepts connections from it.
  const std::string target_ = in_connection_order(network_).back();
};

TEST_F(HostilePeers, RejectsUnauthenticatedConnections) {
  for (const std::string& bytes : {std::string("GET / HTTP/1.1\r\n\r\n"), std::string(5'000, '\0'),
                                   std::string(5'000, '\xff'), std::string("\x16\x03\x01\xff\xff", 5)}) {
    net::RawPeer peer(target_port());
    peer.write_plain(bytes);
    if (bytes.size() > 5) EXPECT_TRUE(peer.wait_closed());
  }
  for (int i = 0; i < 3; ++i) {
    net::RawPeer peer(target_port());
    peer.handshake(SecretKey::generate());
    EXPECT_TRUE(peer.wait_closed());
  }
  expect_serving(1);
  EXPECT_TRUE(
      wait_until(kWaitTimeoutMs, [&] { return metric(network_, target_, "kimberlite_connections_refused") >= 6; }));
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return metric(network_, target_, "kimberlite_peers_connected") == 3; }));
  EXPECT_TRUE(network_.wait_equal(1, kWaitTimeoutMs)) << network_.describe();
}

TEST_F(HostilePeers, HalfOpenConnections) {
  constexpr int kFlood = 100;  // Exceeds the node's limit on pending handshakes.
  std::vector<std::unique_ptr<net::RawPeer>> flood;
  for (int i = 0; i < kFlood; ++i) {
    flood.push_back(std::make_unique<net::RawPeer>(target_port()));
    if (i % 2 == 0) flood.back()->write_plain(std::string("\x16\x03\x01\x02\x00\x01", 6));
  }
  for (std::uint64_t number = 1; number <= 5; ++number) expect_serving(number);
  // Readiness needs only a quorum, so the third peer may still have to connect during the flood.
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return metric(network_, target_, "kimberlite_peers_connected") == 3; }));
  EXPECT_TRUE(
      wait_until(kWaitTimeoutMs, [&] { return metric(network_, target_, "kimberlite_connections_refused") >= 1; }));
  EXPECT_TRUE(network_.wait_equal(1, kWaitTimeoutMs)) << network_.describe();
}

TEST_F(HostilePeers, ValidatorThatBreaksTheProtocol) {
  const ByzantinePeer byzantine(network_, attacker_);
  expect_serving(1);

  v1::PeerMessage forged_vote;
  auto& vote = *forged_vote.mutable_vote()->mutable_vote();
  vote.set_kind(v1::VOTE_KIND_NULLIFY);
  vote.set_epoch(1);
  vote.set_view(1);
  vote.set_signature(std::string(64, 's'));
  v1::PeerMessage garbage_envelope;
  garbage_envelope.mutable_envelopes()->add_envelopes("garbage");
  v1::PeerMessage short_checkpoint;
  short_checkpoint.mutable_cosigned_checkpoint()->mutable_checkpoint()->set_root("short");
  struct Row {
    std::string name;
    std::string bytes;  // Sent after the Hello, including length prefixes.
  };
  const std::vector<Row> rows{
      {"a frame of more than 4 MiB", std::string("\x00\x40\x00\x01", 4)},
      {"an empty frame", std::string(4, '\0')},
      {"a frame of 4 GiB", std::string(4, '\xff')},
      {"garbage", framed(std::string(100, '\xff'))},
      {"a message of an unknown type", framed(std::string("\xa2\x06\x00", 3))},
      {"a forged vote", framed(forged_vote)},
      {"a garbage envelope", framed(garbage_envelope)},
      {"a short checkpoint", framed(short_checkpoint)},
  };
  std::uint64_t number = 1;
  for (const auto& row : rows) {
    SCOPED_TRACE(row.name);
    const auto peer = establish(byzantine);
    ASSERT_NE(peer, nullptr);
    EXPECT_TRUE(peer->write(row.bytes));
    EXPECT_TRUE(peer->wait_closed());
    expect_serving(++number);
  }
  // Send an incomplete frame.
  {
    const auto peer = establish(byzantine);
    ASSERT_NE(peer, nullptr);
    EXPECT_TRUE(peer->write(std::string("\x00\x00\x10\x00half", 8)));
    expect_serving(++number);
  }
  EXPECT_GE(metric(network_, target_, "kimberlite_peer_faults"), static_cast<double>(rows.size()));
  EXPECT_GE(metric(network_, target_, "kimberlite_peer_messages_refused_total{reason=\"MALFORMED\"}"), 3);
  EXPECT_GE(metric(network_, target_, "kimberlite_peer_messages_refused_total{reason=\"BAD_SIGNATURE\"}"), 1);

  network_.start(attacker_);
  ASSERT_TRUE(network_.wait_ready(attacker_, kWaitTimeoutMs)) << network_.describe();
  EXPECT_TRUE(network_.wait_equal(number, kWaitTimeoutMs)) << network_.describe();
}

TEST_F(HostilePeers, OldReleaseIsRefusedAndReportedUntilItIsUpgraded) {
  const ByzantinePeer old(network_, attacker_);
  const auto why_offline = [&] {
    const auto status = network_.client(target_).status();
    if (!status) return std::string();
    return std::ranges::find(status->validators(), attacker_, &v1::ValidatorStatus::participant)->why();
  };
  // The old node reconnects, as a real one does.
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] {
    net::RawPeer peer(target_port());
    if (peer.handshake(old.key()))
      peer.write_frame(net::encode_hello(network_.genesis().chain_id, "kimberlited 0.3.0, rules 3", TimeMs{}, 0));
    EXPECT_TRUE(peer.wait_closed());
    return why_offline().contains("runs release 0.3.0");
  })) << why_offline();
  const auto printed = network_.run_cli({"status", "--json"});
  EXPECT_TRUE(printed.output.contains("Ask that node's operator to upgrade it")) << printed.output;
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return read(network_.log_file(target_)).contains("RELEASE_TOO_OLD"); }));
  expect_serving(1);

  network_.start(attacker_);
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return metric(network_, target_, "kimberlite_peers_connected") == 3; }));
  EXPECT_TRUE(network_.wait_equal(1, kWaitTimeoutMs)) << network_.describe();
}

/// A peer that is far ahead may be honest, so the node counts the votes that it cannot use but stays connected.
TEST_F(HostilePeers, VotesForDistantViewsAreIgnoredWithoutPenalty) {
  const ByzantinePeer byzantine(network_, attacker_);
  expect_serving(1);
  const auto peer = establish(byzantine);
  ASSERT_NE(peer, nullptr);
  const std::string counted = "kimberlite_peer_messages_refused_total{reason=\"FIELD_OUT_OF_RANGE\"}";
  for (double refused = 2; refused <= 4; refused += 2) {
    vote_twice(*peer, byzantine, 1'000'000);
    EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return metric(network_, target_, counted) == refused; }));
  }
  EXPECT_EQ(metric(network_, target_, "kimberlite_peer_faults"), 0);
  EXPECT_EQ(metric(network_, target_, "kimberlite_evidence"), 0);
  expect_serving(2);
}

/// Evidence is persisted and still reported after a restart.
TEST_F(HostilePeers, DoubleVoteProducesEvidence) {
  const ByzantinePeer byzantine(network_, attacker_);
  expect_serving(1);
  const auto status = test::must(network_.client(target_).status());
  const auto peer = establish(byzantine);
  ASSERT_NE(peer, nullptr);
  vote_twice(*peer, byzantine, status->view() + 1);
  expect_evidence(1);
  restart_target();
  expect_evidence(1);
  const std::string on_ledger = "evidence/" + byzantine.key().public_key().hex();
  for (const char* since : {": recorded in block ", " has already reported evidence against this node key"}) {
    const auto reported = run_cli_checked(network_, {"evidence", "--report", target_});
    EXPECT_NE(reported.output.find(on_ledger), std::string::npos) << reported.output;
    EXPECT_NE(reported.output.find(since), std::string::npos) << reported.output;
  }
  // The report went through the target's node, and the record is read at another government's.
  ASSERT_TRUE(network_.wait_equal(2, kWaitTimeoutMs)) << network_.describe();
  const auto record = network_.run_cli({"show", on_ledger});
  EXPECT_NE(record.output.find(attacker_), std::string::npos) << record.output;
  expect_serving(2);
}

/// Conflicting checkpoint signatures are stored as evidence like conflicting votes, and only once if they are resent.
TEST_F(HostilePeers, ConflictingCheckpointsProduceEvidence) {
  for (int start = 0; start < 2; ++start) {
    const ByzantinePeer byzantine(network_, attacker_);
    const auto peer = establish(byzantine);
    ASSERT_NE(peer, nullptr);
    sign_twice(*peer, byzantine);
    expect_evidence(1);
    restart_target();
    expect_evidence(1);
  }
  expect_serving(1);
}

/// A validator that votes twice in every view cannot fill the disk: 16 pairs per key are kept, also after a restart.
TEST_F(HostilePeers, EvidenceOfOneKeyIsBounded) {
  constexpr std::uint64_t kKept = 16;
  constexpr std::uint64_t kWindow = 8;  // Number of future views for which a node accepts votes.
  constexpr std::int64_t kEvidenceWaitMs = 1'000;
  constexpr int kRoundsMax = 30;
  const ByzantinePeer byzantine(network_, attacker_);
  std::uint64_t number = 1;
  std::uint64_t voted = 0;
  // The network advances meanwhile and ignores votes for some of these views, so several rounds may be needed.
  const auto vote_twice_in_all = [&] {
    expect_serving(number++);
    const auto status = test::must(network_.client(target_).status());
    const auto peer = establish(byzantine);
    ASSERT_NE(peer, nullptr);
    for (voted = std::max(voted, status->view()); voted < status->view() + kWindow;)
      vote_twice(*peer, byzantine, ++voted);
    wait_until(kEvidenceWaitMs, [&] { return metric(network_, target_, "kimberlite_evidence") == kKept; });
  };
  for (int rounds = 0; metric(network_, target_, "kimberlite_evidence") < kKept; ++rounds) {
    ASSERT_LT(rounds, kRoundsMax) << network_.describe();
    vote_twice_in_all();
  }
  vote_twice_in_all();
  expect_serving(number++);
  EXPECT_EQ(metric(network_, target_, "kimberlite_evidence"), kKept);
  network_.signal(target_, SIGKILL);
  network_.start(target_);
  ASSERT_TRUE(network_.wait_all_ready(kWaitTimeoutMs)) << network_.describe();
  EXPECT_EQ(metric(network_, target_, "kimberlite_evidence"), kKept);
}

}  // namespace
}  // namespace kimberlite::cluster
