// Creates the lots of stock that a participant declares. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Fails with FIELD_OUT_OF_RANGE (the name could be a certificate's), EXISTS_ALREADY or BAD_AMOUNT.
Result<void> store_new_lot(Context& context, const v1::LotRecord& lot);

}  // namespace kimberlite::ledger
