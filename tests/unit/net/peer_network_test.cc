// Tests PeerNetwork over real sockets: connecting, exchanging frames, reconnecting, back-pressure, ordering and
// shutdown. Unknown clients and misbehaving peers are in peer_refusal_test.cc, reconnect limits in
// peer_reconnect_test.cc, and two nodes that connect to each other in simultaneous_connect_test.cc. Does not cover
// unresponsive DNS, IPv6 or packet loss.
#include "node/net/peer_network.h"

#include <gtest/gtest.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <chrono>
#include <thread>

#include "node/net/frame.h"
#include "node/net/hello.h"
#include "proto/base/civil_time.h"
#include "proto/base/release.h"
#include "proto/base/wall_clock.h"
#include "tests/unit/net/raw_peer.h"
#include "tests/unit/net/test_node.h"

namespace kimberlite::net {
namespace {

/// Returns a message that differs from those with other numbers, so that a send queue keeps all of them.
std::string numbered(std::size_t number, std::size_t bytes, char filler) {
  std::string text = std::to_string(number);
  text.resize(bytes, filler);
  return text;
}

class PeerNetworkTest : public testing::Test {
 protected:
  std::vector<SecretKey> keys_ = ascending_keys(3);
  const SecretKey& initiator_ = keys_[0];
  const SecretKey& listener_ = keys_[1];

  std::vector<TestNode::Known> only_initiator() { return {{&initiator_, 1}}; }
  std::vector<TestNode::Known> only_listener(std::uint16_t port) { return {{&listener_, port}}; }
};

TEST_F(PeerNetworkTest, NodesConnectAndExchange) {
  TestNode listening(listener_, only_initiator());
  TestNode connecting(initiator_, only_listener(listening.port()));
  ASSERT_TRUE(listening.wait_connects(1));
  ASSERT_TRUE(connecting.wait_connects(1));
  EXPECT_EQ(connecting.hellos()[0].software, node_software());
  EXPECT_EQ(connecting.hellos()[0].final_height, 42U);
  EXPECT_LT(std::abs(connecting.hellos()[0].clock_offset_ms), kClockOffsetMaxMs);

  const std::string large(kFrameBytesMax, 'L');
  connecting.send(0, Priority::kVote, "vote");
  connecting.send(0, Priority::kCatchUp, large);
  listening.send(0, Priority::kProposal, "proposal");
  ASSERT_TRUE(listening.wait_frames(2));
  ASSERT_TRUE(connecting.wait_frames(1));
  EXPECT_EQ(listening.frames()[0], "vote");
  EXPECT_EQ(listening.frames()[1], large);
  EXPECT_EQ(connecting.frames()[0], "proposal");

  const PeerState state = connecting.state(0);
  EXPECT_TRUE(state.connected);
  EXPECT_EQ(state.connects, 1U);
  EXPECT_EQ(state.frames_dropped, 0U);
  EXPECT_EQ(connecting.hellos()[0].protocol, Protocol::kPaced);
  EXPECT_EQ(listening.hellos()[0].protocol, Protocol::kPaced);
  const std::size_t header_bytes = state.bytes_sent - 4 - large.size();  // the large frame goes in pieces
  EXPECT_EQ(header_bytes % kFrameHeaderBytes, 0U);
  EXPECT_LT(header_bytes, large.size() / 100);
  EXPECT_EQ(state.bytes_received, 4 + std::string("proposal").size());
  EXPECT_TRUE(connecting.disconnects().empty());
}

TEST_F(PeerNetworkTest, RemovedPeerIsDisconnectedUntilAddedAgain) {
  TestNode listening(listener_, only_initiator());
  TestNode connecting(initiator_, only_listener(listening.port()));
  ASSERT_TRUE(listening.wait_connects(1));
  EXPECT_TRUE(listening.network().set_peers({}).empty());
  ASSERT_TRUE(listening.wait_disconnects(1));
  EXPECT_FALSE(listening.state(0).configured);
  ASSERT_TRUE(listening.wait_refused(1)) << "the removed peer reconnects and is refused as unknown";
  const auto again = listening.network().set_peers({{"AA", initiator_.public_key(), ""}});
  EXPECT_EQ(again, std::vector<std::optional<std::size_t>>{0});
  ASSERT_TRUE(listening.wait_connects(2));
  EXPECT_EQ(listening.state(0).participant, "AA");
}

TEST_F(PeerNetworkTest, ConnectsToPeerAddedLater) {
  TestNode listening(listener_, only_initiator());
  TestNode connecting(initiator_, {});
  const std::string address = "127.0.0.1:" + std::to_string(listening.port());
  const auto indices = connecting.network().set_peers({{"BB", listener_.public_key(), address}});
  ASSERT_EQ(indices, std::vector<std::optional<std::size_t>>{0});
  ASSERT_TRUE(connecting.wait_connects(1));
  ASSERT_TRUE(listening.wait_connects(1));
}

/// A new node's address is unverified and could belong to a third party, so existing members must not connect to it.
TEST_F(PeerNetworkTest, OnlyNewNodeOpensConnection) {
  boost::asio::io_context context;
  using Tcp = boost::asio::ip::tcp;
  Tcp::acceptor elsewhere(context, {boost::asio::ip::address_v4::loopback(), 0});
  TestNode member(initiator_, {{&listener_, elsewhere.local_endpoint().port(), Initiator::kPeer}});
  TestNode newcomer(listener_, {{&initiator_, member.port(), Initiator::kSelf}});
  ASSERT_TRUE(member.wait_connects(1));
  ASSERT_TRUE(newcomer.wait_connects(1));
  member.send(0, Priority::kVote, "welcome");
  ASSERT_TRUE(newcomer.wait_frames(1));
  elsewhere.non_blocking(true);
  boost::system::error_code none;
  elsewhere.accept(none);
  EXPECT_EQ(none, boost::asio::error::would_block) << "no connection was attempted to this address";
}

// The smaller key's attempts fail, as they do if a firewall hides the other node.
TEST_F(PeerNetworkTest, GreaterKeyConnectsIfItCannotBeReached) {
  auto reachable = std::make_unique<TestNode>(initiator_, only_listener(1));
  const std::uint16_t port = reachable->port();
  TestNode hidden(listener_, {{&initiator_, port}});
  ASSERT_TRUE(hidden.wait_connects(1) && reachable->wait_connects(1));
  reachable.reset();
  ASSERT_TRUE(hidden.wait_disconnects(2)) << "the lost connection, and then a failed attempt";
  TestNode restarted(initiator_, only_listener(1), {.port = port});
  ASSERT_TRUE(hidden.wait_connects(2) && restarted.wait_connects(1));
  restarted.send(0, Priority::kVote, "through the firewall");
  EXPECT_TRUE(hidden.wait_frames(1));
}

TEST_F(PeerNetworkTest, ResolvesPeerHostName) {
  TestNode listening(listener_, only_initiator());
  TestNode connecting(initiator_, {});
  connecting.network().set_peers({{"BB", listener_.public_key(), "localhost:" + std::to_string(listening.port())}});
  ASSERT_TRUE(connecting.wait_connects(1));
  ASSERT_TRUE(listening.wait_connects(1));
}

// The operator configured only the peer's key. Its address arrives later, when the node catches up with the log.
TEST_F(PeerNetworkTest, ConnectsWhenPeerAddressBecomesKnown) {
  TestNode listening(listener_, only_initiator());
  TestNode connecting(initiator_, {});
  const auto name = [&](const std::string& address) {
    connecting.network().set_peers({{"BB", listener_.public_key(), address}});
  };
  name("");
  name("127.0.0.1:" + std::to_string(listening.port()));
  ASSERT_TRUE(connecting.wait_connects(1));
  ASSERT_TRUE(listening.wait_connects(1));
}

// Otherwise any member could publish a bad address and stop all other nodes from starting.
TEST_F(PeerNetworkTest, StartsDespiteMalformedPeerAddress) {
  NetworkOptions options;
  options.listen = "127.0.0.1:0";
  options.chain_id = test_chain_id();
  options.peers = {{"AE", listener_.public_key(), "2001:db8::1:7000"}};
  options.final_height = [] { return std::uint64_t{0}; };
  const auto started = PeerNetwork::start(options, initiator_, {[](auto...) {}, [](auto...) {}, [](auto...) {}});
  ASSERT_TRUE(started) << started.error().to_string();
  EXPECT_FALSE((*started)->states()[0].connected);
}

TEST_F(PeerNetworkTest, ExceedingPeerLimitKeepsExistingPeers) {
  TestNode listening(listener_, only_initiator());
  TestNode connecting(initiator_, only_listener(listening.port()));
  ASSERT_TRUE(listening.wait_connects(1));
  std::vector<PeerAddress> peers{{"AA", initiator_.public_key(), ""}};
  for (std::size_t i = 0; i < kPeersMax; ++i) {
    PublicKey key;
    key.bytes.fill(0xff);
    key.bytes[30] = static_cast<std::uint8_t>(i >> 8);
    key.bytes[31] = static_cast<std::uint8_t>(i);
    peers.push_back({"P" + std::to_string(i), key, ""});
  }
  const auto indices = listening.network().set_peers(peers);
  EXPECT_EQ(indices.front(), 0U);
  EXPECT_EQ(indices[kPeersMax - 1], kPeersMax - 1);
  EXPECT_EQ(indices.back(), std::nullopt);
  listening.send(0, Priority::kVote, "still there");
  EXPECT_TRUE(connecting.wait_frames(1));
}

TEST_F(PeerNetworkTest, DropsMessagesForOfflinePeer) {
  TestNode listening(listener_, only_initiator());
  listening.send(0, Priority::kVote, "too early");
  TestNode connecting(initiator_, only_listener(listening.port()));
  ASSERT_TRUE(listening.wait_connects(1));
  listening.send(0, Priority::kVote, "in time");
  ASSERT_TRUE(connecting.wait_frames(1));
  EXPECT_EQ(connecting.frames()[0], "in time");
}

TEST_F(PeerNetworkTest, APeersClockIsMeasured) {
  TestNode listening(listener_, only_initiator());
  RawPeer peer(listening.port());
  ASSERT_TRUE(peer.handshake(initiator_));
  peer.write_frame(encode_hello(test_chain_id(), node_software(), TimeMs{wall_clock_now().value - kHourMs}, 0));
  ASSERT_TRUE(listening.wait_connects(1));
  EXPECT_LT(listening.hellos()[0].clock_offset_ms, -kHourMs + 60'000);
  EXPECT_GT(listening.hellos()[0].clock_offset_ms, -kHourMs - 60'000);
}

TEST_F(PeerNetworkTest, AnIdleConnectionIsSilent) {
  TestNode listening(listener_, only_initiator());
  RawPeer peer(listening.port());
  ASSERT_TRUE(peer.handshake(initiator_));
  peer.write_frame(raw_hello());
  ASSERT_TRUE(peer.read_frame().has_value());
  ASSERT_TRUE(listening.wait_connects(1));
  EXPECT_FALSE(peer.anything_arrives(1500));  // no session ticket, no heartbeat
  EXPECT_EQ(listening.state(0).bytes_sent, 0U);
}

TEST_F(PeerNetworkTest, ReportsOfflinePeerOnce) {
  boost::asio::io_context io;
  boost::asio::ip::tcp::acceptor nobody(io, boost::asio::ip::tcp::v4());
  nobody.bind({boost::asio::ip::make_address("127.0.0.1"), 0});  // reserves the port without listening on it
  TestNode connecting(initiator_, only_listener(nobody.local_endpoint().port()));
  ASSERT_TRUE(connecting.wait_disconnects(1));
  EXPECT_NE(connecting.disconnects()[0].message.text().find("Connection refused"), std::string::npos);
  std::this_thread::sleep_for(std::chrono::milliseconds(8 * kBackoffFirstMs));  // three attempts or more
  EXPECT_EQ(connecting.disconnects().size(), 1U);
  EXPECT_NE(connecting.state(0).last_error.find("Connection refused"), std::string::npos);
  EXPECT_FALSE(connecting.state(0).connected);
}

TEST_F(PeerNetworkTest, ReconnectsToRestartedPeer) {
  auto listening = std::make_unique<TestNode>(listener_, only_initiator());
  const std::uint16_t port = listening->port();
  TestNode connecting(initiator_, only_listener(port));
  ASSERT_TRUE(connecting.wait_connects(1));
  listening.reset();
  ASSERT_TRUE(connecting.wait_disconnects(1));
  EXPECT_FALSE(connecting.state(0).connected);
  listening = std::make_unique<TestNode>(listener_, only_initiator(), TestNode::Setup{.port = port});
  ASSERT_TRUE(connecting.wait_connects(2));
  ASSERT_TRUE(listening->wait_connects(1));
  connecting.send(0, Priority::kVote, "again");
  ASSERT_TRUE(listening->wait_frames(1));
  EXPECT_EQ(listening->frames()[0], "again");
  EXPECT_EQ(connecting.state(0).connects, 2U);
}

TEST_F(PeerNetworkTest, AcceptsRestartedPeer) {
  TestNode listening(listener_, only_initiator());
  {
    TestNode connecting(initiator_, only_listener(listening.port()));
    ASSERT_TRUE(listening.wait_connects(1));
  }
  ASSERT_TRUE(listening.wait_disconnects(1));
  EXPECT_EQ(listening.disconnects()[0].reason, Reason::UNAVAILABLE);
  TestNode connecting(initiator_, only_listener(listening.port()));
  ASSERT_TRUE(listening.wait_connects(2));
}

TEST_F(PeerNetworkTest, ANewConnectionReplacesTheOld) {
  TestNode listening(listener_, only_initiator());
  RawPeer half_open(listening.port());
  ASSERT_TRUE(half_open.handshake(initiator_));
  half_open.write_frame(raw_hello());
  ASSERT_TRUE(listening.wait_connects(1));
  std::unique_ptr<RawPeer> fresh;
  ASSERT_TRUE(listening.wait_until([&] {  // refused until the old connection's back-off has passed
    fresh = std::make_unique<RawPeer>(listening.port());
    return fresh->handshake(initiator_) && fresh->write_frame(raw_hello()) && fresh->read_frame().has_value();
  }));
  ASSERT_TRUE(listening.wait_connects(2));
  EXPECT_TRUE(half_open.wait_closed());
  ASSERT_EQ(listening.disconnects().size(), 1U);
  EXPECT_NE(listening.disconnects()[0].message.text().find("replaced"), std::string::npos);
  EXPECT_TRUE(listening.state(0).connected);
  listening.send(0, Priority::kVote, "to the new one");
  EXPECT_EQ(fresh->read_frame(), "to the new one");
}

TEST_F(PeerNetworkTest, ASlowReaderCostsABoundedAmountOfMemory) {
  TestNode listening(listener_, only_initiator());
  RawPeer slow(listening.port(), 64 * 1024);
  ASSERT_TRUE(slow.handshake(initiator_));
  slow.write_frame(raw_hello());
  ASSERT_TRUE(listening.wait_connects(1));

  EXPECT_EQ(listening.hellos()[0].protocol, Protocol::kWholeFrames);

  constexpr std::size_t kPiece = 256 * 1024;
  for (std::size_t i = 0; i < 200; ++i) listening.send(0, Priority::kEnvelope, numbered(i, kPiece, 'e'));
  for (std::size_t i = 0; i < 200; ++i) listening.send(0, Priority::kCatchUp, numbered(i, kPiece, 'c'));
  listening.send(0, Priority::kVote, "vote");
  const PeerState state = listening.state(0);
  const auto dropped = [&](Priority priority) {
    return state.frames_dropped_by_priority[static_cast<std::size_t>(priority)];
  };
  EXPECT_GE(dropped(Priority::kEnvelope), 100U);  // 50 MiB offered, 16 MiB kept, a little in the kernel
  EXPECT_GE(dropped(Priority::kCatchUp), 100U);
  EXPECT_EQ(dropped(Priority::kVote), 0U);
  EXPECT_EQ(dropped(Priority::kProposal), 0U);
  EXPECT_EQ(state.frames_dropped, dropped(Priority::kEnvelope) + dropped(Priority::kCatchUp));
  EXPECT_LE(listening.network().backlog(0, Priority::kCatchUp), kCatchUpQueueBytesMax);
  EXPECT_GT(listening.network().backlog(0, Priority::kCatchUp), kCatchUpQueueBytesMax / 2);
  EXPECT_TRUE(state.connected);

  // When the peer starts reading, the vote arrives ahead of frames queued earlier, and all frames are intact.
  std::size_t before_vote = 0;
  for (auto frame = slow.read_frame(); frame && *frame != "vote"; frame = slow.read_frame()) ++before_vote;
  EXPECT_LT(before_vote, 100U);
  for (std::size_t i = 0; i < kEnvelopeQueueBytesMax / kPiece; ++i) {
    const auto frame = slow.read_frame();
    ASSERT_TRUE(frame.has_value());
    EXPECT_EQ(frame->size(), kPiece);
    EXPECT_EQ(*frame, numbered(std::stoul(*frame), kPiece, frame->back()));
  }
}

TEST_F(PeerNetworkTest, ReadingPausesWhileFramesAreHeld) {
  TestNode listening(listener_, only_initiator(), TestNode::Setup{.keep_frames = true});
  TestNode connecting(initiator_, only_listener(listening.port()));
  ASSERT_TRUE(connecting.wait_connects(1));
  constexpr std::size_t kPiece = 1024 * 1024;
  constexpr std::size_t kPieces = 48;
  constexpr std::size_t kHeld = kInboundBytesMax / (kPiece + kFrameOverheadBytes) + 1;
  std::thread sender([&] {
    for (std::size_t i = 0; i < kPieces; ++i) {
      connecting.wait_until(
          [&] { return connecting.network().backlog(0, Priority::kCatchUp) < kCatchUpQueueBytesMax / 2; });
      connecting.send(0, Priority::kCatchUp, numbered(i, kPiece, 'c'));
    }
  });
  ASSERT_TRUE(listening.wait_frames(kHeld));
  // The sender's queue fills while the reader is paused, and the reader's limit still holds.
  ASSERT_TRUE(connecting.wait_until(
      [&] { return connecting.network().backlog(0, Priority::kCatchUp) >= kCatchUpQueueBytesMax / 2 - kPiece; }));
  EXPECT_LE(listening.kept_bytes(), kInboundBytesMax + kPiece);
  listening.release_frames();
  sender.join();
  ASSERT_TRUE(listening.wait_frames(kPieces - kHeld));
  EXPECT_TRUE(listening.state(0).connected);
  EXPECT_EQ(connecting.state(0).frames_dropped, 0U);
}

/// A one-byte frame uses far more than one byte of memory.
TEST_F(PeerNetworkTest, ReadingPausesWhileManyShortFramesAreHeld) {
  TestNode listening(listener_, only_initiator(), TestNode::Setup{.keep_frames = true});
  TestNode connecting(initiator_, only_listener(listening.port()));
  ASSERT_TRUE(connecting.wait_connects(1));
  // the last frame exceeds the limit
  constexpr std::size_t kPausing = kInboundBytesMax / (kFrameOverheadBytes + 1) + 1;
  constexpr std::size_t kSentLater = 2 * kPausing;
  const auto send = [&](std::size_t frames) {
    for (std::size_t i = 0; i < frames; ++i) connecting.send(0, Priority::kCatchUp, "c");
  };
  send(kPausing);
  ASSERT_TRUE(listening.wait_frames(kPausing));
  send(kSentLater);
  std::this_thread::sleep_for(std::chrono::milliseconds(300));  // time for a broken reader to exceed the limit
  EXPECT_EQ(listening.kept_bytes(), kPausing);
  listening.release_frames();
  ASSERT_TRUE(listening.wait_frames(kSentLater));
}

TEST_F(PeerNetworkTest, FramesMayOutliveTheNetwork) {
  TestNode listening(listener_, only_initiator(), TestNode::Setup{.keep_frames = true});
  TestNode connecting(initiator_, only_listener(listening.port()));
  ASSERT_TRUE(connecting.wait_connects(1));
  connecting.send(0, Priority::kVote, "kept");
  ASSERT_TRUE(listening.wait_frames(1));
  listening.stop();
  listening.release_frames();
  EXPECT_EQ(listening.kept_bytes(), 4U);
}

TEST_F(PeerNetworkTest, ManyThreadsMaySendAtOnce) {
  TestNode listening(listener_, only_initiator());
  TestNode connecting(initiator_, only_listener(listening.port()));
  ASSERT_TRUE(connecting.wait_connects(1));
  constexpr int kThreads = 4;
  constexpr int kEach = 1000;
  std::vector<std::thread> threads;
  for (int thread = 0; thread < kThreads; ++thread) {
    threads.emplace_back([&, thread] {
      for (int i = 0; i < kEach; ++i)
        connecting.send(0, Priority::kVote, std::to_string(thread) + " " + std::to_string(i));
    });
  }
  for (std::thread& thread : threads) thread.join();
  ASSERT_TRUE(listening.wait_frames(kThreads * kEach));
  std::map<char, int> next;
  for (const std::string& frame : listening.frames()) EXPECT_EQ(frame.substr(2), std::to_string(next[frame[0]]++));
}

TEST_F(PeerNetworkTest, ThreeNodesFormOneConnectionPerPair) {
  TestNode greatest(keys_[2], {{&keys_[0], 1}, {&keys_[1], 1}});
  TestNode middle(keys_[1], {{&keys_[0], 1}, {&keys_[2], greatest.port()}});
  TestNode smallest(keys_[0], {{&keys_[1], middle.port()}, {&keys_[2], greatest.port()}});
  ASSERT_TRUE(greatest.wait_connects(2));
  ASSERT_TRUE(middle.wait_connects(2));
  ASSERT_TRUE(smallest.wait_connects(2));
  for (TestNode* node : {&greatest, &middle, &smallest})
    for (const PeerState& state : node->network().states()) EXPECT_EQ(state.connects, 1U);
}

TEST_F(PeerNetworkTest, StoppingDuringTrafficReportsNoDisconnect) {
  TestNode listening(listener_, only_initiator());
  TestNode connecting(initiator_, only_listener(listening.port()));
  ASSERT_TRUE(connecting.wait_connects(1));
  for (std::size_t i = 0; i < 1000; ++i) {
    connecting.send(0, Priority::kEnvelope, numbered(i, 10'000, 'e'));
    listening.send(0, Priority::kEnvelope, numbered(i, 10'000, 'e'));
  }
  connecting.stop();
  EXPECT_TRUE(connecting.disconnects().empty());
}

TEST_F(PeerNetworkTest, ErrorNamesInvalidOption) {
  const auto refusal = [&](const std::function<void(NetworkOptions&)>& alter) {
    NetworkOptions options;
    options.listen = "127.0.0.1:0";
    options.peers = {{"AE", initiator_.public_key(), "127.0.0.1:1"}, {"BW", keys_[2].public_key(), "127.0.0.1:1"}};
    options.final_height = [] { return std::uint64_t{0}; };
    alter(options);
    const auto started = PeerNetwork::start(options, listener_, {});
    EXPECT_FALSE(started.has_value());
    EXPECT_EQ(started.error().reason, Reason::BAD_CONFIGURATION);
    return started.error();
  };
  TestNode other(listener_, only_initiator());
  EXPECT_EQ(refusal([](NetworkOptions& o) { o.listen = "nonsense"; }).field, "listen");
  EXPECT_EQ(refusal([](NetworkOptions& o) { o.listen = "192.0.2.1:0"; }).field, "listen");  // not a local address
  const Error taken = refusal([&](NetworkOptions& o) { o.listen = "127.0.0.1:" + std::to_string(other.port()); });
  EXPECT_NE(taken.message.text().find("in use"), std::string::npos) << taken.message.text();
  EXPECT_EQ(refusal([](NetworkOptions& o) { o.peers[1].key = o.peers[0].key; }).field, "peers[1].key");
  EXPECT_EQ(refusal([&](NetworkOptions& o) { o.peers[0].key = listener_.public_key(); }).field, "peers[0].key");
}

}  // namespace
}  // namespace kimberlite::net
