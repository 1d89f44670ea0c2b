// The event handler that writes stock off. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/stock.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Handles `stock.write_off`. Fails with NOT_A_PARTICIPANT, WRONG_PARTY or EXISTS_ALREADY (the id), BAD_AMOUNT,
/// BAD_DATES, UNKNOWN_TRADER, MISSING_FIELD (no source), an error of draw_sources(), ORIGIN_NOT_PROVEN, or
/// FIELD_OUT_OF_RANGE (an import that is said to have never been there).
Result<void> apply(Context& context, const v1::StockWriteOff& event);

}  // namespace kimberlite::ledger
