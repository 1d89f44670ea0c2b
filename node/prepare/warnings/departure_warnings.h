// Tells those who propose, support or carry out a motion what follows if a participant returns to paper, or comes back.
// Thread-safe if the state reader and the lookups are.
#pragma once

#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/ledger_view.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Returns no warning for any other event. If the tables are unavailable, one warning says what was not counted.
/// REQUIRES: the genesis state is applied.
std::vector<EventWarning> departure_warnings(const StateReader& state, const Lookups& lookups,
                                             const SigningParty& signer, const v1::Event& event);

}  // namespace kimberlite::prepare
