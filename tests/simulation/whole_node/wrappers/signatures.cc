// Caches signature verification for the whole process. All simulated nodes verify the same signatures, and Ed25519
// would otherwise take nearly all of a run's time. The linker substitutes this wrapper for libsodium's function (see
// --wrap in CMakeLists.txt).
#include <sodium.h>

#include <string>
#include <string_view>
#include <unordered_map>

#include "proto/crypto/digest.h"
#include "tests/simulation/whole_node/wrappers/skipped_check.h"

int real_verify(const unsigned char* signature, const unsigned char* message, unsigned long long message_bytes,
                const unsigned char* key) __asm__("__real_crypto_sign_verify_detached");
int wrapped_verify(const unsigned char* signature, const unsigned char* message, unsigned long long message_bytes,
                   const unsigned char* key) __asm__("__wrap_crypto_sign_verify_detached");

namespace {

/// The cache is cleared when it reaches this size.
constexpr std::size_t kCachedResultsMax = 1'000'000;

std::string_view text(const unsigned char* bytes, std::size_t size) {
  return {reinterpret_cast<const char*>(bytes), size};
}

}  // namespace

int wrapped_verify(const unsigned char* signature, const unsigned char* message, unsigned long long message_bytes,
                   const unsigned char* key) {
  using kimberlite::whole_node::ScopedSkip;
  using kimberlite::whole_node::SkippedCheck;
  if (ScopedSkip::is_active(SkippedCheck::kSignatures)) return 0;
  static std::unordered_map<std::string, int> cache;
  const auto cache_key = kimberlite::sha256(text(key, crypto_sign_PUBLICKEYBYTES), text(signature, crypto_sign_BYTES),
                                            text(message, message_bytes));
  if (cache.size() >= kCachedResultsMax) cache.clear();
  const auto [entry, fresh] = cache.emplace(cache_key.view(), 0);
  if (fresh) entry->second = real_verify(signature, message, message_bytes, key);
  return entry->second;
}
