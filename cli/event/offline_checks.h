// Checks an event that is signed without a node, for --save. Thread-safe: pure.
#pragma once

#include "cli/event/event_draft.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

/// Fails with UNAVAILABLE, and names the options, if the user omitted any that only the ledger can supply. Fails with
/// BAD_REQUEST if a source is a printed number that needs an id.
Result<void> check_signable_offline(const GenesisDocument& genesis, const EventDraft& draft,
                                    const v1::Event& completed);

}  // namespace kimberlite::cli
