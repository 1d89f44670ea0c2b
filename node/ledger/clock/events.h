// The event handler that advances the clock of a replay network, which runs on simulated time. Thread-safe: no state.
#pragma once

#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::v1 {
class AdvanceClock;
}

namespace kimberlite::ledger {

/// Handles `clock.advance`. Fails with CLOCK_NOT_ALLOWED, CLOCK_GOES_BACK or FIELD_OUT_OF_RANGE (after the year 9999).
Result<void> apply(Context& context, const v1::AdvanceClock& event);

}  // namespace kimberlite::ledger
