// Warns about production, purchase and export notes. Thread-safe if the state reader and the callback are.
//
// - "zone_differs", "mined_after_export": the certificate will have that concern after the event.
// - "revoked_source": the goods were mined under a licence that has been revoked.
// - "mined_in_closure": the goods were mined while their area was closed.
// - "shipped_in_closure", "shipped_under_measure": a correction admits that the goods left against a restriction.
// - "area_has_closure": a correction moves a licence or a note into an area that is or was closed.
// - "old_production": the date of mining is more than a year ago.
// - "notes_stay_drawn": a certificate ends, but keeps the carats of its export note.
// - "repeat_note": another production note has the same licence, weight and date.
// - "unknown_area": no licence or certificate names the area that is being closed.
#pragma once

#include <optional>
#include <string>

#include "kimberlite/v1/controls.pb.h"
#include "node/prepare/warnings/repeat_finder.h"
#include "node/prepare/warnings/warnings.h"

namespace kimberlite::prepare {

/// Returns the id of a note that `note` repeats, or nullopt if the tables have none or are unavailable.
std::optional<std::string> find_repeated_note(const TableLookup& tables, const v1::ProductionNote& note);

/// Returns "unknown_area", or nullopt if a record of `party` names `zone` or the tables are unavailable.
std::optional<EventWarning> unknown_area_warning(const TableLookup& tables, const std::string& party,
                                                 const std::string& zone);

}  // namespace kimberlite::prepare
