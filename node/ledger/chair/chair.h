// Event handlers for the office of Chair. A participant holds it for a year and then hands over to the Vice-Chair. It
// stays Chair until the handover, so there is always exactly one. An adopted motion can appoint any other participant,
// even without the current Chair's cooperation. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/chair.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Handles `chair.select_vice`, which names the next Vice-Chair. If that office is vacant, the participant takes it at
/// once. Fails with NOT_CHAIR, NOT_ELIGIBLE or NO_ADOPTED_MOTION.
Result<void> apply(Context& context, const v1::ChairSelectVice& event);
/// Handles `chair.handover`. Without a motion, the Chair or the Vice-Chair signs, and the event fails with NOT_CHAIR,
/// TERM_NOT_ENDED, NOT_VICE_CHAIR or NOT_ELIGIBLE. With a motion, any participant may sign, and it fails with
/// NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED, NOT_ELIGIBLE or NO_ADOPTED_MOTION.
Result<void> apply(Context& context, const v1::ChairHandover& event);

}  // namespace kimberlite::ledger
