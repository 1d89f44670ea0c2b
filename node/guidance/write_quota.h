// Reports a party's remaining write quota, so that clients can warn before the ledger rejects an event. Thread-safe if
// the state reader is.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::guidance {

struct WriteQuota {
  std::int64_t bytes{};        ///< The bytes that the party may write now.
  std::int64_t daily_bytes{};  ///< The bytes that are added each day, up to a total of one year's worth.
};

/// Returns the party's write quota, or nullopt if the network sets no limit or its rules version has no write quota.
/// REQUIRES: the genesis state is applied.
std::optional<WriteQuota> write_quota_of(const StateReader& state, std::string_view party, TimeMs ledger_time);

}  // namespace kimberlite::guidance
