// The event handler that adds declared stock. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/stock.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Handles `stock.add`. Fails with NO_ADOPTED_MOTION, NOT_A_PARTICIPANT, NOT_CONNECTED, SIGNER_NOT_AUTHORISED (the
/// holder has not proposed, supported or submitted it), or like store_new_lot().
Result<void> apply(Context& context, const v1::StockAdd& event);

}  // namespace kimberlite::ledger
