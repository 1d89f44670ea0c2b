// Computes the origins that a re-export takes from its sources. Thread-safe if the state reader is.
#pragma once

#include <optional>

#include "node/ledger/certificate/sources.h"
#include "node/ledger/lookups/origin_set.h"
#include "proto/state/state_reader.h"

namespace kimberlite::facts {

/// Returns the union of the sources' origins, or nullopt if there is no source or if one is not on the ledger.
std::optional<ledger::OriginSet> origins_of_sources(const StateReader& state, const ledger::Sources& sources);

}  // namespace kimberlite::facts
