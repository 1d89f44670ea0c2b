// The Hello message, which each side sends as its first frame: protocol, chain id, software version, clock and final
// height. Pure and thread-safe; the caller supplies the time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "node/net/peer_network.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/crypto/digest.h"

namespace kimberlite::net {

/// The peer protocol version of this node. Peers with any other version are refused.
inline constexpr std::uint32_t kPeerProtocol = 1;
/// Size limit for the first frame. A real Hello is much smaller.
inline constexpr std::size_t kHelloBytesMax = 4 * 1024;

/// Appends the newest version of the ledger rules that this node supports to a software string, as in "kimberlited
/// 0.5.0, rules 5". The Hello message has no separate field for this version, because a node closes the connection on
/// any unknown field.
std::string software_with_rules(std::string_view software, std::uint32_t rules);
/// Removes the suffix added by software_with_rules, if present.
std::string_view software_without_rules(std::string_view software);
/// Returns the rules version in a string made by software_with_rules, or 1 if the string has none.
std::uint32_t rules_version_in(std::string_view software);

/// Returns a serialised PeerMessage that contains our Hello.
std::string encode_hello(const Digest& chain_id, std::string_view software, TimeMs now, std::uint64_t final_height);

/// Returns the Hello for a peer whose release is too old. Such a peer knows no message for a refusal. This Hello names
/// a later protocol version, which every release reports to its operator as the reason why it cannot connect.
std::string encode_refusing_hello(const Digest& chain_id);

/// Parses and checks a peer's first frame. Errors:
/// - MALFORMED or another parse error if the frame is not a Hello.
/// - FIELD_OUT_OF_RANGE if the peer's clock is before 1970.
/// - WRONG_NETWORK if the peer's chain id or protocol version differs from ours. The message gives both values.
/// - RELEASE_TOO_OLD if check_node_release() refuses the peer.
Result<PeerHello> read_hello(std::string_view frame, const Digest& chain_id, TimeMs now);

}  // namespace kimberlite::net
