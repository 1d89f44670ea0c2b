#include "node/net/peer_network.h"

#include <set>
#include <string>
#include <utility>

#include "node/net/internal/network.h"
#include "node/net/tls_identity.h"

namespace kimberlite::net {
namespace {

/// Fails with BAD_CONFIGURATION if a key is our own or is listed twice.
Result<void> check_peers(const std::vector<PeerAddress>& peers, const PublicKey& self) {
  std::set<PublicKey> keys{self};
  for (std::size_t i = 0; i < peers.size(); ++i) {
    if (!keys.insert(peers[i].key).second) {
      return fail(Reason::BAD_CONFIGURATION, "peers[" + std::to_string(i) + "].key",
                  "the peer key " + peers[i].key.hex() + " is this node's own key, or is listed twice",
                  "Each node must have a different key.");
    }
  }
  return {};
}

}  // namespace

Result<std::unique_ptr<PeerNetwork>> PeerNetwork::start(NetworkOptions options, const SecretKey& node_key,
                                                        NetworkHandlers handlers) {
  TRY(check_peers(options.peers, node_key.public_key()));
  TRY_ASSIGN(auto tls, make_tls_context(node_key, Protocol::kPaced));
  auto network =
      std::make_unique<Network>(std::move(options), node_key.public_key(), std::move(handlers), std::move(tls));
  TRY(network->listen());
  network->run();
  return network;
}

}  // namespace kimberlite::net
