// Looks up the mining areas that a participant has closed, for example because rebels control them. Thread-safe: no
// state.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "kimberlite/v1/controls.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns true if two names denote the same area of `participant`. Capitals, spaces in place of hyphens, and the
/// participant's code as a prefix make no difference, so "Tuli" is BW-TULI.
bool is_same_area(std::string_view participant, std::string_view one, std::string_view other);
/// Returns the spelling that all names of one area share.
std::string area_code(std::string_view participant, std::string_view name);
/// Returns true if the closure is that of `zone`. Earlier rules need the exact spelling.
bool closure_names(const Context& context, std::string_view participant, const v1::AreaClosure& closure,
                   std::string_view zone);

/// Returns true if the area has not been reopened since this closure.
bool is_still_closed(const v1::AreaClosure& closure);
/// Returns true if the closure is in force at the context's time. Earlier rules ask only whether it is still in force.
bool closure_applies(const Context& context, const v1::AreaClosure& closure);

/// Returns the participant's current and past closures. The record is empty if there are none.
v1::ClosedAreasRecord load_closed_areas(const Context& context, std::string_view participant);

/// Fails with ZONE_NOT_ALLOWED if the participant has closed `zone`. An empty `zone` fails if any of the participant's
/// areas is closed.
Result<void> require_area_open(const Context& context, std::string_view participant, std::string_view zone);

/// Returns the closure in `areas` that covered `area` for the whole of `day`, or null.
const v1::AreaClosure* closure_on_day(const v1::ClosedAreasRecord& areas, std::string_view area, std::int32_t day);
/// Fails with ZONE_NOT_ALLOWED if `area` was closed for the whole of `mined_day`, even if it has reopened since.
Result<void> require_open_when_mined(const v1::ClosedAreasRecord& areas, std::string_view area, std::int32_t mined_day);

}  // namespace kimberlite::ledger
