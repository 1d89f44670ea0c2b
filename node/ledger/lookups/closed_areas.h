// Looks up the mining areas that a participant has closed, for example because rebels control them. Thread-safe: no
// state.
#pragma once

#include <string_view>

#include "kimberlite/v1/controls.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns true if the area has not been reopened since this closure.
bool is_still_closed(const v1::AreaClosure& closure);

/// Returns the participant's current and past closures. The record is empty if there are none.
v1::ClosedAreasRecord load_closed_areas(const Context& context, std::string_view participant);

/// Fails with ZONE_NOT_ALLOWED if the participant has closed `zone`. An empty `zone` fails if any of the participant's
/// areas is closed.
Result<void> require_area_open(const Context& context, std::string_view participant, std::string_view zone);

}  // namespace kimberlite::ledger
