// Viewing keys: the X25519 key pairs to which the seeds of confidential values are encrypted, with libsodium's sealed
// boxes. A key file has the line "kimberlite-viewing-key-v1 <base64 of the 32-byte secret key>", and comments that
// begin with '#'. Thread-safe.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "proto/keys/key_file.h"

namespace kimberlite {

inline constexpr std::string_view kViewingKeyLinePrefix = "kimberlite-viewing-key-v1 ";
inline constexpr std::size_t kViewingKeyBytes = 32;
inline constexpr std::size_t kValueSeedBytes = 32;
/// The size of a sealed box that contains a seed.
inline constexpr std::size_t kSeedBoxBytes = kValueSeedBytes + 48;

/// Returns true if `bytes` has 32 bytes and is not one of the few weak keys to which nothing can be encrypted.
bool is_viewing_public_key(std::string_view bytes);
/// Encrypts a seed. Each call returns different bytes. REQUIRES: is_viewing_public_key(public_key).
std::string encrypt_seed(std::string_view seed, std::string_view public_key);

/// A secret viewing key. The destructor wipes it.
class ViewingKey {
 public:
  /// Returns a new random key.
  static ViewingKey generate();
  /// Returns the key with these secret bytes, or nullopt unless there are 32.
  static std::optional<ViewingKey> from_secret(std::string_view bytes);
  /// Returns the key in the text of a key file, or nullopt unless the file has exactly one valid key line.
  static std::optional<ViewingKey> parse(std::string_view file_text);

  ViewingKey(const ViewingKey&) = default;
  ViewingKey& operator=(const ViewingKey&) = default;
  ~ViewingKey();

  /// Returns the 32 bytes of the public key.
  [[nodiscard]] const std::string& public_key() const { return public_key_; }
  /// Returns the content of a key file.
  [[nodiscard]] SecretText file_text() const;
  /// Returns the seed in a box, or nullopt if the box was not encrypted to this key.
  [[nodiscard]] std::optional<std::string> decrypt_seed(std::string_view box) const;

 private:
  ViewingKey() = default;
  void derive_public_key();

  std::array<unsigned char, kViewingKeyBytes> secret_{};
  std::string public_key_;
};

}  // namespace kimberlite
