// Ed25519 signatures (RFC 8032), using libsodium. Verification is strict: S must be canonical, and A and R must be
// canonical and not of small order. Thread-safe; sodium_init() runs once, on first use.
#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace kimberlite {

/// A 32-byte Ed25519 public key.
struct PublicKey {
  static constexpr std::size_t kSize = 32;
  std::array<std::uint8_t, kSize> bytes{};
  friend auto operator<=>(const PublicKey&, const PublicKey&) = default;
  [[nodiscard]] std::string_view view() const;
  [[nodiscard]] std::string hex() const;
  static std::optional<PublicKey> from_bytes(std::string_view bytes);
};

/// A 64-byte signature.
struct Signature {
  static constexpr std::size_t kSize = 64;
  std::array<std::uint8_t, kSize> bytes{};
  friend auto operator<=>(const Signature&, const Signature&) = default;
  [[nodiscard]] std::string_view view() const;
  static std::optional<Signature> from_bytes(std::string_view bytes);
};

/// An Ed25519 secret key. The destructor wipes its memory. Movable, not copyable.
class SecretKey {
 public:
  static constexpr std::size_t kSeedSize = 32;
  /// Generates a key from the operating system's randomness.
  static SecretKey generate();
  /// Derives a key from a 32-byte seed (the RFC 8032 private key). Returns nullopt for any other length.
  static std::optional<SecretKey> from_seed(std::string_view seed);
  /// A function that signs with a secret held outside this process, such as on a hardware token. It throws on failure.
  using Sign = std::function<Signature(std::string_view message)>;
  /// Returns a key that delegates signing to the callback `sign`.
  static SecretKey from_external_signer(const PublicKey& public_key, Sign sign);

  SecretKey(SecretKey&&) noexcept;
  SecretKey& operator=(SecretKey&&) noexcept;
  SecretKey(const SecretKey&) = delete;
  SecretKey& operator=(const SecretKey&) = delete;
  ~SecretKey();

  [[nodiscard]] const PublicKey& public_key() const { return public_key_; }
  /// Returns false if the secret is held by an external signer.
  [[nodiscard]] bool holds_secret() const { return !sign_; }
  /// Returns the 32-byte seed, for writing to a key file. REQUIRES: holds_secret().
  [[nodiscard]] std::string seed() const;
  /// Signs the message. The signature is deterministic.
  [[nodiscard]] Signature sign(std::string_view message) const;
  /// Signs tag || 0x0a || payload. The tag names the kind of payload, so that the signature is valid for no other kind.
  [[nodiscard]] Signature sign_tagged(std::string_view tag, std::string_view payload) const;

 private:
  SecretKey();
  std::array<std::uint8_t, 64> secret_{};
  PublicKey public_key_;
  Sign sign_;  ///< set only for an external signer
};

/// Returns true if the signature is valid for the message, under the strict rules at the top of this file.
bool verify_signature(const PublicKey& key, std::string_view message, const Signature& signature);
/// Like verify_signature, for the message tag || 0x0a || payload.
bool verify_tagged(const PublicKey& key, std::string_view tag, std::string_view payload, const Signature& signature);

}  // namespace kimberlite
