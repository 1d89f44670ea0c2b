// Completes production that is mixed with imported goods. The user states the imported weight, and the rest follows
// from it. Weights are in hundredths of a carat. Thread-safe if the state reader is.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "node/ledger/lookups/origin_set.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Returns the mined part that remains beside `imported`, or 0 if that is no proper part of `weight`.
constexpr std::int64_t mined_rest_of(std::int64_t weight, std::int64_t imported) {
  return imported > 0 && imported < weight ? weight - imported : 0;
}

/// Returns the only one of `stated` that is a territory of `party`. If there is none, returns `party` itself, provided
/// that it is a territory. Otherwise returns "", so that the user must choose.
std::string default_mined_origin(const StateReader& state, std::string_view party, const ledger::OriginSet& stated);

}  // namespace kimberlite::prepare
