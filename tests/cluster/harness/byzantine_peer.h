// A Byzantine validator controlled by a test. It replaces a node, and uses that node's key to connect to peers, sign
// messages and send floods. Thread-safe, except for the constructor.
#pragma once

#include <atomic>
#include <boost/asio/ssl/context.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <stop_token>
#include <string>
#include <vector>

#include "kimberlite/v1/peer.pb.h"
#include "proto/crypto/ed25519.h"
#include "tests/cluster/harness/daemon_network.h"
#include "tests/unit/net/raw_peer.h"

namespace kimberlite::cluster {

inline constexpr std::uint64_t kFirstEpoch = 1;

/// framed() prefixes a payload or a message with its length.
using net::framed;
std::string framed(const v1::PeerMessage& message);
std::string random_bytes(std::size_t bytes);
/// Returns a correctly signed envelope of about `bytes` bytes from a key that is not registered.
std::string unregistered_key_envelope(const DaemonNetwork& network, std::size_t bytes);
/// Returns the port of "host:port".
std::uint16_t port_of(const std::string& address);
/// Returns the participants sorted by node key. Each node initiates the connections to the nodes after it.
std::vector<std::string> in_connection_order(const DaemonNetwork& network);

/// A source of bytes to send to a node.
struct Flood {
  std::function<std::string()> next;         ///< Returns the next frames, or nothing to pause briefly.
  net::RawPeer::FrameHandler on_frame = {};  ///< Called with each frame from the node.
  bool reads = true;                         ///< If false, the node's frames are never read.
};

/// The traffic of an attack, summed over its threads.
struct AttackStats {
  std::atomic<std::uint64_t> bytes{};
  std::atomic<std::uint64_t> connections{};
};

class ByzantinePeer {
 public:
  /// Kills the participant's node if it is running. `network` must outlive this object.
  ByzantinePeer(DaemonNetwork& network, std::string code);

  [[nodiscard]] const std::string& code() const { return code_; }
  [[nodiscard]] const SecretKey& key() const { return key_; }
  [[nodiscard]] std::uint32_t validator_index() const { return validator_index_; }  ///< Index in the validator set.

  /// Connects to `node` and exchanges Hello messages. Returns null if the node refuses, as it does for a while after a
  /// protocol violation.
  [[nodiscard]] std::unique_ptr<net::RawPeer> connect(const std::string& node, std::chrono::seconds timeout) const;
  /// Floods `node` until `stop` is requested, reconnecting as necessary.
  void flood(const std::string& node, const Flood& flood, const std::stop_token& stop, AttackStats& stats) const;

  [[nodiscard]] v1::Vote vote(v1::VoteKind kind, std::uint64_t epoch, std::uint64_t view,
                              const std::string& block = {}) const;
  /// These return a framed vote and a framed checkpoint signature.
  [[nodiscard]] std::string vote_frame(v1::VoteKind kind, std::uint64_t epoch, std::uint64_t view,
                                       const std::string& block = {}) const;
  [[nodiscard]] std::string checkpoint_frame(LogSize size, const Digest& root) const;

 private:
  const DaemonNetwork& network_;
  std::string code_;
  SecretKey key_;
  std::uint32_t validator_index_;
  mutable boost::asio::ssl::context tls_;
};

}  // namespace kimberlite::cluster
