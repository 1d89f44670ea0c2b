// Hex and standard padded base64 (RFC 4648). Decoding is strict. Thread-safe.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace kimberlite {

/// Encodes bytes as lower-case hex.
std::string to_hex(std::string_view bytes);
/// Decodes hex of either case. Returns nullopt for an odd length or an invalid character.
std::optional<std::string> from_hex(std::string_view hex);
/// Encodes bytes as padded standard base64.
std::string to_base64(std::string_view bytes);
/// Decodes canonical padded base64, which has no white space and zero trailing bits. Returns nullopt for anything else.
std::optional<std::string> from_base64(std::string_view text);

}  // namespace kimberlite
