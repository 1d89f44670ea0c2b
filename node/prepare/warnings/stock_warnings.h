// Warns about write-offs and allocated re-exports. Thread-safe if the state reader is.
#pragma once

#include <string>
#include <vector>

#include "node/ledger/certificate/sources.h"
#include "node/prepare/warnings/event_check.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Warns of sources that were received after the event's date. Pass the event as it was before any allocation, which
/// takes later lots on purpose.
void add_named_source_warnings(const EventCheck& check);

/// Appends "other_traders_lots" if another trader imported any of the sources.
void warn_of_other_owners(const StateReader& state, const std::string& trader, const ledger::Sources& sources,
                          std::vector<EventWarning>& warnings);

}  // namespace kimberlite::prepare
