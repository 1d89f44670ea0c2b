// The warnings of warnings.h that depend on the signer: unknown origins, recorded certificates and unproven
// totals. Thread-safe if the state reader is.
#pragma once

#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Appends the warnings about a completed event. REQUIRES: the genesis state is applied.
void add_trade_warnings(const StateReader& state, const v1::Event& event, const SigningParty& signer,
                        std::vector<EventWarning>& warnings);

}  // namespace kimberlite::prepare
