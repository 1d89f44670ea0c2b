// TLS 1.3 for peer connections. At startup, the node creates a self-signed certificate for its Ed25519 node key in
// memory. A peer is identified only by its pinned key. Certificate names, dates, issuers and chains are ignored, so an
// expired certificate cannot take the network down. Connections on the same thread may share a context.
#pragma once

#include <algorithm>
#include <array>
#include <boost/asio/ssl/context.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/net/peer_network.h"
#include "proto/base/error.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::net {

/// The name of each Protocol in the TLS handshake (ALPN).
inline constexpr std::array<std::string_view, 2> kProtocolNames{"kimberlite/1", "kimberlite/2"};

/// The keys that one connection accepts, and the key that its peer presented. Must outlive the connection's TLS
/// session.
struct PinnedKeys {
  std::vector<PublicKey> allowed{};
  bool any{};                       ///< accept any key
  std::optional<PublicKey> seen{};  ///< the presented key, even if refused; nullopt without an Ed25519 certificate

  [[nodiscard]] bool admits_seen() const { return seen && (any || std::ranges::contains(allowed, *seen)); }
};

/// Creates a context for both client and server: TLS 1.3 and Ed25519 only, mutual authentication, no session tickets
/// and no resumption. As a client, it offers the protocols up to `newest`. As a server, it accepts all. Fails with
/// BAD_CONFIGURATION if OpenSSL rejects a setting.
Result<boost::asio::ssl::context> make_tls_context(const SecretKey& node_key, Protocol newest = Protocol::kWholeFrames);

/// Makes a session accept exactly the keys in `pinned`. A session without this call refuses every peer.
void pin_keys(SSL* session, PinnedKeys& pinned);

/// Returns the protocol on which both sides agreed, or nullopt if there is none. Call after the handshake.
std::optional<Protocol> agreed_protocol(const SSL* session);

}  // namespace kimberlite::net
