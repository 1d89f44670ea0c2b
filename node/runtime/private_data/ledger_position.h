// Tells the office's records where a snapshot stands in the ledger. Thread-safe, like the snapshot.
#pragma once

#include <cstdint>
#include <string_view>

#include "node/office/session.h"
#include "storage/store.h"

namespace kimberlite::runtime::private_data {

/// REQUIRES: `state` outlives the result.
inline office::LedgerPosition position_of(const storage::Snapshot& state) {
  const auto height_of = [&state](std::string_view envelope_id) -> std::int64_t {
    const auto id = Digest::from_bytes(envelope_id);
    const auto location = id ? state.find_envelope(*id) : std::nullopt;
    return location ? static_cast<std::int64_t>(location->height.value) : 0;
  };
  return {state.tip().block_time_ms, static_cast<std::int64_t>(state.tip().height.value), height_of};
}

}  // namespace kimberlite::runtime::private_data
