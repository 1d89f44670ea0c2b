// The fast path of signature verification. A key that signs often gets precomputed tables, with which a check takes
// less than half of libsodium's time. The fast path accepts exactly the signatures that libsodium accepts. If it
// rejects one, verify_signature still checks it with libsodium.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string_view>

#include "proto/crypto/ed25519.h"

namespace kimberlite {

/// A key gets precomputed tables after this many valid signatures. Building the tables costs about twenty
/// verifications.
inline constexpr std::size_t kValidSignaturesBeforeTables = 64;
/// The maximum number of keys with precomputed tables (165 kB per key). The least recently used key is evicted.
inline constexpr std::size_t kFrequentSignersMax = 128;
/// The maximum number of keys whose valid signatures are counted. When another key appears, all counts are reset.
inline constexpr std::size_t kCountedSignersMax = 4'096;

/// The precomputed tables of one key. Thread-safe: immutable.
class FrequentSigner {
 public:
  /// Builds the tables. Returns null unless the key is the canonical encoding of a point that is not of small order.
  static std::unique_ptr<const FrequentSigner> for_key(const PublicKey& key);
  ~FrequentSigner();
  FrequentSigner(const FrequentSigner&) = delete;
  FrequentSigner& operator=(const FrequentSigner&) = delete;

  /// Returns true if the signature is valid under the rules of proto/README.md.
  [[nodiscard]] bool accepts(std::string_view message, const Signature& signature) const;

 private:
  struct Tables;
  FrequentSigner(const PublicKey& key, std::unique_ptr<const Tables> tables);

  PublicKey key_;
  std::unique_ptr<const Tables> tables_;
};

/// A cache of the tables of the keys that sign most often. Thread-safe.
class FrequentSigners {
 public:
  /// Returns null if the key has no tables.
  std::shared_ptr<const FrequentSigner> find(const PublicKey& key);
  /// Counts a valid signature by this key, and builds the key's tables when the count reaches
  /// kValidSignaturesBeforeTables. REQUIRES: libsodium accepted the signature.
  void count_valid(const PublicKey& key);
  /// Passing true empties the cache and stops it from building tables, so that libsodium verifies every signature.
  void set_libsodium_only(bool only);

 private:
  struct CacheEntry {
    std::shared_ptr<const FrequentSigner> signer;
    std::uint64_t last_used{};
  };

  std::mutex mutex_;
  std::map<PublicKey, CacheEntry> cache_;
  std::map<PublicKey, std::size_t> valid_counts_;
  std::uint64_t use_counter_{};
  bool libsodium_only_{};
};

/// Returns the cache that verify_signature uses in this process.
FrequentSigners& frequent_signers();

/// Verifies a signature with libsodium, bypassing the precomputed tables. The fast path must give the same result.
/// Thread-safe.
bool libsodium_accepts(const PublicKey& key, std::string_view message, const Signature& signature);

}  // namespace kimberlite
