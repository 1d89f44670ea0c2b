// Finds what an officer or administrator has signed within the scheme's three years. After an erasure, only a key shows
// who that was, so one administrator must not both remove and erase such a person. Not thread-safe, like the session.
#pragma once

#include <cstdint>

#include "node/office/erasure/party.h"

namespace kimberlite::office {

struct RecentSignatures {
  std::int64_t count{};  ///< of events
  /// True if there are any, unless the user has the root key, or the root key or another administrator revoked the
  /// person's last key.
  bool need_other_administrator{};
};

/// Finds none for a company or its people, whose signatures stay under its pseudonym. Fails as the store and
/// Session::count_signatures do.
Result<RecentSignatures> recent_signatures_of(Session& session, const Party& party);

}  // namespace kimberlite::office
