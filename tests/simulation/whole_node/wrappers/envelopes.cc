// Caches the results of `open_envelope` for the whole process. All simulated nodes open the same envelopes, including a
// peer's whole pool on each connection, which took a quarter of the time on large networks. Opened envelopes are
// immutable, so they can be shared. The linker substitutes this wrapper (see --wrap in CMakeLists.txt).
#include <string>
#include <string_view>
#include <unordered_map>

#include "proto/messages/envelope.h"
#include "tests/simulation/whole_node/wrappers/skipped_check.h"

#define OPEN_ENVELOPE "_ZN10kimberlite13open_envelopeESt17basic_string_viewIcSt11char_traitsIcEERKNS_6DigestE"

namespace kimberlite::whole_node {

Result<EnvelopePtr> real_open_envelope(std::string_view signed_bytes,
                                       const Digest& chain_id) __asm__("__real_" OPEN_ENVELOPE);
Result<EnvelopePtr> wrapped_open_envelope(std::string_view signed_bytes,
                                          const Digest& chain_id) __asm__("__wrap_" OPEN_ENVELOPE);

namespace {

/// The cache is cleared when it reaches this size.
constexpr std::size_t kEnvelopesMax = 20'000;

}  // namespace

Result<EnvelopePtr> wrapped_open_envelope(std::string_view signed_bytes, const Digest& chain_id) {
  if (ScopedSkip::is_active(SkippedCheck::kSignatures)) return real_open_envelope(signed_bytes, chain_id);
  static std::unordered_map<std::string, Result<EnvelopePtr>> cache;
  const auto cache_key = sha256(chain_id.view(), signed_bytes);
  if (const auto known = cache.find(std::string(cache_key.view())); known != cache.end()) return known->second;
  if (cache.size() >= kEnvelopesMax) cache.clear();
  return cache.emplace(cache_key.view(), real_open_envelope(signed_bytes, chain_id)).first->second;
}

}  // namespace kimberlite::whole_node
