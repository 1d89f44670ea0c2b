// Names the re-exports that stand in the way of a correction. The rules cannot, because the state has no list of them.
// Thread-safe if the lookup is.
#pragma once

#include <string>

#include "kimberlite/v1/event.pb.h"
#include "node/guidance/warnings/repeat_finder.h"

namespace kimberlite::guidance {

/// Adds the re-exports of the event's certificate to the message of a refusal that they caused. Changes nothing for
/// other refusals, or if the tables are unavailable.
void name_blocking_reexports(const TableLookup& tables, const v1::Event& event, std::string& message);

}  // namespace kimberlite::guidance
