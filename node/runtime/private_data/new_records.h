// Lists the ledger records that the office has yet to compare with its own. Thread-safe.
#pragma once

#include <optional>

#include "node/office/session.h"
#include "storage/store.h"

namespace kimberlite::runtime::private_data {

/// Returns a function that visits the records that blocks above `since` wrote. It visits all records if `since` is
/// nullopt, or if the store no longer knows which have changed. REQUIRES: `state` outlives the function.
office::VisitNewRecords records_changed_since(const storage::Snapshot& state, std::optional<Height> since);

}  // namespace kimberlite::runtime::private_data
