// Areas of mining from which nothing may be certified, because rebels hold them or for another reason. Thread-safe: no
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

/// ZONE_NOT_ALLOWED if the participant closed this zone. While any of its zones is closed, it is so for production that
/// names none.
Result<void> require_area_open(const Context& context, std::string_view participant, std::string_view zone);

}  // namespace kimberlite::ledger
