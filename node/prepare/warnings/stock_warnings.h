// Warns about write-offs and allocated re-exports. Thread-safe if the state reader is.
#pragma once

#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/certificate/sources.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Appends "other_traders_lots", "written_off_before_receipt", "reexported_before_receipt", "used_receipt_redated",
/// "used_before_supplement", "further_supplement" and "write_off_undone", as far as they apply.
void add_stock_warnings(const StateReader& state, const v1::Event& event, const std::string& party,
                        std::vector<EventWarning>& warnings);

/// Appends "other_traders_lots" if another trader imported any of the sources.
void warn_of_other_owners(const StateReader& state, const std::string& trader, const ledger::Sources& sources,
                          std::vector<EventWarning>& warnings);

}  // namespace kimberlite::prepare
