// What strangers, and a validator that went bad, may send to a node's peer port. The node goes on serving, counts what
// it refused, and the others notice nothing.
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <memory>

#include "cli/nodes/http_get.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/peer.pb.h"
#include "tests/cluster/cluster_test.h"
#include "tests/cluster/liar.h"

namespace kimberlite::cluster {
namespace {

/// The value of a sample, labels included; 0 if there is none.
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

  /// Connected to the target as the attacker, both Hellos exchanged. Tries again while the target backs off.
  std::unique_ptr<net::RawPeer> establish(const Liar& liar) {
    std::unique_ptr<net::RawPeer> peer;
    wait_until(kPatienceMs, [&] { return (peer = liar.connect(target_, std::chrono::seconds(30))) != nullptr; });
    return peer;
  }

  /// Two blocks in one view, by the attacker.
  static void vote_twice(net::RawPeer& peer, const Liar& liar, std::uint64_t view) {
    for (const char* block : {"one", "another"})
      EXPECT_TRUE(
          peer.write(liar.vote_frame(v1::VOTE_KIND_NOTARIZE, kFirstEpoch, view, std::string(sha256(block).view()))));
  }

  /// Two roots for the first leaf of the log.
  static void sign_twice(net::RawPeer& peer, const Liar& liar) {
    for (const char* root : {"one", "another"})
      EXPECT_TRUE(peer.write(liar.checkpoint_frame(LogSize{1}, sha256(root))));
  }

  /// Waits until the target has this many pairs on disk, and looks where an operator does: metric, status, command
  /// line.
  void expect_evidence(std::size_t pairs) {
    EXPECT_TRUE(wait_until(kPatienceMs, [&] {  // counted before it is on disk
      const auto kept = network_.client(target_).evidence();
      return kept && kept->size() == pairs;
    }));
    EXPECT_EQ(metric(network_, target_, "kimberlite_evidence"), static_cast<double>(pairs));
    const auto printed = network_.run_cli({"evidence"});
    EXPECT_NE(printed.output.find(attacker_), std::string::npos) << printed.output;
    EXPECT_NE(printed.output.find("Proven: two signatures by one key"), std::string::npos) << printed.output;
    EXPECT_EQ(printed.output.find("NO: "), std::string::npos) << printed.output;
    const auto all = network_.run_cli({"status"});
    EXPECT_NE(all.output.find("contradicted itself"), std::string::npos) << all.output;
  }

  void restart_target() {
    network_.signal(target_, SIGKILL);
    network_.start(target_);
    network_.start(attacker_);
    ASSERT_TRUE(network_.wait_all_ready(kPatienceMs)) << network_.describe();
  }

  ReadyNetwork network_;
  const std::string attacker_ = in_dialling_order(network_).front();  // may connect to any other node
  const std::string target_ = in_dialling_order(network_).back();
};

TEST_F(HostilePeers, RejectsUnauthenticatedConnections) {
  for (const std::string& bytes : {std::string("GET / HTTP/1.1\r\n\r\n"), std::string(5'000, '\0'),
                                   std::string(5'000, '\xff'), std::string("\x16\x03\x01\xff\xff", 5)}) {
    net::RawPeer peer(target_port());
    peer.write_plain(bytes);
    if (bytes.size() > 5) EXPECT_TRUE(peer.closed());
  }
  for (int i = 0; i < 3; ++i) {
    net::RawPeer peer(target_port());
    peer.handshake(SecretKey::generate());
    EXPECT_TRUE(peer.closed());
  }
  expect_serving(1);
  EXPECT_TRUE(
      wait_until(kPatienceMs, [&] { return metric(network_, target_, "kimberlite_connections_refused") >= 6; }));
  EXPECT_TRUE(wait_until(kPatienceMs, [&] { return metric(network_, target_, "kimberlite_peers_connected") == 3; }));
  EXPECT_TRUE(network_.wait_equal(1, kPatienceMs)) << network_.describe();
}

TEST_F(HostilePeers, HalfOpenConnections) {
  constexpr int kFlood = 100;  // more than the node holds unfinished
  std::vector<std::unique_ptr<net::RawPeer>> flood;
  for (int i = 0; i < kFlood; ++i) {
    flood.push_back(std::make_unique<net::RawPeer>(target_port()));
    if (i % 2 == 0) flood.back()->write_plain(std::string("\x16\x03\x01\x02\x00\x01", 6));
  }
  for (std::uint64_t number = 1; number <= 5; ++number) expect_serving(number);
  // A node is ready with a quorum: the third peer may have to get in through the flood.
  EXPECT_TRUE(wait_until(kPatienceMs, [&] { return metric(network_, target_, "kimberlite_peers_connected") == 3; }));
  EXPECT_TRUE(
      wait_until(kPatienceMs, [&] { return metric(network_, target_, "kimberlite_connections_refused") >= 1; }));
  EXPECT_TRUE(network_.wait_equal(1, kPatienceMs)) << network_.describe();
}

TEST_F(HostilePeers, ValidatorThatBreaksTheProtocol) {
  const Liar liar(network_, attacker_);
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
  short_checkpoint.mutable_checkpoint_signature()->set_root("short");
  struct Row {
    std::string name;
    std::string bytes;  // as they follow the Hello, lengths included
  };
  const std::vector<Row> rows{
      {"a frame of more than 4 MiB", std::string("\x00\x40\x00\x01", 4)},
      {"a frame of no bytes", std::string(4, '\0')},
      {"a frame of 4 GiB", std::string(4, '\xff')},
      {"garbage", framed(std::string(100, '\xff'))},
      {"a message of no kind", framed(std::string("\xa2\x06\x00", 3))},
      {"a forged vote", framed(forged_vote)},
      {"a garbage envelope", framed(garbage_envelope)},
      {"a short checkpoint", framed(short_checkpoint)},
  };
  std::uint64_t number = 1;
  for (const auto& row : rows) {
    SCOPED_TRACE(row.name);
    const auto peer = establish(liar);
    ASSERT_NE(peer, nullptr);
    EXPECT_TRUE(peer->write(row.bytes));
    EXPECT_TRUE(peer->closed());
    expect_serving(++number);
  }
  // A frame that never ends.
  {
    const auto peer = establish(liar);
    ASSERT_NE(peer, nullptr);
    EXPECT_TRUE(peer->write(std::string("\x00\x00\x10\x00half", 8)));
    expect_serving(++number);
  }
  EXPECT_GE(metric(network_, target_, "kimberlite_peer_faults"), static_cast<double>(rows.size()));
  EXPECT_GE(metric(network_, target_, "kimberlite_peer_messages_refused_total{reason=\"MALFORMED\"}"), 3);
  EXPECT_GE(metric(network_, target_, "kimberlite_peer_messages_refused_total{reason=\"BAD_SIGNATURE\"}"), 1);

  network_.start(attacker_);
  ASSERT_TRUE(network_.wait_ready(attacker_, kPatienceMs)) << network_.describe();
  EXPECT_TRUE(network_.wait_equal(number, kPatienceMs)) << network_.describe();
}

/// Who is ahead of a node may be honest, and the node behind: it counts what it cannot use, and stays connected.
TEST_F(HostilePeers, VotesForDistantViewsAreIgnoredWithoutPenalty) {
  const Liar liar(network_, attacker_);
  expect_serving(1);
  const auto peer = establish(liar);
  ASSERT_NE(peer, nullptr);
  const std::string counted = "kimberlite_peer_messages_refused_total{reason=\"FIELD_OUT_OF_RANGE\"}";
  for (double refused = 2; refused <= 4; refused += 2) {
    vote_twice(*peer, liar, 1'000'000);
    EXPECT_TRUE(wait_until(kPatienceMs, [&] { return metric(network_, target_, counted) == refused; }));
  }
  EXPECT_EQ(metric(network_, target_, "kimberlite_peer_faults"), 0);
  EXPECT_EQ(metric(network_, target_, "kimberlite_evidence"), 0);
  expect_serving(2);
}

/// Evidence is kept for ever and shown, also after a restart.
TEST_F(HostilePeers, DoubleVoteProducesEvidence) {
  const Liar liar(network_, attacker_);
  expect_serving(1);
  const auto status = test::must(network_.client(target_).status());
  const auto peer = establish(liar);
  ASSERT_NE(peer, nullptr);
  vote_twice(*peer, liar, status->view() + 1);
  expect_evidence(1);
  restart_target();
  expect_evidence(1);
  const std::string on_ledger = "evidence/" + liar.key().public_key().hex();
  for (const char* since : {": since block ", " proved it of this key before"}) {
    const auto reported = done(network_, {"evidence", "--report", target_});
    EXPECT_NE(reported.output.find(on_ledger), std::string::npos) << reported.output;
    EXPECT_NE(reported.output.find(since), std::string::npos) << reported.output;
  }
  const auto record = network_.run_cli({"show", on_ledger});
  EXPECT_NE(record.output.find(attacker_), std::string::npos) << record.output;
  expect_serving(2);
}

/// A view of the log for each observer: the signatures are kept as votes are, once, though they come again.
TEST_F(HostilePeers, ConflictingCheckpointsProduceEvidence) {
  for (int start = 0; start < 2; ++start) {
    const Liar liar(network_, attacker_);
    const auto peer = establish(liar);
    ASSERT_NE(peer, nullptr);
    sign_twice(*peer, liar);
    expect_evidence(1);
    restart_target();
    expect_evidence(1);
  }
  expect_serving(1);
}

/// Who votes twice in every view fills no disk: sixteen pairs are kept, over a restart as well.
TEST_F(HostilePeers, EvidenceOfOneKeyIsBounded) {
  constexpr std::uint64_t kKept = 16;
  constexpr std::uint64_t kWindow = 8;  // views ahead that are listened to
  constexpr std::int64_t kHeardMs = 1'000;
  constexpr int kRoundsMax = 30;
  const Liar liar(network_, attacker_);
  std::uint64_t number = 1;
  std::uint64_t voted = 0;
  // The network goes on meanwhile: of some views it has no use for votes any more.
  const auto vote_twice_in_all = [&] {
    expect_serving(number++);
    const auto status = test::must(network_.client(target_).status());
    const auto peer = establish(liar);
    ASSERT_NE(peer, nullptr);
    for (voted = std::max(voted, status->view()); voted < status->view() + kWindow;) vote_twice(*peer, liar, ++voted);
    wait_until(kHeardMs, [&] { return metric(network_, target_, "kimberlite_evidence") == kKept; });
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
  ASSERT_TRUE(network_.wait_all_ready(kPatienceMs)) << network_.describe();
  EXPECT_EQ(metric(network_, target_, "kimberlite_evidence"), kKept);
}

}  // namespace
}  // namespace kimberlite::cluster
