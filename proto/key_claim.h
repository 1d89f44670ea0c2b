// The proof of possession that a new key signs when it is registered. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

namespace kimberlite {

/// The signature tag of a key claim, for SecretKey::sign_tagged.
inline constexpr std::string_view kKeyClaimTag = "kimberlite/v1/key-claim";

/// Returns the payload to sign: the 32-byte chain id, the participant code, a line feed, and the code of the office or
/// trader.
std::string key_claim(std::string_view chain_id, std::string_view participant, std::string_view holder);

}  // namespace kimberlite
