// PeerConnections tracks which peers are connected, and sends messages to them. Only the core thread may use it.
#pragma once

#include <cstddef>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "node/net/peer_network.h"
#include "proto/base/assert.h"
#include "proto/base/types.h"
#include "proto/messages/envelope.h"

namespace kimberlite::v1 {
class PeerMessage;
}

namespace kimberlite::runtime {

/// Serialises a message into a frame that can be shared between several sends.
std::shared_ptr<const std::string> frame_of(const v1::PeerMessage& message);

class PeerConnections {
 public:
  /// Attaches the network, which must outlive this object. Call it before sending anything.
  void open(net::PeerNetwork& network) { network_ = &network; }
  [[nodiscard]] net::PeerNetwork& network() const {
    KIMBERLITE_ASSERT(network_ != nullptr, "open() is called before any message is sent");
    return *network_;
  }

  void connected(std::size_t peer) { connected_.insert(peer); }
  void disconnected(std::size_t peer) { connected_.erase(peer); }
  /// Returns the indices of the connected peers.
  [[nodiscard]] const std::set<std::size_t>& peers() const { return connected_; }
  [[nodiscard]] bool is_connected(std::size_t peer) const { return connected_.contains(peer); }

  /// Names the peers whose government may no longer read the ledger. They remain peers only to learn that their epoch
  /// has ended, so they are sent nothing but checkpoint signatures and the certificates of epochs before `current`.
  void set_departed(std::set<std::size_t> peers, Epoch current);
  [[nodiscard]] bool has_departed(std::size_t peer) const { return departed_.contains(peer); }

  void send(std::size_t peer, net::Priority priority, const v1::PeerMessage& message) const;
  void send_to_all(net::Priority priority, const v1::PeerMessage& message) const;
  /// Sends envelopes to a peer. Splits them into frames of about 1 MiB.
  void send_envelopes(std::size_t peer, const std::vector<EnvelopePtr>& envelopes) const;

 private:
  [[nodiscard]] bool may_receive(std::size_t peer, const v1::PeerMessage& message) const;

  net::PeerNetwork* network_{};
  std::set<std::size_t> connected_;
  std::set<std::size_t> departed_;
  Epoch epoch_;
};

}  // namespace kimberlite::runtime
