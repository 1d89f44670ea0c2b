// Lists the corrections of all records in a chain of custody. Thread-safe, except for the source.
#pragma once

#include <vector>

#include "node/custody/ancestry.h"
#include "node/custody/record_source.h"
#include "node/custody/step.h"
#include "proto/base/error.h"

namespace kimberlite::custody {

/// Returns the applied corrections of the certificates, notes and licences in `ancestry` and `reexports`, and of the
/// lost certificates that they replace. They are sorted by the record's kind and name, and then oldest first. Fails
/// like `source`.
Result<std::vector<Correction>> read_chain_corrections(RecordSource& source, const Ancestry& ancestry,
                                                       const std::vector<Step>& reexports,
                                                       const ChainLimits& limits = {});

}  // namespace kimberlite::custody
