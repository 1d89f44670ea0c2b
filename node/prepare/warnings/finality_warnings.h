// Warns before the steps that cannot be taken back under the rules versions without corrections. Shipments and receipts
// are routine, and get no such warning. Thread-safe if the state reader is.
#pragma once

#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Appends the warnings about a completed event. REQUIRES: the genesis state is applied.
void add_finality_warnings(const StateReader& state, const v1::Event& event, const SigningParty& signer,
                           std::vector<EventWarning>& warnings);

}  // namespace kimberlite::prepare
