// A PeerNetwork on 127.0.0.1 that records its handler calls and lets tests wait for them. Waits have a generous
// timeout, so that a test fails instead of hanging and does not depend on timing.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "node/net/peer_network.h"
#include "proto/base/release.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::net {

/// Returns `count` keys sorted by public key, so that an earlier key connects to a later one.
std::vector<SecretKey> ascending_keys(std::size_t count);
/// Copies a move-only SecretKey, for a node that restarts with the same key.
SecretKey copy_of(const SecretKey& key);
/// The default chain id of the tests.
Digest test_chain_id();
/// Returns a serialised Hello for test_chain_id(), for a RawPeer to send.
std::string raw_hello();

class TestNode {
 public:
  struct Known {
    const SecretKey* key;
    std::uint16_t port;  ///< 1 if this node never connects to the peer
    Initiator initiator = Initiator::kSmallerKey;
  };
  struct Setup {
    Digest chain_id = test_chain_id();
    std::uint16_t port = 0;  ///< 0 picks a free port
    bool keep_frames = false;
    std::string software = node_software();
  };

  TestNode(const SecretKey& key, const std::vector<Known>& peers, Setup setup);
  TestNode(const SecretKey& key, const std::vector<Known>& peers) : TestNode(key, peers, Setup{}) {}
  ~TestNode();
  TestNode(const TestNode&) = delete;
  TestNode& operator=(const TestNode&) = delete;

  PeerNetwork& network() { return *network_; }
  std::uint16_t port() { return network_->port(); }
  void send(std::size_t peer, Priority priority, std::string bytes);
  PeerState state(std::size_t peer) { return network_->states()[peer]; }
  /// Stops the network and keeps the recorded events.
  void stop() { network_.reset(); }

  // Each function waits until its condition holds, and returns false on timeout.
  bool wait_connects(std::size_t count);
  bool wait_disconnects(std::size_t count);
  bool wait_frames(std::size_t count);
  bool wait_refused(std::uint64_t count);
  bool wait_until(const std::function<bool()>& condition);

  std::vector<PeerHello> hellos();
  std::vector<Error> disconnects();
  /// Payloads, in order of arrival.
  std::vector<std::string> frames();
  std::size_t kept_bytes();
  /// Drops the frames kept so far, and keeps no later ones.
  void release_frames();

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<PeerHello> hellos_;
  std::vector<Error> disconnects_;
  std::vector<std::string> frames_;
  std::vector<std::shared_ptr<const Frame>> kept_;
  std::size_t kept_bytes_{};
  bool keep_frames_;
  std::unique_ptr<PeerNetwork> network_;
};

}  // namespace kimberlite::net
