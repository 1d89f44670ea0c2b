// Takes a participant off the ledger when it returns to paper, and limits what it can sign until it connects again.
// Thread-safe: no state.
#pragma once

#include "kimberlite/v1/roll.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"
#include "proto/messages/event.h"

namespace kimberlite::ledger {

/// Suspends the keys of the event's only participant, closes its stock, and removes its validator as soon as the set
/// allows. A former member becomes a member again. Fails with ALREADY_CONNECTED, NOT_A_PARTICIPANT, EXISTS_ALREADY or
/// WRONG_STATE. REQUIRES: leaver_named_in() finds that participant, and a motion contains the event.
Result<void> return_to_paper(Context& context, const v1::ParticipantAddUnconnected& event);

/// Fails with NOT_CONNECTED if the signer belongs to a leaver, unless the event protects its keys, manages a validator
/// that is still seated, or is its readmission. key_in_force() refuses the keys that can sign none of these.
Result<void> check_suspension(const Context& context, const EventContent& event);

}  // namespace kimberlite::ledger
