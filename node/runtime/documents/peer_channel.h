// Sends DocumentMessages to the peers that may hold documents. Not thread-safe.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "kimberlite/v1/peer.pb.h"
#include "node/net/peer_network.h"
#include "proto/messages/document.h"
#include "storage/store.h"

namespace kimberlite::runtime::documents {

/// Returns true if a frame begins with PeerMessage's field `document`. Thread-safe.
bool is_document_frame(std::string_view frame);
/// Parses such a frame. Fails as parse_strict() does, or with MALFORMED if the id or the kind is missing. Thread-safe.
Result<std::pair<DocumentId, v1::DocumentMessage>> decode_document_frame(std::string_view frame);

/// Return messages without the document's id, which send() and broadcast() add. Thread-safe.
v1::DocumentMessage query_message();
v1::DocumentMessage holding_message(bool has_file);

class PeerChannel {
 public:
  /// `network` must outlive the channel.
  explicit PeerChannel(net::PeerNetwork& network) : network_(network) {}

  void connected(std::size_t peer);
  void disconnected(std::size_t peer) { peers_.erase(peer); }
  /// Sets the state against which peers are checked.
  void use_state(std::shared_ptr<const storage::Snapshot> state) { state_ = std::move(state); }

  /// Returns true if the peer is connected and has the current node key of a current participant. A node with a
  /// replaced key, or of a former participant, can stay connected but gets no document.
  bool is_eligible(std::size_t peer);
  /// Returns true if no catch-up data is waiting to be sent to the peer.
  [[nodiscard]] bool is_idle(std::size_t peer) const;
  /// Returns the participant that runs a connected peer, or "?".
  [[nodiscard]] std::string name_of(std::size_t peer) const;
  /// Queues the message at the lowest priority. Drops it if the peer is not eligible or has a long queue.
  void send(std::size_t peer, const DocumentId& id, v1::DocumentMessage message);
  void broadcast(const DocumentId& id, const v1::DocumentMessage& message);

 private:
  struct Peer {
    std::string participant;
    PublicKey key;
    std::optional<Height> checked_at = {};  // the height of the state that `is_eligible` was derived from
    bool is_eligible{};
  };

  net::PeerNetwork& network_;
  std::shared_ptr<const storage::Snapshot> state_;
  std::map<std::size_t, Peer> peers_;  // at most net::kPeersMax
};

}  // namespace kimberlite::runtime::documents
