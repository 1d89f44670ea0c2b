#include "node/runtime/peers/peer_connections.h"

#include <utility>

#include "kimberlite/v1/peer.pb.h"

namespace kimberlite::runtime {
namespace {

// A batch of envelopes is sent once it reaches this size, well below the frame limit of 4 MiB.
constexpr std::size_t kEnvelopeBatchBytesMax = 1024 * 1024;

}  // namespace

std::shared_ptr<const std::string> frame_of(const v1::PeerMessage& message) {
  return std::make_shared<const std::string>(message.SerializeAsString());
}

void PeerConnections::set_departed(std::set<std::size_t> peers, Epoch current) {
  departed_ = std::move(peers);
  epoch_ = current;
}

bool PeerConnections::may_receive(std::size_t peer, const v1::PeerMessage& message) const {
  return !has_departed(peer) || message.has_cosigned_checkpoint() ||
         (message.has_certificate() && message.certificate().epoch() < epoch_.value);
}

void PeerConnections::send(std::size_t peer, net::Priority priority, const v1::PeerMessage& message) const {
  if (may_receive(peer, message)) network().send(peer, priority, frame_of(message));
}

void PeerConnections::send_to_all(net::Priority priority, const v1::PeerMessage& message) const {
  const auto bytes = frame_of(message);
  for (const std::size_t peer : connected_)
    if (may_receive(peer, message)) network().send(peer, priority, bytes);
}

void PeerConnections::send_envelopes(std::size_t peer, const std::vector<EnvelopePtr>& envelopes) const {
  v1::PeerMessage message;
  std::size_t bytes = 0;
  const auto flush = [&] {
    if (bytes == 0) return;
    send(peer, net::Priority::kEnvelope, message);
    message.Clear();
    bytes = 0;
  };
  for (const auto& envelope : envelopes) {
    message.mutable_envelopes()->add_envelopes(envelope->signed_bytes());
    bytes += envelope->signed_bytes().size();
    if (bytes >= kEnvelopeBatchBytesMax) flush();
  }
  flush();
}

}  // namespace kimberlite::runtime
