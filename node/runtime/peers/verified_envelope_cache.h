// A cache of recently verified envelopes, by id. Under load an envelope arrives several times: by gossip, for a
// proposal, and when a peer forwards its pool to the leader. With the cache, each repeat costs a hash instead of a
// signature check, so overload does not create more work. Thread-safe.
#pragma once

#include <cstddef>
#include <memory>
#include <mutex>
#include <unordered_map>

#include "proto/crypto/digest.h"
#include "proto/messages/envelope.h"

namespace kimberlite::runtime {

/// Maximum number of cached ids. When the cache is full, the older half is dropped.
inline constexpr std::size_t kVerifiedEnvelopesMax = 32'768;

/// The cache holds weak pointers. An envelope that is no longer in the pool or a block must be verified again.
class VerifiedEnvelopeCache {
 public:
  /// Adds an envelope. REQUIRES: its signature has been verified.
  void add(const EnvelopePtr& envelope);
  /// Returns the cached envelope, or null. The id covers every byte, including the signature, so a hit needs no
  /// verification.
  [[nodiscard]] EnvelopePtr find(const Digest& id) const;

 private:
  using Generation = std::unordered_map<Digest, std::weak_ptr<const OpenedEnvelope>, DigestHash>;

  mutable std::mutex mutex_;
  Generation newer_;
  Generation older_;
};

}  // namespace kimberlite::runtime
