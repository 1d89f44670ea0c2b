// Adds the comparison with the ledger to a response of /v1/register, which has the whole file. A node and the local
// console share this code. Thread-safe if the state reader and the lookups are.
#pragma once

#include <string>

#include "node/prepare/ledger_view.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Returns the response with these additions, or unchanged if it is an error or has a question that blocks:
/// - "match" in each line that `party` signs, from match_to_json(). /v1/complete takes it.
/// - "missing_entries": the entries that the file lacks (reconcile/entries.h), or null if they could not be listed.
/// - "still_counts" in an entry of "left_out", with the result of withdrawn_row_warning().
/// REQUIRES: the user may read all of `state`.
std::string with_comparison(std::string response, const std::string& party, const StateReader& state,
                            TimeMs ledger_time, const Lookups& lookups);

}  // namespace kimberlite::prepare
