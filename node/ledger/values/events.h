// Event handlers for viewing keys and proven totals, which exist only on a network with confidential values.
// Thread-safe: no state.
#pragma once

#include "kimberlite/v1/confidential.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Handles `key.viewing`. Fails with NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED (not a root key), VIEWING_KEY (a weak
/// key) or KEY_EXISTS (one of the participant's own keys).
Result<void> apply(Context& context, const v1::KeyViewing& event);
/// Handles `stats.prove`. Fails with NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED, BAD_DATES (an invalid span),
/// PERIOD_NOT_ENDED (an open quarter), BAD_AMOUNT, ALREADY_REPORTED (a proven quarter) or TOTAL_DIFFERS.
Result<void> apply(Context& context, const v1::StatsProve& event);

}  // namespace kimberlite::ledger
