// Simulates the connections of node/net. Two nodes have one connection if both are running, can reach each other, and
// list each other's keys. A lost packet eventually breaks the connection, like unacknowledged TCP data. Each end
// notices after its own delay, and the nodes reconnect when they can. Not thread-safe.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "node/net/peer_network.h"
#include "proto/crypto/ed25519.h"
#include "tests/simulation/whole_node/limited_links.h"
#include "tests/simulation/world.h"

namespace kimberlite::whole_node {

using simulation::NodeId;

/// A frame in transit.
struct Frame {
  PublicKey from;
  PublicKey to;
  std::shared_ptr<const std::string> bytes;
};
using FramePtr = std::shared_ptr<const Frame>;
using FrameWorld = simulation::PacketWorld<Frame>;

/// A machine that can be one end of a connection.
class Endpoint {
 public:
  virtual ~Endpoint() = default;
  [[nodiscard]] virtual bool up() const = 0;
  // All remaining methods require up().
  [[nodiscard]] virtual const PublicKey& key() const = 0;
  /// Returns whether the node lists this key as a peer.
  [[nodiscard]] virtual bool has_peer(const PublicKey& peer) const = 0;
  /// Returns the height that the node announces in its Hello message.
  [[nodiscard]] virtual std::uint64_t final_height() const = 0;
  [[nodiscard]] virtual std::int64_t wall_offset_ms() const = 0;
  virtual void connected(const PublicKey& peer, const net::PeerHello& hello) = 0;
  virtual void disconnected(const PublicKey& peer, const Error& why) = 0;
  virtual void received(const PublicKey& peer, std::shared_ptr<const std::string> frame) = 0;
};

class Connections {
 public:
  explicit Connections(FrameWorld& world) : world_(world) {}
  /// Adds the next machine. Add all machines before time advances.
  void add(Endpoint& endpoint);
  /// Gives the links a bandwidth, which is otherwise unlimited. Call it before any node starts.
  void limit_links(LimitedLinks::Options options);

  /// Opens and closes connections after a change, such as a node start, a cut or restored link, or a new peer list.
  void refresh();
  /// Like refresh(), for the connections of one node.
  void refresh(NodeId id);
  /// Called when the node's process has ended.
  void stopped(NodeId id);
  /// Closes a connection immediately, and notifies both ends.
  void disconnect(NodeId a, NodeId b);
  /// Returns the machine that is running a node with this key, if any.
  [[nodiscard]] std::optional<NodeId> find(const PublicKey& key) const;
  [[nodiscard]] Endpoint& endpoint(NodeId id) const { return *endpoints_[id]; }
  /// Returns the keys of the machine's connected peers.
  [[nodiscard]] std::vector<PublicKey> peers_of(NodeId id) const;
  /// Sends a frame, or drops it if there is no connection.
  void send(NodeId from, const PublicKey& to, std::shared_ptr<const std::string> bytes,
            net::Priority priority = net::Priority::kVote);
  /// Like net::PeerNetwork::backlog().
  [[nodiscard]] std::size_t backlog(NodeId from, const PublicKey& to, net::Priority priority) const;
  /// Sets the longest time before a lost frame breaks its connection.
  void set_unnoticed_ms_max(std::int64_t ms) { unnoticed_ms_max_ = ms; }

 private:
  struct Connection {
    bool up{};
    bool connecting{};
    std::uint64_t generation{};
    std::uint64_t breaking{};  ///< The generation that is scheduled to break because of a lost frame.
    /// The generation that each end considers open, or 0. The lower node id is first.
    std::array<std::uint64_t, 2> known_generation{};
    std::array<PublicKey, 2> known_peer_keys;  ///< The peer key that each end knows for that generation.
  };
  [[nodiscard]] Connection& connection(NodeId a, NodeId b);
  [[nodiscard]] const Connection& connection(NodeId a, NodeId b) const;
  [[nodiscard]] bool can_connect(NodeId a, NodeId b) const;
  void refresh(NodeId a, NodeId b);
  void begin_connect(NodeId a, NodeId b);
  void establish(NodeId a, NodeId b);
  void send_packet(NodeId from, NodeId to, std::shared_ptr<const std::string> bytes);
  void lost(NodeId from, NodeId to);
  void notify_disconnected(NodeId id, NodeId peer, std::uint64_t generation);
  void notify_connected(NodeId id, NodeId peer);

  FrameWorld& world_;
  std::optional<LimitedLinks> links_;
  std::vector<Endpoint*> endpoints_;
  std::vector<Connection> connections_;        ///< The pair a < b is at index b * (b - 1) / 2 + a.
  mutable std::map<PublicKey, NodeId> found_;  ///< Caches each key's last machine, to avoid scanning a large network.
  std::int64_t unnoticed_ms_max_{20'000};
};

}  // namespace kimberlite::whole_node
