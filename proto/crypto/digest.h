// SHA-256 and tagged digests. A tag names the kind of data that is hashed, so that digests of different kinds cannot be
// confused (domain separation). Thread-safe: each thread has its own hashing context.
#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace kimberlite {

/// A SHA-256 digest. Some fields use the all-zero digest to mean "none".
struct Digest {
  static constexpr std::size_t kSize = 32;
  std::array<std::uint8_t, kSize> bytes{};

  friend auto operator<=>(const Digest&, const Digest&) = default;

  /// Returns a view of the 32 bytes, which is valid as long as this digest exists.
  [[nodiscard]] std::string_view view() const;
  [[nodiscard]] bool is_zero() const { return *this == Digest{}; }
  /// Returns the digest as 64 lower-case hex characters.
  [[nodiscard]] std::string hex() const;
  /// Returns nullopt unless `bytes` has exactly 32 bytes.
  static std::optional<Digest> from_bytes(std::string_view bytes);
  /// Parses 64 hex characters of either case. Returns nullopt for anything else.
  static std::optional<Digest> from_hex(std::string_view hex);
};

/// Returns the SHA-256 of the concatenated arguments.
Digest sha256(std::string_view a, std::string_view b = {}, std::string_view c = {});

/// Computes a SHA-256 digest from consecutive pieces, for input that is too large to hold in memory. Movable. Not
/// thread-safe.
class Sha256 {
 public:
  Sha256();
  void add(std::string_view bytes);
  /// Returns the digest of all pieces since the construction or the previous call.
  Digest finish();

 private:
  struct Context;
  struct FreeContext {
    void operator()(Context* context) const;
  };
  std::unique_ptr<Context, FreeContext> context_;
};

/// Returns SHA-256(tag || 0x0a || bytes). Tags look like "kimberlite/v1/envelope" and never contain 0x0a.
Digest tagged_digest(std::string_view tag, std::string_view bytes);

/// Hashes a digest for unordered containers. Use it only where iteration order cannot affect a digest, message or
/// trace.
struct DigestHash {
  std::size_t operator()(const Digest& digest) const noexcept;
};

}  // namespace kimberlite
