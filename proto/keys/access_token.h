// Access tokens, with which a client proves to a node which key it holds. A token is valid at one node for at most 15
// minutes, so a leaked token is useless at other nodes and soon expires. The schema is access.proto. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite {

/// The maximum lifetime of an access token.
inline constexpr std::int64_t kAccessTokenLifetimeMs = 15LL * 60 * 1'000;
/// The signature tag of an access token.
inline constexpr std::string_view kAccessTokenTag = "kimberlite/v1/read-pass";
/// The prefix of an access token in the "Authorization" header.
inline constexpr std::string_view kBearer = "Bearer ";
/// Returns the token in the value of an Authorization header, or an empty text for another scheme. The scheme's name
/// may have any letter case.
std::string_view bearer_token(std::string_view authorization);

struct AccessToken {
  PublicKey key;      ///< the key that signed the token
  std::string party;  ///< the party that the key claims to belong to
  std::string node;   ///< the participant whose node is meant to accept the token
  TimeMs until;
};

/// Returns a signed access token as base64 text.
std::string sign_access_token(const SecretKey& key, const Digest& chain_id, std::string_view party,
                              std::string_view node, TimeMs until);
/// Parses an access token, and verifies its signature and network. It does not check the expiry, node or party. Fails
/// with MALFORMED, WRONG_NETWORK, BAD_SIGNATURE or an error of parse_strict.
Result<AccessToken> open_access_token(std::string_view text, const Digest& chain_id);

}  // namespace kimberlite
