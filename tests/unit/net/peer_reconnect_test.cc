// Tests the reconnect rate limit: a known peer that reconnects as fast as it can rarely reaches the runtime, while an
// honest peer still gets through. Limits are computed from the elapsed time, so the tests do not depend on machine
// speed.
#include <gtest/gtest.h>

#include <chrono>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "node/net/hello.h"
#include "node/net/peer_network.h"
#include "proto/base/wall_clock.h"
#include "tests/unit/net/raw_peer.h"
#include "tests/unit/net/test_node.h"

namespace kimberlite::net {
namespace {

constexpr std::chrono::milliseconds kStableAfter{kBackoffMaxMs};
/// This many consecutive back-off delays exceed kStableAfter even with maximum jitter (at least 25 ms, 50 ms, ...).
constexpr unsigned kBackoffSteps = 8;
static_assert(kBackoffFirstMs * ((1 << (kBackoffSteps - 1)) - 1) + kBackoffMaxMs >= 2 * kBackoffMaxMs);

class PeerReconnectTest : public testing::Test {
 protected:
  std::vector<SecretKey> keys_ = ascending_keys(2);
  const SecretKey& initiator_ = keys_[0];
  const SecretKey& listener_ = keys_[1];
  std::chrono::steady_clock::time_point begun_ = std::chrono::steady_clock::now();
  TestNode node_{listener_, {{&initiator_, 1}}};

  /// Makes one connection attempt. Returns the peer once the node has sent its Hello, or null if it was refused.
  std::unique_ptr<RawPeer> try_connect() {
    auto peer = std::make_unique<RawPeer>(node_.port());
    EXPECT_TRUE(peer->handshake(initiator_));
    peer->write_frame(raw_hello());
    if (!peer->read_frame()) peer.reset();
    return peer;
  }

  /// Waits until the node has accepted or refused this many attempts in total.
  bool wait_decided(std::uint64_t attempts) {
    return node_.wait_until([&] { return node_.state(0).connects + node_.network().listener().refused == attempts; });
  }

  /// Retries until a connection is accepted.
  std::unique_ptr<RawPeer> connect_until_accepted() {
    const std::uint64_t before = node_.state(0).connects;
    std::unique_ptr<RawPeer> peer;
    EXPECT_TRUE(node_.wait_until([&] {
      peer = try_connect();
      return peer != nullptr;
    }));
    EXPECT_TRUE(node_.wait_until([&] { return node_.state(0).connects > before; }));
    return peer;
  }

  /// Returns the number of kStableAfter periods since the test began, counting the current one.
  [[nodiscard]] std::size_t stable_periods_elapsed() const {
    return 1 + static_cast<std::size_t>((std::chrono::steady_clock::now() - begun_) / kStableAfter);
  }

  void expect_few_notifications() {
    EXPECT_LE(node_.hellos().size(), kBackoffSteps * stable_periods_elapsed());
    EXPECT_LE(node_.disconnects().size(), (kBackoffSteps + 1) * stable_periods_elapsed());
  }
};

TEST_F(PeerReconnectTest, RateLimitsRepeatedReconnects) {
  constexpr std::uint64_t kAttempts = 200;
  for (std::uint64_t i = 0; i < kAttempts; ++i) try_connect();
  ASSERT_TRUE(wait_decided(kAttempts));
  EXPECT_GE(node_.state(0).connects, 1U);
  expect_few_notifications();
  EXPECT_EQ(node_.state(0).punishments, 0U);
}

TEST_F(PeerReconnectTest, RateLimitsRepeatedReplacements) {
  constexpr std::uint64_t kAttempts = 200;
  std::vector<std::unique_ptr<RawPeer>> held;
  for (std::uint64_t i = 0; i < kAttempts; ++i) held.push_back(try_connect());
  ASSERT_TRUE(wait_decided(kAttempts));
  EXPECT_GE(node_.state(0).connects, 1U);
  expect_few_notifications();
}

/// All connections pass the TLS handshake before any of them sends its Hello.
TEST_F(PeerReconnectTest, DelayedHellosDoNotBypassRateLimit) {
  constexpr std::uint64_t kAttempts = kHandshakesMax / 2;
  std::vector<std::unique_ptr<RawPeer>> held;
  for (std::uint64_t i = 0; i < kAttempts; ++i) {
    held.push_back(std::make_unique<RawPeer>(node_.port()));
    ASSERT_TRUE(held.back()->handshake(initiator_));
    ASSERT_TRUE(held.back()->read_frame().has_value());
  }
  for (const auto& peer : held) peer->write_frame(raw_hello());
  ASSERT_TRUE(wait_decided(kAttempts));
  expect_few_notifications();
}

TEST_F(PeerReconnectTest, RateLimitsReportsOfVaryingErrors) {
  constexpr std::uint64_t kAttempts = 50;
  for (std::uint64_t i = 0; i < kAttempts; ++i) {
    RawPeer peer(node_.port());
    ASSERT_TRUE(peer.handshake(initiator_));
    peer.write_frame(encode_hello(sha256("network " + std::to_string(i)), "raw peer", wall_clock_now(), 7));
    EXPECT_TRUE(peer.wait_closed());
  }
  ASSERT_TRUE(node_.wait_refused(kAttempts));
  EXPECT_LE(node_.disconnects().size(), stable_periods_elapsed());
  EXPECT_NE(try_connect(), nullptr) << "failed attempts do not delay a valid connection";
}

TEST_F(PeerReconnectTest, AcceptsImmediatelyAfterStableConnection) {
  auto peer = connect_until_accepted();
  peer.reset();
  peer = connect_until_accepted();
  std::this_thread::sleep_for(kStableAfter);
  peer.reset();
  ASSERT_TRUE(node_.wait_disconnects(2));
  EXPECT_NE(try_connect(), nullptr);
  EXPECT_TRUE(node_.wait_connects(3));
}

/// Simulates a peer that lost power and left a half-open connection behind.
TEST_F(PeerReconnectTest, ReplacesStableConnectionImmediately) {
  const auto half_open = connect_until_accepted();
  std::this_thread::sleep_for(kStableAfter);
  const auto fresh = try_connect();
  ASSERT_NE(fresh, nullptr);
  EXPECT_TRUE(node_.wait_connects(2));
  EXPECT_TRUE(half_open->wait_closed());
  EXPECT_EQ(node_.network().listener().refused, 0U);
}

TEST_F(PeerReconnectTest, AcceptsHonestPeerAfterEachRestart) {
  constexpr std::size_t kRestarts = 6;
  for (std::size_t i = 1; i <= kRestarts; ++i) {
    TestNode honest(initiator_, {{&listener_, node_.port()}});
    ASSERT_TRUE(node_.wait_connects(i));
    ASSERT_TRUE(honest.wait_connects(1));
    honest.send(0, Priority::kVote, "here I am");
    ASSERT_TRUE(node_.wait_frames(i));
  }
}

}  // namespace
}  // namespace kimberlite::net
