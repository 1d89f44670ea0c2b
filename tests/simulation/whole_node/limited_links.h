// Gives every simulated machine a link with a bandwidth. Frames pass through the real send queues and decoders of
// node/net, and cross the links as packets. All connections of a machine share its link, in each direction. Routers
// queue without limit, which is the worst case for votes. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "node/net/frame.h"
#include "node/net/peer_network.h"
#include "node/net/send_queue.h"
#include "tests/simulation/world.h"

namespace kimberlite::whole_node {

class LimitedLinks {
 public:
  using NodeId = simulation::NodeId;
  struct Options {
    std::vector<std::int64_t> bytes_per_s;  ///< By machine.
    std::int64_t distance_ms{};             ///< The delay in one direction.
    net::Protocol protocol{net::Protocol::kPaced};
  };
  /// Called when a whole frame has crossed both links.
  using Arrived = std::function<void(NodeId from, NodeId to, std::shared_ptr<const std::string> frame)>;

  LimitedLinks(simulation::World& world, Options options, Arrived arrived);

  /// Discards everything that is queued or in transit between two machines, whose connection has begun or ended.
  void reset(NodeId a, NodeId b);
  void send(NodeId from, NodeId to, net::Priority priority, std::shared_ptr<const std::string> frame);
  /// Like net::PeerNetwork::backlog().
  [[nodiscard]] std::size_t backlog(NodeId from, NodeId to, net::Priority priority) const;

 private:
  /// One direction of a connection.
  struct Stream {
    net::SendQueue queue;
    net::FrameDecoder decoder{net::kFrameBytesMax};
    std::size_t bytes_in_transit{};
    std::uint64_t generation{};
  };
  struct Machine {
    std::int64_t uplink_free_at_us{};
    std::int64_t downlink_free_at_us{};
  };
  /// Queues a packet on a machine's link. Returns the milliseconds until it has passed.
  std::int64_t occupy(NodeId id, std::int64_t& free_at_us, std::size_t bytes) const;
  void transmit(NodeId from, NodeId to);
  void receive(NodeId from, NodeId to, const std::string& packet);

  simulation::World& world_;
  Options options_;
  Arrived arrived_;
  std::vector<Machine> machines_;
  std::map<std::pair<NodeId, NodeId>, Stream> streams_;
};

}  // namespace kimberlite::whole_node
