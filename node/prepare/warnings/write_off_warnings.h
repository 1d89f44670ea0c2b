// Warns about a single write-off that may repeat one on the ledger. The rows of a file are compared as a whole instead
// (reconcile/file_comparison.h). Thread-safe if the state reader and the lookups are.
#pragma once

#include <optional>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/ledger_view.h"
#include "node/prepare/warnings/warnings.h"

namespace kimberlite::prepare {

/// Returns "write_off_similar" if the completed event differs from a write-off in at most one of date, trader, kind and
/// weight, and "write_off_unchecked" if the write-offs cannot be listed.
std::optional<EventWarning> similar_write_off_warning(const StateReader& state, const Lookups& lookups,
                                                      const SigningParty& signer, const v1::Event& event);

}  // namespace kimberlite::prepare
