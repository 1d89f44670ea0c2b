// Warns about reports that may be mistyped or incomplete. Thread-safe if the state reader and the callback are.
//
// - "no_production": a production report has no carats.
// - "replaces_report": a new version of an annual report, or of a production report whose value it omits.
// - "empty_report": an annual report has no document, section or infringement.
// - "weight": a production report is far from that of the previous half-year.
// - "report_differs": a trade report differs from the ledger.
#pragma once

#include <optional>
#include <string>

#include "kimberlite/v1/reports.pb.h"
#include "node/prepare/warnings/repeat_finder.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Returns "report_differs" for the figure that differs by the largest factor, or nullopt if none differs or the tables
/// are unavailable. REQUIRES: the genesis state is applied.
std::optional<EventWarning> differing_report_warning(const StateReader& state, const TableLookup& tables,
                                                     const SigningParty& signer, const v1::StatsTrade& report);

}  // namespace kimberlite::prepare
