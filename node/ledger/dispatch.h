// Routes each event to its handler. Thread-safe: no state.
#pragma once

#include "node/ledger/context.h"
#include "proto/base/error.h"
#include "proto/messages/event.h"

namespace kimberlite::ledger {

/// Runs the checks that all events share, and then the event's handler. An error's `field` is relative to the event's
/// own message; apply_envelope() prefixes the event's position.
Result<void> apply_event(Context& context, const EventContent& event);
/// Runs the event's handler, and skips the checks that all events share. `decision` is non-null if an adopted motion
/// authorizes the event.
Result<void> run_handler(Context& context, const EventContent& event, const Decision* decision);

}  // namespace kimberlite::ledger
