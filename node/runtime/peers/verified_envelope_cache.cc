#include "node/runtime/peers/verified_envelope_cache.h"

#include <utility>

namespace kimberlite::runtime {

void VerifiedEnvelopeCache::add(const EnvelopePtr& envelope) {
  const std::lock_guard lock(mutex_);
  if (newer_.size() >= kVerifiedEnvelopesMax / 2) older_ = std::exchange(newer_, {});
  newer_.insert_or_assign(envelope->id(), envelope);
}

EnvelopePtr VerifiedEnvelopeCache::find(const Digest& id) const {
  const std::lock_guard lock(mutex_);
  for (const Generation* generation : {&newer_, &older_})
    if (const auto found = generation->find(id); found != generation->end()) return found->second.lock();
  return nullptr;
}

}  // namespace kimberlite::runtime
