// Tells the signer of a refused event which correction would let it pass. Thread-safe: no state.
#pragma once

#include "node/ledger/context.h"
#include "proto/base/error.h"
#include "proto/messages/event.h"

namespace kimberlite::ledger {

/// Appends the correction to the error's message, if an earlier mistake is a likely cause of the refusal.
void advise_correction(const Context& context, const EventContent& event, Error& error);

}  // namespace kimberlite::ledger
