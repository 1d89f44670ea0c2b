// Encrypts keys with a passphrase. A key file stores the result as the line "kimberlite-key-passphrase-v1 <base64 of 76
// bytes>", which the web console can also read. These functions wipe secrets before they free memory. Thread-safe.
#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "proto/crypto/ed25519.h"

namespace kimberlite {

inline constexpr std::string_view kProtectedKeyLinePrefix = "kimberlite-key-passphrase-v1 ";

/// An encrypted key: the salt (16 bytes), the nonce (12), the seed encrypted with AES-256-GCM (32) and the GCM tag
/// (16). The AES key is derived from the passphrase with PBKDF2-HMAC-SHA-256.
struct ProtectedKey {
  static constexpr std::size_t kSize = 76;
  std::array<std::uint8_t, kSize> bytes{};
  friend auto operator<=>(const ProtectedKey&, const ProtectedKey&) = default;
};

/// Encrypts the key with the passphrase, using a new salt and nonce. REQUIRES: the passphrase is UTF-8.
ProtectedKey protect_key(const SecretKey& key, std::string_view passphrase);
/// Decrypts a key. Returns nullopt if the passphrase is wrong or not UTF-8, or if the bytes were altered. Key
/// derivation takes a large fraction of a second.
std::optional<SecretKey> open_protected_key(const ProtectedKey& key, std::string_view passphrase);

/// Returns the line for a key file, without the newline.
std::string format_protected_key(const ProtectedKey& key);
/// Decodes the text that follows kProtectedKeyLinePrefix. Returns nullopt unless it is canonical base64 of 76 bytes.
std::optional<ProtectedKey> decode_protected_key(std::string_view base64);

}  // namespace kimberlite
