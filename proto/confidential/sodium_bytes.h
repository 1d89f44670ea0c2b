// Passes byte strings to libsodium. Include it only from the sources of this folder. Thread-safe.
#pragma once

#include <sodium.h>

#include <string>
#include <string_view>

#include "proto/base/assert.h"

namespace kimberlite::sodium_bytes {

/// Initializes libsodium, which its random number generator requires.
inline void initialize() {
  static const bool kIsReady = sodium_init() >= 0;
  KIMBERLITE_ASSERT(kIsReady, "libsodium initializes");
}

inline const unsigned char* in(std::string_view bytes) {
  return reinterpret_cast<const unsigned char*>(bytes.data());
}

inline unsigned char* out(std::string& bytes) {
  return reinterpret_cast<unsigned char*>(bytes.data());
}

/// Returns the SHA-512 of `bytes`.
inline std::string sha512(std::string_view bytes) {
  std::string digest(crypto_hash_sha512_BYTES, '\0');
  crypto_hash_sha512(out(digest), in(bytes), bytes.size());
  return digest;
}

}  // namespace kimberlite::sodium_bytes
